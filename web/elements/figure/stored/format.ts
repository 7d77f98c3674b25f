// What a build stores of a figure, so that it can be stepped through without the module.

import type { Feedback, Outline, Question } from "wasm:player";

/** The room for a picture on a small phone, and in a column of text. */
export const LAYOUTS = { narrow: { width: 340, height: 300 }, wide: { width: 720, height: 242 } };

export type Layout = keyof typeof LAYOUTS;

export interface StoredScenes {
  /** Only the scripts of the same build read the scenes. */
  build: string;
  text: string;
  /** Each SVG once. */
  pictures: string[];
  /** By the figure's settings. */
  runs: Partial<Record<string, StoredRun>>;
}

export interface StoredRun {
  /** The side that the figure opens on. */
  side: number;
  /** The names of the scenario's own controls. */
  controls: string[];
  /** Each outline has the switch and every control. */
  sides: { outline: Outline; scenes: StoredScene[] }[];
}

export interface StoredScene {
  /** Indices into `pictures`: the end of the scene, and the same with marks on what differs from the other side. */
  pictures: Record<Layout, [plain: number, compared: number]>;
  question?: Question;
  /** For each choice of the question. */
  feedback?: (Feedback | undefined)[];
  /** Stored only for a figure of the library. */
  link?: string;
}

/** The asset with a library figure's scenes. */
export const scenesAsset = (lang: string, slug: string): string => `scenes/${lang}/${slug}`;

/** The attribute in which a plugin stores them, as gzip in base64. */
export const scenesAttribute = (lang: string): string => `data-scenes-${lang}`;
