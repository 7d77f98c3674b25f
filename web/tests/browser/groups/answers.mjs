// Questions to a run, and the search for a loss.

import "../answers.test.mjs";
import "../breaking.test.mjs";
import "../components.test.mjs";
import "../predict.test.mjs";
import "../stage.test.mjs";
