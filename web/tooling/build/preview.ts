// The part of the site that `cargo xtask serve` shows until trunk has built all of it.

import { readFileSync } from "node:fs";

import { transformSync } from "esbuild";

import { writeApp } from "./app.ts";
import { write } from "./site.ts";

write("reload.js", transformSync(readFileSync("tooling/serve/reload.ts"), { loader: "ts", format: "iife" }).code);
write("index.html", readFileSync("index.html", "utf8").replace("</body>", '<script src="reload.js"></script></body>'));
// The playground loads this list of the recordings' pages, of which none exists yet.
write("played/marks.css", "");
await writeApp();
