// Figures in other sites.

import "../embeds.test.mjs";
import "../figure-settings.test.mjs";
import "../figure.test.mjs";
import "../handover.test.mjs";
import "../hosts.test.mjs";
import "../page.test.mjs";
import "../pictures.test.mjs";
import "../play-element.test.mjs";
import "../saved-file.test.mjs";
