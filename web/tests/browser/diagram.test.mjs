// Every scene of the library, measured with real fonts: the labels of its diagram, and the figure around it.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { inTurn } from "../support/found.mjs";
import { DIST, useBrowser } from "./browser.mjs";
import { labelMeasure } from "./labels.mjs";

const { open } = useBrowser();
const SLUGS = readdirSync(join(DIST, "en")).filter((name) => name.endsWith("-1.svg")).map((name) => name.slice(0, -"-1.svg".length));

/** The figure's height for each of these widths. */
const HEIGHTS = { 320: 560, 374: 560, 520: 430, 1350: 430 };
/** The labels are measured on screens of these widths, in a page with the browser's default margins. */
const SCREENS = [390, 1366];
const withinMargins = (screen) => screen - 2 * 8;

/** Runs in the page: plays each scenario once, and measures its scenes at every width. */
async function measureScenes({ slugs, settings, frameWidths, labelWidths, measureLabels }) {
  const resize = (width) => new Promise((done) => {
    document.body.style.width = `${width}px`;
    // The figure's own observer runs in the same frame.
    const observer = new ResizeObserver(() => {
      observer.disconnect();
      setTimeout(done);
    });
    observer.observe(document.body);
  });
  const scenes = [];
  for (const slug of slugs) {
    const figure = document.createElement("highwater-figure");
    figure.setAttribute("scenario", slug);
    figure.setAttribute("settings", settings);
    const shown = new Promise((done) => figure.addEventListener("highwater-scene", done, { once: true }));
    document.body.replaceChildren(figure);
    await shown;
    for (const width of [...frameWidths, ...labelWidths]) {
      await resize(width);
      // The figure has drawn its present scene for the new width.
      const { scene: first, scenes: count } = figure.state;
      for (let turn = 0; turn < count; turn += 1) {
        const scene = 1 + ((first - 1 + turn) % count);
        if (turn > 0) figure.go(scene);
        const [picture, caption] = figure.shadowRoot.querySelectorAll(".picture, .say");
        scenes.push({
          name: `${slug}?${settings}, scene ${scene}`,
          width,
          height: figure.offsetHeight,
          pictureHeight: picture.clientHeight,
          overflows: caption.scrollHeight > caption.clientHeight || document.body.scrollWidth > width,
          labels: labelWidths.includes(width) && measureLabels(picture),
        });
      }
    }
  }
  return scenes;
}

for (const [turn, lang] of ["ko", "en"].entries()) {
  test(`the scenes of the library: ${lang}`, async (t) => {
    // Hidden elements are laid out, but not painted.
    const body = `<!doctype html><html lang="${lang}"><title>A note</title><script src="./figure.js"></script><body style="visibility: hidden">`;
    const prepare = (page) => page.route("**/", (route) => route.fulfill({ body, contentType: "text/html; charset=utf-8" }));
    const { page } = await open(t, { prepare, path: "", started: false, width: 1366, height: 700 });
    await page.unroute("**/");
    const common = { slugs: SLUGS, labelWidths: SCREENS.map(withinMargins), measureLabels: await labelMeasure(page) };
    // Text overflows first at the least width of each height.
    const frameWidths = [320, 520];
    const asWritten = await page.evaluate(measureScenes, { ...common, settings: "", frameWidths });
    // With five replicas, the languages take turns. The native tests of figures check both with estimated widths.
    const slugs = inTurn(turn, 2, SLUGS);
    const withFiveReplicas = await page.evaluate(measureScenes, { ...common, slugs, settings: "rf=5", frameWidths: [] });

    await t.test(`every scene of every scenario has the same height, and all of its text is seen: ${lang}`, () => {
      for (const width of Object.keys(HEIGHTS).map(Number)) {
        const scenes = asWritten.filter((scene) => scene.width === width);
        assert.ok(scenes.length > 250, `${scenes.length} scenes`);
        assert.deepEqual(scenes.filter(({ height, pictureHeight, overflows }) => height !== HEIGHTS[width] || overflows || pictureHeight <= height / 2), []);
      }
    });

    for (const screen of SCREENS) {
      await t.test(`no label overlaps or is clipped: ${lang}, ${screen} px`, () => {
        for (const measured of [asWritten, withFiveReplicas]) {
          const scenes = measured.filter(({ width }) => width === withinMargins(screen));
          const count = scenes.reduce((sum, { labels }) => sum + labels.count, 0);
          assert.ok(count > 5000, `${count} labels`);
          assert.deepEqual(scenes.flatMap(({ name, labels }) => labels.defects.map((defect) => `${name}: ${defect}`)), []);
        }
      });
    }
  });
}
