// Draws a figure's PNG and GIF files without a browser, with the fonts that the package has.

import { fileURLToPath } from "node:url";

import { GifWriter } from "../../publish/export/gif.ts";
import type { Painter } from "../../publish/note/with-pictures.ts";

const FONTS = ["Regular", "SemiBold"].map((weight) => fileURLToPath(new URL(`../fonts/Pretendard-${weight}.otf`, import.meta.url)));

/** An overlay has only what moves, on top of the last full frame. */
const stacked = (background: string, overlay: string) => background.replace(/<\/svg>\s*$/, () => `${overlay}</svg>`);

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
      let background = "";
      for (const { svg, overlay, durationMs } of frames) {
        if (!overlay) background = svg;
        const { pixels, width, height } = await draw(overlay ? stacked(background, svg) : svg, isNarrow ? 2 : 1);
        writer.add({ data: new Uint8ClampedArray(pixels), width, height }, durationMs);
      }
      return new Uint8Array(await writer.finish().arrayBuffer());
    },
  };
}
