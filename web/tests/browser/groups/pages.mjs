// The pages beside the playground.

import "../application.test.mjs";
import "../before.test.mjs";
import "../explain.test.mjs";
import "../finding.test.mjs";
import "../manual.test.mjs";
import "../site.test.mjs";
import "../story.test.mjs";
