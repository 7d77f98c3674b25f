// Makes picture files in the browser, with the browser's fonts.
// Each function is done with the player when it returns, so the caller may change or free it while a picture is drawn.

import type { Player, Theme } from "wasm:player";

import { GifWriter } from "./gif.ts";
import { svgUrl } from "./html.ts";

export interface PictureOptions {
  theme: Theme;
  /** Lays the picture out for a phone. */
  narrow?: boolean;
  /** Pixels per unit of the SVG. */
  scale?: number;
  /** Rejects the promise with the signal's reason. */
  signal?: AbortSignal;
}

export interface GifOptions extends PictureOptions {
  /** Called after each frame. */
  onProgress?: (done: number, total: number) => void;
}

export class TooManySteps extends Error {
  constructor(readonly steps: number, readonly limit: number) {
    super(`the scenario has ${steps} animation steps, and a GIF can have ${limit}`);
  }
}

/** Waiting for the load event also lets the page repaint and handle a click on Cancel. */
function loadImage(source: string): Promise<HTMLImageElement> {
  return new Promise((resolve, reject) => {
    const image = new Image();
    image.onload = () => resolve(image);
    image.onerror = () => reject(new Error("could not draw the picture: the page's Content Security Policy must allow `img-src data:`"));
    image.src = svgUrl(source);
  });
}

function createCanvas({ width, height }: HTMLImageElement, scale: number): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement("canvas"), { width: width * scale, height: height * scale });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (!context) throw new Error("could not create a canvas");
  context.scale(scale, scale);
  return context;
}

/** A scene, counted from 0, or the whole animation. */
export function svg(player: Player, scene: number | "animated", theme: Theme | "auto", narrow = false): Blob {
  return new Blob([scene === "animated" ? player.animated(theme, narrow) : player.still(scene, theme, narrow)], { type: "image/svg+xml" });
}

/** A scene, counted from 0. */
export async function png(player: Player, scene: number, { theme, narrow, scale = 2, signal }: PictureOptions): Promise<Blob> {
  const image = await loadImage(player.still(scene, theme, narrow));
  const context = createCanvas(image, scale);
  context.drawImage(image, 0, 0);
  const blob = await new Promise<Blob | null>((resolve) => context.canvas.toBlob(resolve, "image/png"));
  signal?.throwIfAborted();
  if (!blob) throw new Error("could not encode the PNG");
  return blob;
}

/**
 * All scenes, in a loop.
 * @throws {TooManySteps}
 */
export async function gif(player: Player, { theme, narrow, scale = narrow ? 2 : 1, signal, onProgress }: GifOptions): Promise<Blob> {
  const frames = player.frames(theme, narrow);
  if (!Array.isArray(frames)) throw new TooManySteps(frames.steps, frames.limit);
  const context = createCanvas(await loadImage(frames[0].svg), scale);
  const writer = new GifWriter();
  let background: ImageData | undefined;
  for (const [index, frame] of frames.entries()) {
    const image = await loadImage(frame.svg);
    signal?.throwIfAborted();
    if (frame.overlay && background) context.putImageData(background, 0, 0);
    context.drawImage(image, 0, 0);
    const pixels = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
    if (!frame.overlay) background = pixels;
    writer.add(pixels, frame.durationMs);
    onProgress?.(index + 1, frames.length);
  }
  return writer.finish();
}
