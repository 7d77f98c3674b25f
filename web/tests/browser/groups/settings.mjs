// The playground's settings and their results.

import "../difference.test.mjs";
import "../first-screen.test.mjs";
import "../load.test.mjs";
import "../machines.test.mjs";
import "../moments.test.mjs";
import "../own-cluster.test.mjs";
import "../releases.test.mjs";
import "../sliders.test.mjs";
import "../teaching.test.mjs";
import "../tradeoffs.test.mjs";
