// Writes the playground and My cluster, which need only the modules and the catalogs.

import { cpSync, readdirSync } from "node:fs";
import { join } from "node:path";

import { bundle } from "./bundle.ts";
import { catalogs, LANGUAGES } from "./catalogs.ts";
import { liquid } from "./liquid.ts";
import { writePage } from "./page.ts";
import type { Poster } from "./posters.ts";
import { hash, modules, read, staging, write } from "./site.ts";

/** `trunk serve` fills these in when it serves a page. */
const TRUNK_PLACEHOLDERS = Object.fromEntries(["__TRUNK_ADDRESS__", "__TRUNK_WS_BASE__"].map((name) => [name, `{{${name}}}`]));

/** Returns the build's id. */
export async function writeApp(posters: Poster[] = []): Promise<string> {
  cpSync(modules, staging, { recursive: true });
  cpSync("../static", staging, { recursive: true });
  cpSync("../scenarios", join(staging, "scenarios"), { recursive: true });
  const files = readdirSync(staging, { recursive: true, encoding: "utf8" });
  const buildId = hash(files.filter((name) => /\.(wasm|hw)$|^words.*\.txt$/.test(name)).sort());
  await bundle(buildId);

  const questions = LANGUAGES.map((lang) => ({ lang, text: catalogs[lang].MomentQuestion }));
  const values = { ...TRUNK_PLACEHOLDERS, posters, questions, buildId, bundleId: hash(["workbench.js", "workbench.css", "boot.js"]) };
  const playground = liquid.parseAndRenderSync(read("index.html").toString(), values) as string;
  for (const name of ["index.html", "workbench.html"]) write(name, playground);
  writePage("before.html", "before", "ko", { bundleId: hash(["before.js", "before.css"]) });
  return buildId;
}
