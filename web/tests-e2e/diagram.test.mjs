// The labels of every diagram in the library, measured with real fonts.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { DIST, useBrowser } from "./browser.mjs";
import { labelMeasure } from "./labels.mjs";

const { open } = useBrowser();
const SLUGS = readdirSync(join(DIST, "en")).filter((name) => name.endsWith("-1.svg")).map((name) => name.slice(0, -"-1.svg".length));

/** Runs in the page: shows every scene and lists the labels that are clipped or cover something. */
async function measureAll({ slugs, settings, measure }) {
  const defects = [];
  let count = 0;
  for (const slug of slugs) {
    const figure = document.createElement("highwater-figure");
    figure.setAttribute("scenario", slug);
    figure.setAttribute("settings", settings);
    const shown = new Promise((done) => figure.addEventListener("highwater-scene", done, { once: true }));
    document.body.replaceChildren(figure);
    await shown;
    for (let scene = 1; scene <= figure.state.scenes; scene += 1) {
      figure.go(scene);
      const found = measure(figure.shadowRoot.querySelector(".picture"));
      defects.push(...found.defects.map((defect) => `${slug}, scene ${scene}: ${defect}`));
      count += found.count;
    }
  }
  return { defects, count };
}

for (const lang of ["ko", "en"]) {
  for (const width of [390, 1366]) {
    test(`no label overlaps or is clipped: ${lang}, ${width} px`, async (t) => {
      // Hidden elements are laid out, but not painted.
      const body = `<!doctype html><html lang="${lang}"><title>A note</title><script src="./figure.js"></script><body style="visibility: hidden">`;
      const prepare = (page) => page.route("**/", (route) => route.fulfill({ body, contentType: "text/html; charset=utf-8" }));
      const { page } = await open(t, { prepare, path: "", started: false, width, height: 700 });
      for (const settings of ["", "rf=5"]) {
        const { defects, count } = await page.evaluate(measureAll, { slugs: SLUGS, settings, measure: await labelMeasure(page) });
        assert.ok(count > 5000, `${count} labels`);
        assert.deepEqual(defects, [], settings);
      }
    });
  }
}
