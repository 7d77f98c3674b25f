// Starting the playground, from any link.

import "../boot.test.mjs";
import "../branches.test.mjs";
import "../budget.test.mjs";
import "../stored-data.test.mjs";
import "../library.test.mjs";
import "../loading.test.mjs";
import "../policy.test.mjs";
import "../film.test.mjs";
import "../poster.test.mjs";
import "../scenarios.test.mjs";
