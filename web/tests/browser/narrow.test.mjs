// The least room that a page has to do with: 320 pixels, and letters twice their usual size. Nothing
// runs off the side, and nothing is cut.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { inTurn } from "../support/found.mjs";
import { DETAILED, STARTED, useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser(DETAILED);

/** What is wider than the screen or sticks out of the picture, as one text each. */
function sticking() {
  const found = [];
  const wide = document.documentElement.clientWidth;
  if (wide < document.documentElement.scrollWidth) {
    found.push(`the page needs ${document.documentElement.scrollWidth} px of ${wide}`);
  }
  const stage = document.querySelector("[data-testid=diagram]").getBoundingClientRect();
  const say = (element) => `${element.tagName} "${(element.textContent ?? "").trim().slice(0, 30)}"`;
  for (const element of document.querySelectorAll("#app *")) {
    const box = element.getBoundingClientRect();
    // What nobody sees, and what scrolls inside a frame of its own.
    if (box.width === 0 || element.closest(".out-of-sight, .skip, .backdrop, defs, option, textarea")) continue;
    // A diagram with several partitions scrolls sideways in its frame.
    if (element.closest(".stage-frame > *")) {
      const outside = box.left < stage.left - 1 || stage.right + 1 < box.right || box.top < stage.top - 1;
      if (outside && element.tagName === "text") found.push(`outside the picture: ${say(element)}`);
    } else if (box.left < -1 || wide + 1 < box.right) {
      found.push(`outside the screen, ${Math.round(box.left)}-${Math.round(box.right)}: ${say(element)}`);
    }
    const style = getComputedStyle(element);
    if (style.overflowX === "hidden" && element.clientWidth + 1 < element.scrollWidth && style.textOverflow !== "ellipsis") {
      found.push(`cut: ${say(element)}`);
    }
  }
  return found;
}

/** Letters as large as a reader has set them in the browser. */
async function enlarge(page, share) {
  const devtools = await page.context().newCDPSession(page);
  const fontSizes = { standard: 16 * share, fixed: 13 * share };
  await devtools.send("Page.setFontSizes", { fontSizes });
  const size = await page.evaluate(() => getComputedStyle(document.documentElement).fontSize);
  assert.equal(size, `${16 * share}px`, "the browser has taken the size over");
}

/** Gives every page Roboto, which Android has. The pages prefer it to the fonts of `fonts.conf`. */
function addRoboto(page) {
  const file = (weight) => new URL(`../../node_modules/@fontsource/roboto/files/roboto-latin-${weight}-normal.woff2`, import.meta.url);
  const faces = ["400", "500", "700"].map((weight) => [weight, readFileSync(file(weight), "base64")]);
  return page.addInitScript((faces) => {
    for (const [weight, data] of faces) {
      document.fonts.add(new FontFace("Roboto", Uint8Array.from(atob(data), (byte) => byte.charCodeAt(0)), { weight }));
    }
  }, faces);
}

/** The fonts in which the browser has drawn the clock. */
async function fontsOfClock(page) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("DOM.enable");
  await devtools.send("CSS.enable");
  const { root } = await devtools.send("DOM.getDocument");
  const { nodeId } = await devtools.send("DOM.querySelector", { nodeId: root.nodeId, selector: "[data-testid=clock]" });
  const { fonts } = await devtools.send("CSS.getPlatformFontsForNode", { nodeId });
  return fonts.map((font) => font.familyName);
}

/** The smallest and the largest texts of the picture, in pixels on the screen. */
const letters = (page) =>
  page.evaluate(() => {
    const svg = document.querySelector("[data-testid=diagram]");
    const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
    const sizes = [...svg.querySelectorAll("text")].map((text) => parseFloat(getComputedStyle(text).fontSize) * scale);
    return Math.min(...sizes);
  });

const RUNS = ["kip101-loss?gen=hw", "hw-round-trip", "placement-3x3", "elr-membership?gen=elr"];

const ROOMS = [
  [320, 1, "ko", "Noto Sans Korean"],
  [640, 2, "en", "Noto Sans Korean"],
  [320, 1, "en", "Roboto"],
  [640, 2, "ko", "Roboto"],
  [1280, 2, "en", "Roboto"],
];

for (const [turn, [width, share, lang, font]] of ROOMS.entries()) {
  test(`at ${width} px with letters of ${share * 100} % in ${lang} and ${font} nothing is cut`, async (t) => {
    const prepare = async (page) => {
      await enlarge(page, share);
      if (font === "Roboto") await addRoboto(page);
    };
    const { page } = await open(t, { width, height: 800, path: "icon.svg", started: false, prepare });
    const blank = page.url();
    // The runs take turns, and each meets both languages and both fonts.
    for (const hash of inTurn(turn, 2, RUNS)) {
      await page.goto(blank);
      await page.goto(new URL(`workbench.html?view=detailed&lang=${lang}#${hash}`, blank).href);
      await page.waitForSelector(STARTED);
      const moments = { start: reader.toStart, step: (page) => page.getByTestId("step").click(), end: reader.toEnd };
      for (const [moment, go] of Object.entries(moments)) {
        await go(page);
        assert.deepEqual(await page.evaluate(sticking), [], `${hash}, ${moment}`);
      }
      const least = await letters(page);
      assert.ok(10.9 * share <= least, `the smallest letters of the picture have ${least} px`);
      await page.locator("[data-testid=stage] [data-broker]").first().press("Enter");
      await page.locator(".menu").waitFor();
      assert.deepEqual(await page.evaluate(sticking), [], `${hash}, with a menu`);
    }
    // Other systems have no fontconfig, and the pages prefer their own fonts.
    if (process.platform === "linux") assert.match(String(await fontsOfClock(page)), new RegExp(font));
  });
}
