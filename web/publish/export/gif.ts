// Encodes opaque frames as a GIF. Each frame stores only the pixels that changed, with a palette of its own.

import { GIFEncoder, nearestColorIndex, quantize } from "gifenc";

/** The most frequent colours are kept exactly, so that a moving message leaves no trail on a flat background. */
const EXACT_COLOURS = 31;
/** For the remaining pixels, which are antialiased edges. */
const QUANTIZED_COLOURS = 96;
const DISPOSAL_KEEP = 1;
/** A delay is a 16-bit number of hundredths of a second. */
const MAX_DELAY_MS = 655_350;

const toRgb = (pixel: number): number[] => [...new Uint8Array(Uint32Array.of(pixel).buffer, 0, 3)];

function choosePalette(pixels: Uint32Array): number[][] {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  if (counts.size <= EXACT_COLOURS + QUANTIZED_COLOURS) return [...counts.keys()].map(toRgb);
  const exact = new Set([...counts].sort((a, b) => b[1] - a[1]).slice(0, EXACT_COLOURS).map(([pixel]) => pixel));
  const rest = pixels.filter((pixel) => !exact.has(pixel));
  return [...[...exact].map(toRgb), ...quantize(new Uint8Array(rest.buffer), QUANTIZED_COLOURS)];
}

export class GifWriter {
  private readonly encoder = GIFEncoder();
  private previous?: Uint32Array;

  add({ data, width, height }: Pick<ImageData, "data" | "width" | "height">, durationMs: number): void {
    const pixels = new Uint32Array(data.buffer);
    // No opaque pixel is 0.
    const previous = this.previous ?? new Uint32Array(pixels.length);
    const changed: number[] = [];
    for (let at = 0; at < pixels.length; at += 1) {
      if (pixels[at] !== previous[at]) changed.push(at);
    }
    const colours = new Uint32Array(changed).map((at) => pixels[at]);
    const palette = choosePalette(colours);
    const nearest = new Map([...new Set(colours)].map((pixel) => [pixel, nearestColorIndex(palette, toRgb(pixel))]));
    const transparentIndex = palette.length;
    const indices = new Uint8Array(pixels.length).fill(transparentIndex);
    for (const at of changed) indices[at] = nearest.get(pixels[at]) ?? transparentIndex;
    this.encoder.writeFrame(indices, width, height, {
      palette: [...palette, [0, 0, 0]],
      transparent: true,
      transparentIndex,
      dispose: DISPOSAL_KEEP,
      delay: Math.min(durationMs, MAX_DELAY_MS),
    });
    this.previous = pixels;
  }

  finish(): Blob {
    this.encoder.finish();
    return new Blob([this.encoder.bytes()], { type: "image/gif" });
  }
}
