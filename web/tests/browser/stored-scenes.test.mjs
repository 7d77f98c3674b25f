// The scenes that the build has stored are those that the module draws, for the whole library.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";

import { tsImport } from "tsx/esm/api";

import { DIST } from "./browser.mjs";

const { StoredPlayer } = await tsImport("../../elements/figure/stored/player.ts", import.meta.url);
const { LAYOUTS } = await tsImport("../../elements/figure/stored/format.ts", import.meta.url);
const { openPlayer } = await tsImport("../../elements/figure/open.ts", import.meta.url);

const read = (name) => readFileSync(join(DIST, name));
const { catalogs, scenarios } = JSON.parse(read("api/texts.json"));
const { initSync, installCatalog, Player } = await import(`data:text/javascript;base64,${read("api/module.js").toString("base64")}`);
initSync({ module: read("analysis_bg.wasm") });

const CONTROLS = [undefined, "", "min", "acks,rf", "unclean", "rf,min,unclean,acks", "acks"];

const storedScenes = (lang, slug) => JSON.parse(gunzipSync(Buffer.from(/"gzip":"(.*?)"/.exec(read(`figure/scenes/${lang}/${slug}.js`))[1], "base64")));

/** Everything that a figure asks for while it steps through the selected side. */
function answers(player, slug, text) {
  const outline = player.outline();
  const scenes = outline.scenes.map(({ steps }, scene) => {
    const question = player.question(scene);
    const pictures = Object.values(LAYOUTS).flatMap(({ width, height }) => [false, true].map((isCompared) => player.picture(scene, steps - 1, width, height, isCompared)));
    return { pictures, question, feedback: question?.choices.map((_, choice) => player.judge(scene, choice)), link: player.link(scene, slug, text) };
  });
  return JSON.stringify({ outline, scenes }, null, 1);
}

for (const [lang, catalog] of Object.entries(catalogs)) {
  test(`stored and live scenes agree in ${lang}, on both sides, under the settings of each page and with any controls`, (t) => {
    installCatalog(lang, catalog);
    let sides = 0;
    for (const [slug, text] of Object.entries(scenarios)) {
      const scenes = storedScenes(lang, slug);
      const ofPage = /<highwater-figure [^>]*settings="(.*?)"/.exec(read(`${lang}/${slug}.html`))?.[1].replaceAll("&amp;", "&") ?? "";
      for (const settings of new Set(["", ofPage, ...Object.keys(scenes.runs)])) {
        const attributes = { settings, controls: CONTROLS[sides % CONTROLS.length] };
        const [stored, live] = [StoredPlayer.open(scenes, attributes), openPlayer(Player, text, attributes, lang)];
        const first = live.outline().side;
        for (const side of [first, 1 - first]) {
          if (side !== first) for (const player of [stored, live]) player.choose(side);
          if (live.outline().side !== side) continue;
          assert.equal(answers(stored, slug, text), answers(live, slug, text), `${slug} ${JSON.stringify(attributes)} side ${side}`);
          sides += 1;
        }
        live.free();
      }
    }
    t.diagnostic(`${sides} sides`);
    assert.ok(sides > Object.keys(scenarios).length);
  });
}

test("scenes are not used for attributes that they were not stored for", () => {
  const scenes = storedScenes("en", "two-crashes");
  assert.ok(StoredPlayer.open(scenes, { scene: "2", side: "2", controls: "rf" }));
  for (const attributes of [{ settings: "rf=5" }, { settings: "constructor" }, { before: "" }, { controls: "rf,speed" }]) {
    assert.equal(StoredPlayer.open(scenes, attributes), undefined, JSON.stringify(attributes));
  }
});
