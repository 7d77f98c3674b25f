// Answers a figure's requests from stored scenes, as the module would.

import type { Feedback, Outline, Player, Question } from "wasm:player";

import { countsEvents, type FigureAttributes } from "../open.ts";
import { type Layout, LAYOUTS, type StoredRun, type StoredScene, type StoredScenes } from "./format.ts";

/** What a figure needs to step through its scenes. */
export type ScenePlayer = Pick<Player, "outline" | "choose" | "picture" | "movements" | "question" | "judge" | "link" | "free">;

const WIDE_FROM_PX = 520;
/** Outside this range, a picture's text would not match the figure's. */
const SCALE_MIN = 0.95;
const SCALE_MAX = 1.15;

function fit(width: number, height: number): { layout: Layout; scale: number } {
  const layout = width < WIDE_FROM_PX ? "narrow" : "wide";
  return { layout, scale: Math.min(width / LAYOUTS[layout].width, height / LAYOUTS[layout].height, SCALE_MAX) };
}

/** Whether a stored picture has to shrink so much in this room that only the module can draw a legible one. */
export const isTooSmall = (width: number, height: number): boolean => width > 0 && fit(width, height).scale < SCALE_MIN;

export class StoredPlayer implements ScenePlayer {
  private side: number;

  private constructor(private readonly pictures: string[], private readonly run: StoredRun, private readonly controls: string[]) {
    this.side = run.side;
  }

  /** Undefined if the scenes were not stored for these attributes. */
  static open({ pictures, runs }: StoredScenes, attributes: FigureAttributes): StoredPlayer | undefined {
    const settings = attributes.settings ?? "";
    const run = Object.hasOwn(runs, settings) ? runs[settings] : undefined;
    if (!run || attributes.before !== undefined) return undefined;
    const { controls: known, counter } = run.sides[0].outline;
    const controls = attributes.controls?.split(",").filter(Boolean) ?? run.controls;
    if (controls.some((control) => !known.some(({ name }) => name === control))) return undefined;
    if (countsEvents(attributes) && counter !== "scene") return undefined;
    const player = new StoredPlayer(pictures, run, controls);
    if (attributes.side !== undefined) player.choose(Number(attributes.side) - 1);
    return player;
  }

  outline(): Outline {
    const { outline } = this.run.sides[this.side];
    const controls = outline.controls.filter(({ name }) => this.controls.includes(name));
    return { ...outline, controls, sides: controls.some(({ replacesSwitch }) => replacesSwitch) ? [] : outline.sides };
  }

  choose(side: number): void {
    if (side in this.run.sides) this.side = side;
  }

  /** Every step of a scene has the picture of its end, scaled to the room. */
  picture(scene: number, _step: number, width: number, height: number, compared: boolean): string {
    const { layout, scale } = fit(width, height);
    const svg = this.pictures[this.scene(scene).pictures[layout][Number(compared)]];
    return svg.replace(/ width="\d+" height="(\d+)"/, (_, own: string) => ` width="${width}" height="${Math.floor(Number(own) * scale)}"`);
  }

  movements(): [] {
    return [];
  }

  question(scene: number): Question | undefined {
    return this.scene(scene).question;
  }

  judge(scene: number, choice: number): Feedback | undefined {
    return this.scene(scene).feedback?.[choice];
  }

  link(scene: number): string {
    return this.scene(scene).link ?? "";
  }

  free(): void {
    // Only the module's players hold memory that the garbage collector can't see.
  }

  private scene(index: number): StoredScene {
    return this.run.sides[this.side].scenes[index];
  }
}
