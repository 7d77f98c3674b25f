// Draws a figure's PNG and GIF files without a browser, with the fonts that the package has.

import { fileURLToPath } from "node:url";

import { GifWriter } from "../../publish/export/gif.ts";
import type { Painter } from "../../publish/note/with-pictures.ts";

const FONTS = ["Regular", "SemiBold"].map((weight) => fileURLToPath(new URL(`../fonts/Pretendard-${weight}.otf`, import.meta.url)));

/** An overlay has only what moves, on top of the last full frame. Its colours are premultiplied by their alpha. */
function stacked(background: Uint8ClampedArray, overlay: Uint8Array): Uint8ClampedArray<ArrayBuffer> {
  const pixels = background.slice();
  for (let alpha = 3; alpha < pixels.length; alpha += 4) {
    if (overlay[alpha] === 0) continue;
    for (let at = alpha - 3; at < alpha; at += 1) pixels[at] = overlay[at] + pixels[at] * (1 - overlay[alpha] / 255);
  }
  return pixels;
}

export async function createPainter(isNarrow: boolean): Promise<Painter> {
  const { renderAsync } = await import("@resvg/resvg-js").catch((cause: unknown) => {
    throw new Error("this command needs the optional dependency @resvg/resvg-js; run `npm install @resvg/resvg-js`", { cause });
  });
  const font = { loadSystemFonts: false, fontFiles: FONTS, sansSerifFamily: "Pretendard", monospaceFamily: "Pretendard" };
  const draw = (svg: string, scale: number) => renderAsync(svg, { font, fitTo: { mode: "zoom", value: scale } });
  return {
    png: async (player, scene) => (await draw(player.still(scene, "light", isNarrow), 2)).asPng(),
    async gif(player) {
      const frames = player.frames("light", isNarrow);
      if (!Array.isArray(frames)) return undefined;
      const writer = new GifWriter();
      let background = new Uint8ClampedArray();
      for (const { svg, overlay, durationMs } of frames) {
        const { pixels, width, height } = await draw(svg, isNarrow ? 2 : 1);
        if (!overlay) background = new Uint8ClampedArray(pixels);
        writer.add({ data: overlay ? stacked(background, pixels) : background, width, height }, durationMs);
      }
      return new Uint8Array(await writer.finish().arrayBuffer());
    },
  };
}
