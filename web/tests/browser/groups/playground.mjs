// The playground as a whole: its layout, its failures, and random use.

import "../copies.test.mjs";
import "../layout.test.mjs";
import "../playground.test.mjs";
import "../random.test.mjs";
import "../reload.test.mjs";
import "../undo.test.mjs";
