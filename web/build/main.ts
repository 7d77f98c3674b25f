// Trunk's post_build hook: turns wasm-bindgen's output and the generated pages into the finished site.

import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";

import { writeApi } from "./api.ts";
import { writeAssets } from "./assets.ts";
import { baseUrlOrExit } from "./base-url.ts";
import { bundle } from "./bundle.ts";
import { writeCards } from "./cards.ts";
import { compressSite } from "./compress.ts";
import { writeEditorPage } from "./editor.ts";
import { writeManual } from "./manual.ts";
import { writeMetadata } from "./metadata.ts";
import { writeSearchEntries } from "./search.ts";
import { data, fill, hash, isRelease, read, staging, write } from "./site.ts";

const modules = readdirSync(staging).filter((name) => name.endsWith("_bg.wasm")).sort();
const buildId = hash([...modules, "site-data.json"]);

await bundle(buildId);
writeAssets(buildId);
await writeApi();
const bundleId = hash(["workbench.js", "workbench.css", "boot.js"]);
const app = fill(read("index.html").toString(), { BUILD_ID: buildId, BUNDLE_ID: bundleId });
for (const name of ["index.html", "workbench.html"]) write(name, app);
const beforeIds = { BUILD_ID: buildId, BUNDLE_ID: hash(["before.js", "before.css"]) };
write("before.html", fill(readFileSync("cluster/before.html", "utf8"), { ...data.beforeTexts, ...beforeIds }));
writeEditorPage(buildId);
writeManual();
writeSearchEntries();

const inputs = ["site-data.json", "snippets", ...modules.map((name) => name.replace("_bg.wasm", ".js"))];
for (const name of inputs) rmSync(join(staging, name), { recursive: true });
writeMetadata(staging, baseUrlOrExit());
if (process.env.HIGHWATER_CARDS !== "off") await writeCards(staging);
if (isRelease) await compressSite();
