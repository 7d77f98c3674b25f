// The release files, used as their users would. One test process, so that they are packed and installed once.

import "./package/api.mjs";
import "./package/command.mjs";
import "./package/files.mjs";
import "./package/html.mjs";
import "./package/plugins.mjs";
import "./package/publishing.mjs";
import "./package/bundled.mjs";
import "./package/archives.mjs";
import "./package/calls.mjs";
