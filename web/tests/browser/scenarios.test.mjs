// The library on the page: verdicts in the document, and the same end as in a native run.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { DETAILED, DIST, useBrowser } from "./browser.mjs";
import { GENERATION_RUNS } from "./digests.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser(DETAILED);

test("kip101-loss loses m2 under hw and says who held the last copy", async (t) => {
  const { page } = await open(t, { lang: "en", hash: "kip101-loss?gen=hw" });
  await reader.toEnd(page);
  const verdict = page.getByTestId("verdict");
  await verdict.filter({ hasText: "m2" }).waitFor();
  const text = await verdict.innerText();
  assert.match(text, /acks=all/);
  assert.match(text, /broker 0/i);
  assert.match(text, /broker 1/i);
  await assertAccessible(page, "kip101-loss under hw, at its end");
});

test("kip101-loss loses nothing under kip101", async (t) => {
  const { page } = await open(t, { lang: "en", hash: "kip101-loss?gen=kip101" });
  await reader.toEnd(page);
  const verdict = await page.getByTestId("verdict").innerText();
  assert.doesNotMatch(verdict, /m2/);
  assert.match(await page.getByTestId("stage").textContent(), /m2/);
  assert.equal(await page.locator("[data-testid=stage] .c .lost").count(), 0);
  await assertAccessible(page, "kip101-loss under kip101, at its end");
});

test("changing the generation plays the same script again and says what came out differently", async (t) => {
  const { page } = await open(t, { lang: "en", hash: "kip101-loss?gen=hw" });
  await reader.under(page, "kip101");
  const difference = page.getByTestId("difference");
  await difference.filter({ hasText: "m2" }).waitFor();
});

// digests.test.mjs compares every run, and crates/playground/tests/sequences.rs opens a link to every scenario.
test("the site has the file of each scenario of the menu, and a link opens the run that is pinned for it", async (t) => {
  const { page } = await open(t, { lang: "en" });
  const offered = await page.getByTestId("scenario-picker").locator("option").evaluateAll((found) => found.map((option) => option.value));
  const runs = offered.flatMap((name, index) => GENERATION_RUNS.filter(({ slug }) => slug === name)[index % 6] ?? []);
  assert.ok(runs.length >= 119, `${runs.length} runs`);
  const library = readFileSync(new URL("../../../scenarios/library.txt", import.meta.url), "utf8");
  const entries = library.split("\n").map((line) => line.replace(/^\+ | unlisted$/g, "").split(/\s+/));
  const files = new Map(entries.map(([slug, file = slug]) => [slug, file]));
  for (const { slug } of runs) assert.match(readFileSync(join(DIST, `scenarios/${files.get(slug)}.hw`), "utf8"), /^scenario /m, slug);
  for (const { slug, settings, events } of runs.filter((_, index) => index % 7 === 0)) {
    await page.evaluate((hash) => { location.hash = hash; }, `${slug}?${settings}`);
    await page.getByTestId("digest").filter({ hasText: events }).waitFor({ state: "attached" });
  }
});
