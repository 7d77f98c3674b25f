// The figure that pictures are made from. The playground has none, so its run is opened as one on first use.

import type { Player } from "wasm:player";

import type { Subject } from "./subject.ts";

export interface OpenFigure {
  player: Player;
  /** Counted from 0. */
  scene: number;
}

/** For a run the scene is its result or the one nearest to its position, and the caller frees the player. */
export function openFigure(subject: Subject, text: string, loaded?: typeof Player): OpenFigure {
  if (subject.kind === "figure") return { player: subject.player, scene: subject.scene };
  if (!loaded) throw new Error("the player is not loaded");
  const player = loaded.open(text, subject.settings, "", subject.lang, false);
  player.compare(subject.before);
  if (subject.hasToggledReplicas) player.toggleReplicas();
  const { scenes, result } = player.outline();
  if (subject.isAtResult && result) return { player, scene: result.scene };
  // A moment comes before a result at the same position.
  const distances = scenes.map(({ position }, scene) => 2 * Math.abs(position - subject.position) + Number(scene === result?.scene));
  return { player, scene: distances.lastIndexOf(Math.min(...distances)) };
}
