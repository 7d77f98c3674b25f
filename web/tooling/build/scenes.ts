// Stores the scenes of each library figure, for the settings that it has on other sites and on the site's own pages.

import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { parse } from "node-html-parser";
import type * as PlayerModule from "wasm:player";

import { scenesAsset } from "../../elements/figure/stored/format.ts";
import { recordScenes } from "../../elements/figure/stored/record.ts";
import { compressed, script } from "./assets.ts";
import { catalogFiles, LANGUAGES } from "./catalogs.ts";
import { data } from "./data.ts";
import { learnPages } from "./learn.ts";
import { read, staging, write } from "./site.ts";

async function loadModule(): Promise<typeof PlayerModule> {
  // Node.js takes a `.js` file outside this package for CommonJS.
  write("player.mjs", read("player.js"));
  const module = await import(pathToFileURL(join(staging, "player.mjs")).href) as typeof PlayerModule;
  await module.default({ module_or_path: new Uint8Array(read("player_bg.wasm")) });
  for (const lang of LANGUAGES) module.installCatalog(lang, catalogFiles[lang]);
  return module;
}

/** The pages have to be written first. */
export async function writeScenes(buildId: string): Promise<void> {
  const { Player } = await loadModule();
  for (const lang of LANGUAGES) {
    const pages = [...learnPages(lang).map(({ path }) => path), `${lang}/myths.html`, ...data.scenarios.map(({ slug }) => `${lang}/${slug}.html`)];
    const figures = pages.flatMap((page) => parse(read(page).toString()).querySelectorAll("highwater-figure"));
    for (const { slug, text } of data.scenarios) {
      const used = figures.filter((figure) => figure.getAttribute("scenario") === slug).map((figure) => figure.getAttribute("settings") ?? "");
      const scenes = recordScenes(Player, buildId, { text, lang, slug, settings: ["", ...used] });
      const name = scenesAsset(lang, slug);
      write(`figure/${name}.js`, script(name, compressed(JSON.stringify(scenes))));
    }
  }
}
