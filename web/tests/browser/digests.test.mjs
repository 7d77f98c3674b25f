// The module that the site ships ends every run in the same state as the native engine.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { DIST } from "./browser.mjs";
import { GENERATION_RUNS, RELEASE_RUNS } from "./digests.mjs";

const read = (path) => readFileSync(join(DIST, path));

// Node would read a .js file outside a package as CommonJS.
const engine = await import(`data:text/javascript;base64,${read("api/module.js").toString("base64")}`);
engine.initSync({ module: read("analysis_bg.wasm") });
const library = JSON.parse(read("api/texts.json")).scenarios;
const texts = { ...library, ...Object.fromEntries(engine.playgroundScenarios()) };

function differs({ slug, settings, state, events }) {
  const scenario = engine.ParsedScenario.parse(texts[slug]);
  const { stateDigest, digest } = JSON.parse(scenario.run(settings));
  scenario.free();
  return stateDigest !== state || digest !== events;
}

test("every scenario ends under every generation as it does natively", () => {
  assert.ok(GENERATION_RUNS.length >= 648);
  assert.equal(GENERATION_RUNS.length, Object.keys(library).length * 6);
  assert.deepEqual(GENERATION_RUNS.filter(differs), []);
});

test("every scenario and every failure ends under releases as it does natively", () => {
  assert.ok(RELEASE_RUNS.length >= 200);
  assert.deepEqual(new Set(RELEASE_RUNS.map(({ slug }) => slug)), new Set(Object.keys(texts)));
  assert.deepEqual(RELEASE_RUNS.filter(differs), []);
});
