// Opens a scenario with a figure's attributes, in a page or at build time.

import type { Player } from "wasm:player";

export type FigureAttributes = Partial<Record<"settings" | "before" | "controls" | "side" | "scene" | "moment", string>>;

/** Whether the scenes are those that a released `scene=N` counts. */
export const countsEvents = ({ scene, moment }: FigureAttributes): boolean => Boolean(scene) && !moment;

/** The caller frees the player. */
export function openPlayer(module: typeof Player, text: string, attributes: FigureAttributes, lang: string): Player {
  const player = module.open(text, attributes.settings ?? "", attributes.controls ?? null, lang, countsEvents(attributes));
  try {
    if (attributes.side !== undefined) player.choose(Number(attributes.side) - 1);
    player.compare(attributes.before);
    return player;
  } catch (error) {
    player.free();
    throw error;
  }
}

/** Opens a player for one use, and frees it. */
export function usePlayer<Result>(module: typeof Player, text: string, attributes: FigureAttributes, lang: string, use: (player: Player) => Result): Result {
  const player = openPlayer(module, text, attributes, lang);
  try {
    return use(player);
  } finally {
    player.free();
  }
}
