// Moving through a run, with any input and on any screen.

import "../colour.test.mjs";
import "../hands.test.mjs";
import "../matrix.test.mjs";
import "../narrow.test.mjs";
import "../time.test.mjs";
