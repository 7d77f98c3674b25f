// The main uses of the site in Firefox and WebKitGTK.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { DIST, STARTED } from "./browser.mjs";
import { ENGINES } from "./engines.mjs";
import { serve } from "./serve.mjs";

// These run in the page.
const find = (selector) => document.querySelector(selector);
const has = (selector) => document.querySelector(selector) !== null;
const shows = (id, text) => document.querySelector(`[data-testid=${id}]`)?.textContent.includes(text);
const inFigure = (selector) => document.querySelector("highwater-figure").shadowRoot.querySelector(selector);
const continueButton = () => [...document.querySelector("highwater-figure").shadowRoot.querySelectorAll("button")].find((it) => it.textContent.includes("Continue"));
const isAtScene = (scene) => document.querySelector("highwater-figure").state?.scene === scene;
const pictureShows = (text) => [...document.querySelector("highwater-figure").shadowRoot.querySelectorAll(".picture")].some((it) => it.textContent.includes(text));

async function served(t, folder) {
  const server = await serve(folder);
  t.after(server.close);
  return server.url;
}

/** Returns a folder whose `index.html` embeds a figure from `site`. */
async function writePost(t, site) {
  const folder = await mkdtemp(join(tmpdir(), "highwater-post-"));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, "index.html"), `<!doctype html><html lang="en"><meta charset="utf-8">
    <highwater-figure scenario="minimum-in-sync" controls="rf,min"></highwater-figure>
    <script src="${site}figure.js" defer></script>`);
  return folder;
}

async function continueFigure(page, url) {
  await page.open(url);
  await page.evaluate(() => document.querySelector("highwater-figure").scrollIntoView({ behavior: "instant" }));
  await page.waitFor(isAtScene, 2);
  await page.click(continueButton);
  await page.waitFor(isAtScene, 3);
}

for (const { name, skip, launch } of ENGINES) {
  test(`the site works in ${name}`, { skip }, async (t) => {
    assert.ok(existsSync(DIST), `${DIST} is missing: cargo xtask build makes it`);
    const page = await launch();
    t.after(page.close);
    const site = await served(t, DIST);

    await t.test(`${name}: a slider in the playground gives two runs and a result`, async () => {
      await page.open(`${site}index.html?lang=en`);
      await page.waitFor(has, STARTED);
      await page.click(find, "[data-testid=crash-leader]");
      await page.waitFor(has, "[data-testid=to-result]");
      assert.equal(await page.evaluate(has, "[data-testid=before-diagram]"), false);
      await page.press("Home", find, "[data-testid=rf]");
      await page.waitFor(has, "[data-testid=before-diagram]");
      await page.click(find, "[data-testid=to-result]");
      await page.waitFor(shows, "result", "less storage (1× instead of 3×)");
      await page.waitFor(shows, "before-diagram", "2 in sync");
      await page.waitFor(shows, "diagram", "ISR 0");
      if (process.env.HIGHWATER_SCREENSHOT) await page.screenshot(process.env.HIGHWATER_SCREENSHOT);
    });

    await t.test(`${name}: a crash causes an election, and the table of failures is computed`, async () => {
      await page.open(`${site}index.html?lang=en&details=1#playground`);
      await page.waitFor(has, STARTED);
      await page.click(find, "[data-testid=power-0]");
      await page.waitFor(shows, "diagram", "epoch 1");
      await page.waitFor(shows, "yours-power-cut", "lost");
    });

    await t.test(`${name}: a figure on another origin continues, and its slider changes the picture`, async (t) => {
      await continueFigure(page, await served(t, await writePost(t, site)));
      await page.waitFor(pictureShows, "Broker 2");
      assert.equal(await page.evaluate(pictureShows, "Broker 4"), false);
      await page.press("End", inFigure, "input[name=rf]");
      await page.waitFor(pictureShows, "Broker 4");
    });

    await t.test(`${name}: a figure of Learn continues on file://`, () => continueFigure(page, pathToFileURL(join(DIST, "en/learn.html"))));

    await t.test(`${name}: My cluster answers for its example`, async () => {
      await page.open(`${site}before.html?lang=en`);
      await page.click(find, "#example");
      await page.waitFor(has, "#answer h2");
    });

    await t.test(`${name}: text has the fonts of fonts.conf`, { skip: process.platform !== "linux" }, async () => {
      const width = await page.evaluate(() => {
        const context = document.createElement("canvas").getContext("2d");
        context.font = `100px ${getComputedStyle(document.body).fontFamily}`;
        return context.measureText("가0").width;
      });
      // In Noto Sans KR, a syllable is 0.92 em wide and a digit 0.555 em.
      assert.ok(Math.abs(width - 147.5) < 1, `${width} px`);
    });

    assert.deepEqual(page.errors, []);
  });
}
