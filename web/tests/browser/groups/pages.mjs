// The pages beside the playground.

import "../before.test.mjs";
import "../explain.test.mjs";
import "../finding.test.mjs";
import "../manual.test.mjs";
import "../site.test.mjs";
