// Draws each scenario's link preview as a PNG, since chat programs show no SVG. It needs no browser or system font.

import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { availableParallelism } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { encode } from "fast-png";

export const CARD = { width: 1200, height: 630 };

const MARGIN = 8;
const COLORS = 96;
const SUFFIX = "-card.svg";
const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
/** Outside the folders that `trunk serve` watches. */
const CACHE = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target", "cards");
const FONTS = ["Regular", "SemiBold"].map((weight) => join(ROOT, `crates/raster/fonts/Pretendard-${weight}.otf`));

/** Centres a picture on a card. */
function cardSvg(picture: string): string {
  const box = `x="${MARGIN}" y="${MARGIN}" width="${CARD.width - 2 * MARGIN}" height="${CARD.height - 2 * MARGIN}"`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${CARD.width}" height="${CARD.height}">
<rect width="100%" height="100%" fill="#f4f2ec"/>${picture.replace(/width="\d+" height="\d+"/, box)}</svg>`;
}

/** A card has flat colors and their antialiased edges, so a palette halves its size. */
function withPalette(pixels: Uint8Array): Uint8Array {
  // Node.js finds no named exports in this CommonJS package.
  const { applyPalette, quantize } = createRequire(import.meta.url)("gifenc") as typeof import("gifenc");
  const palette = quantize(pixels, COLORS);
  return encode({ ...CARD, channels: 1, palette, data: applyPalette(pixels, palette) }, { zlib: { level: 6 } });
}

async function draw(svg: string, path: string): Promise<void> {
  // A native module, which a build without cards must not need.
  const { renderAsync } = await import("@resvg/resvg-js");
  const image = await renderAsync(svg, { font: { loadSystemFonts: false, fontFiles: FONTS, sansSerifFamily: "Pretendard" } });
  // An interrupted build must not leave half a file in the cache.
  writeFileSync(`${path}.part`, withPalette(new Uint8Array(image.pixels)));
  renameSync(`${path}.part`, path);
}

/** Writes NAME.png for each NAME-card.svg of a site. Only cards whose content is not in the cache are drawn. */
export async function writeCards(site: string, cache = CACHE): Promise<{ total: number; drawn: number }> {
  const renderer = [...FONTS, fileURLToPath(import.meta.url), createRequire(import.meta.url).resolve("@resvg/resvg-js/package.json")];
  const rendererHash = renderer.reduce((hash, path) => hash.update(readFileSync(path)), createHash("sha256"));
  const names = readdirSync(site, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(SUFFIX));
  const cards = names.map((name) => {
    const svg = cardSvg(readFileSync(join(site, name), "utf8"));
    const cached = join(cache, `${rendererHash.copy().update(svg).digest("hex")}.png`);
    return { svg, cached, target: join(site, name.replace(SUFFIX, ".png")) };
  });

  mkdirSync(cache, { recursive: true });
  const missing = cards.filter(({ cached }) => !existsSync(cached));
  const queue = missing.values();
  await Promise.all(Array.from({ length: availableParallelism() }, async () => {
    for (const { svg, cached } of queue) await draw(svg, cached);
  }));
  for (const { cached, target } of cards) copyFileSync(cached, target);

  const used = new Set(cards.map(({ cached }) => cached));
  for (const path of readdirSync(cache).map((name) => join(cache, name))) {
    if (!used.has(path)) rmSync(path);
  }
  return { total: cards.length, drawn: missing.length };
}
