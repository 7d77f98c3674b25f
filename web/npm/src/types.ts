// Options and results of the API. The results mirror web/wasm/src/bin/exports/api.rs.

import type { Generation, Settings } from "./settings.ts";

export type { Generation, Settings };

export type Lang = "en" | "ko";

/** The settings that a sweep does not vary. */
export type SweepSettings = Omit<Settings, "rf" | "minIsr" | "unclean">;

export type Fault = "crash" | "power-cut" | "lost-disk" | "isolation" | "lag" | "maintenance";

export interface StressOptions extends Pick<Settings, "generation" | "kafka" | "metadata" | "elr" | "finalized" | "client" | "acks"> {
  /** By default 1. */
  seed?: number;
  /** From 1 to 10,000; by default 100. */
  incidents?: number;
  /** Weights from 0 to 10. Faults that are left out keep theirs. */
  mix?: Partial<Record<Fault, number>>;
  /** The most brokers, of five, that one incident hits. */
  maxFaults?: number;
}

export interface RenderOptions {
  /** The settings of a second run, which is drawn beside it as "Before". A string can have the `cluster` of a link too. */
  before?: Settings | string;
  /** An object, or the form of a link: `rf=3&min=2`. */
  settings?: Settings | string;
  /** Counted from 1; by default the first. A text without captions has a scene for each of its first events. */
  scene?: number;
  /** Replaces `scene`. A text without captions then has a scene for each of its moments, and one for its result. */
  moment?: number;
  /** The side of the contrast, 1 or 2; by default the one that matches the settings. */
  side?: number;
  /** Plays all scenes. Excludes `scene` and `moment`. */
  animated?: boolean;
  /** Lays the picture out for a phone, 360 pixels wide. */
  narrow?: boolean;
  /** By default `en`. */
  lang?: Lang;
  /** By default `auto`, which follows the viewer's color scheme. */
  theme?: "auto" | "light" | "dark";
}

/** Defaults for all blocks. Without them, figures follow the page and posters are in English. */
export interface PluginOptions {
  lang?: Lang;
  theme?: "light" | "dark";
}

/** An error in a scenario. Lines and columns count from 1. */
export interface Problem {
  line: number;
  /** Only syntax errors have a column. */
  column?: number;
  message: string;
}

export interface Scenario {
  name: string;
  title: Record<Lang, string>;
  about: Record<Lang, string>;
  generation: Generation;
  brokers: number[];
  topics: { name: string; partitions: number; rf: number; minIsr: number }[];
  /** The settings of the two sides, such as `min=1` and `min=2`; empty without a contrast. */
  contrast: string[];
  controls: string[];
}

export interface Picture {
  /** A complete SVG file. */
  svg: string;
  title: string;
  /** One for each scene. */
  captions: string[];
  /** The scene that is drawn, counted from 1. */
  scene: number;
}
