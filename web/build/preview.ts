// The part of the site that `cargo xtask serve` shows until trunk has built all of it.

import { readFileSync } from "node:fs";

import { writeApp } from "./app.ts";
import { write } from "./site.ts";

write("index.html", readFileSync("index.html"));
// The playground loads this list of the recordings' pages, of which none exists yet.
write("played/marks.css", "");
await writeApp();
