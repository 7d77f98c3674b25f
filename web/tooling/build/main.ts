// The last step of the build: turns wasm-bindgen's output and the generated data into the finished site.

import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";

import { writeApi } from "./api.ts";
import { writeApp } from "./app.ts";
import { writeAssets } from "./assets.ts";
import { baseUrlOrExit } from "./base-url.ts";
import { writeCards } from "./cards.ts";
import { compressSite } from "./compress.ts";
import { writeLearn } from "./learn.ts";
import { writeLibrary } from "./library.ts";
import { writeManual } from "./manual.ts";
import { writeMetadata } from "./metadata.ts";
import { writeNoteLibrary } from "./note-library.ts";
import { writePage } from "./page.ts";
import { readPosters } from "./posters.ts";
import { writeScenes } from "./scenes.ts";
import { writeSearchEntries } from "./search.ts";
import { hash, isRelease, staging } from "./site.ts";

const buildId = await writeApp(readPosters());
writeAssets(buildId);
await writeApi(buildId);
writePage("write.html", "write", "ko", { buildId, bundleId: hash(["write.js", "write.css", "write-figure.js", "figure.js", "note.js", "note-archive.js", "note-paste.js", "note-frame.js", "search.js"]) });
writeNoteLibrary();
writePage("figure.html", "any-figure", "en");
writeLibrary(buildId);
writeLearn(buildId);
await writeScenes(buildId);
writeManual();
writeSearchEntries();

const modules = readdirSync(staging).filter((name) => name.endsWith("_bg.wasm"));
const inputs = ["site-data.json", "snippets", "player.mjs", ...modules.map((name) => name.replace("_bg.wasm", ".js"))];
for (const name of inputs) rmSync(join(staging, name), { recursive: true });
writeMetadata(staging, baseUrlOrExit());
if (isRelease && process.env.HIGHWATER_CARDS !== "off") await writeCards(staging);
if (isRelease) await compressSite();
