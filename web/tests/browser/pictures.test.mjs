// Picture files: their attributes against the browser's own CSS, and the PNG and GIF encoders of the page.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { build } from "esbuild";

import { DIST, useBrowser } from "./browser.mjs";

const { open } = useBrowser();

const entryPoints = [fileURLToPath(new URL("../../publish/export/pictures.ts", import.meta.url))];
const { outputFiles } = await build({ entryPoints, bundle: true, write: false, globalName: "window.pictures" });

async function blankPage(t) {
  const prepare = (page) => page.route("**/blank.html", (route) => route.fulfill({ contentType: "text/html", body: "<!doctype html>" }));
  const { page } = await open(t, { path: "blank.html", started: false, prepare });
  await page.addScriptTag({ content: outputFiles[0].text });
  await page.evaluate(async () => {
    const still = (await (await fetch("ko/two-crashes-card.svg")).text()).replace('rx="12"', "");
    const square = (x) => `<svg xmlns="http://www.w3.org/2000/svg" width="768" height="430"><path d="M${x} 0h9v9h-9" fill="red"/></svg>`;
    const overlays = [100, 200, 200].map((x) => ({ svg: square(x), durationMs: 50, overlay: true }));
    window.player = { still: () => still, frames: () => [{ svg: still, durationMs: 1200, overlay: false }, ...overlays] };
  });
  return page;
}

test("every card looks the same without its style sheet", async (t) => {
  const page = await blankPage(t);
  const { compared, differences } = await page.evaluate(async () => {
    const properties = ["fill", "stroke", "stroke-width", "stroke-dasharray", "fill-opacity", "opacity", "font-size", "font-weight"];
    const toRgb = (_, channels) => `rgb(${channels.split(" ").map((value) => Math.round(value * 255 + 0.001)).join(", ")})`;
    const styles = () => [...document.querySelectorAll("rect, path, circle, text")].map((shape) => {
      const style = properties.map((name) => getComputedStyle(shape).getPropertyValue(name)).join("; ");
      return `${shape.classList}: ${style.replace(/color\(srgb (.*?)\)/g, toRgb).replaceAll("rgba(0, 0, 0, 0)", "none")}`;
    });
    const result = { compared: 0, differences: [] };
    for (const { picture } of (await (await fetch("library.json")).json()).scenarios) {
      document.body.innerHTML = await (await fetch(picture.en.replace(".png", "-card.svg"))).text();
      const expected = styles();
      document.querySelector("svg style").remove();
      result.differences.push(...styles().flatMap((style, index) => (style === expected[index] ? [] : `${style} ≠ ${expected[index]}`)));
      result.compared += expected.length;
    }
    return result;
  });
  assert.deepEqual([...new Set(differences)], []);
  assert.ok(compared > 1000, `${compared} shapes`);
});

test("a picture file has rules only for what it shows", () => {
  const styleOf = (path) => readFileSync(join(DIST, path), "utf8").match(/<style>(.*?)<\/style>/s)[1];
  assert.match(styleOf("en/two-crashes-card.svg"), /\.d-truncated\b/);
  assert.doesNotMatch(styleOf("en/two-crashes-1.svg"), /\.d-truncated\b/);
});

test("a GIF keeps its timing and leaves no trails, and a PNG has twice the size", async (t) => {
  const page = await blankPage(t);
  const result = await page.evaluate(async () => {
    const { pictures, player } = window;
    const progress = [];
    const gif = await pictures.gif(player, { theme: "light", onProgress: (done, total) => progress.push(`${done}/${total}`) });
    const decoder = new ImageDecoder({ type: gif.type, data: await gif.arrayBuffer() });
    const context = new OffscreenCanvas(768, 430).getContext("2d", { willReadFrequently: true });
    const frames = [];
    for (const frameIndex of progress.keys()) {
      const { image } = await decoder.decode({ frameIndex });
      context.reset();
      context.drawImage(image, 0, 0);
      frames.push([image.duration / 1000, ...[104, 204].map((x) => context.getImageData(x, 4, 1, 1).data.join())]);
      image.close();
    }
    return { progress, frames, width: (await createImageBitmap(await pictures.png(player, 0, { theme: "light" }))).width };
  });
  const [white, red] = ["255,255,255,255", "255,0,0,255"];
  assert.deepEqual(result, {
    progress: ["1/4", "2/4", "3/4", "4/4"],
    frames: [[1200, white, white], [50, red, white], [50, white, red], [50, white, red]],
    width: 1536,
  });
});

test("cancelling stops a GIF at the next frame", async (t) => {
  const page = await blankPage(t);
  const result = await page.evaluate(() => {
    const controller = new AbortController();
    let frames = 0;
    const onProgress = (done) => {
      frames = done;
      controller.abort();
    };
    return window.pictures.gif(window.player, { theme: "light", signal: controller.signal, onProgress }).catch((error) => [error.name, frames]);
  });
  assert.deepEqual(result, ["AbortError", 1]);
});

test("an animation that reuses its parts looks the same as one that repeats them", async (t) => {
  const page = await blankPage(t);
  for (const path of ["en/two-crashes.svg", "ko/mirror-lag.svg"]) {
    const { reused, repeated } = await page.evaluate(async (path) => {
      const film = new DOMParser().parseFromString(await (await fetch(path)).text(), "image/svg+xml");
      const layers = [...film.querySelectorAll(".layer")];
      async function drawLayers() {
        const pictures = [];
        for (const shown of layers.filter((_, index) => index % 3 === 1)) {
          for (const layer of layers) layer.setAttribute("style", `animation: none; opacity: 1; visibility: ${layer === shown ? "visible" : "hidden"}`);
          const image = new Image();
          image.src = `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(film))}`;
          await image.decode();
          const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
          canvas.getContext("2d").drawImage(image, 0, 0);
          pictures.push(canvas.toDataURL());
        }
        return pictures;
      }
      const reused = await drawLayers();
      const references = film.querySelectorAll("use");
      if (references.length < layers.length) throw new Error(`${path} reuses only ${references.length} parts`);
      while (film.querySelector("use")) {
        const reference = film.querySelector("use");
        const group = film.querySelector(reference.getAttribute("href")).cloneNode(true);
        for (const { name, value } of reference.attributes) group.setAttribute(name, value);
        reference.replaceWith(group);
      }
      return { reused, repeated: await drawLayers() };
    }, path);
    assert.ok(new Set(reused).size > 1, path);
    assert.equal(reused.findIndex((picture, index) => picture !== repeated[index]), -1, path);
  }
});
