// The page in every width, theme, language and kind of motion, in half of them with an answer: nobody is
// shut out, nothing runs off the side.

import assert from "node:assert/strict";
import { test } from "node:test";

import { decode } from "fast-png";

import { assertAccessible } from "./axe.mjs";
import { DETAILED, useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser(DETAILED);
const withScreenshots = useBrowser({ ...DETAILED, screenshots: true });

const ANSWERS = ["why", "ask-records", "ask-danger", "ask-inspect", "comparing", "ask-table"];

/** Every combination of width, theme and language, as `{ width, theme, lang, motion, answer }`. Each of their values meets both kinds of motion, with an answer and without. */
function cells() {
  const found = [];
  for (const [a, width] of [360, 640, 1280].entries()) {
    for (const [b, theme] of ["light", "dark"].entries()) {
      for (const [c, lang] of ["ko", "en"].entries()) {
        const motion = (a + b + c) % 2 ? "reduce" : "no-preference";
        found.push({ width, theme, lang, motion, answer: (a + b) % 2 ? ANSWERS[2 * a + c] : undefined });
      }
    }
  }
  return found;
}

for (const { width, theme, lang, motion, answer } of cells()) {
  const name = `${width} px, ${theme}, ${lang}, motion ${motion}${answer ? `, after ${answer}` : ""}`;
  test(`at ${name} axe finds nothing and nothing is cut off`, async (t) => {
    const { page } = await open(t, { width, height: 800, theme, lang, motion, hash: "unclean-election" });
    await reader.toEnd(page);
    await page.getByTestId("now").waitFor();
    if (answer) {
      if (answer.startsWith("ask-")) await reader.press(page, answer);
      else if (answer === "comparing") await reader.show(page, answer);
      else await page.getByTestId(answer).click();
      await page.getByTestId("answer").locator("h2").waitFor();
    }
    await reader.assertNotSideways(page, name);
    assert.equal(await page.locator("html").getAttribute("lang"), lang);
    await assertAccessible(page, name);
  });
}

test("with reduced motion nothing moves between two steps", async (t) => {
  const { page } = await withScreenshots.open(t, { motion: "reduce", lang: "en", hash: "kip101-loss" });
  const figure = page.getByTestId("figure");
  await page.getByTestId("step").click();
  const before = await figure.screenshot();
  assert.ok(new Set(decode(before).data).size > 100, "the screenshot is not blank");
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  assert.ok(before.equals(await figure.screenshot()));
});
