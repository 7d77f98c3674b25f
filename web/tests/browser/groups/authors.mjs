// The editor that writes figures, and Share.

import "../making.test.mjs";
import "../note-paste.test.mjs";
import "../note.test.mjs";
import "../prose.test.mjs";
import "../share.test.mjs";
import "../write.test.mjs";
