// Asks the module for everything that a figure shows before a control is moved. The site's build and the plugins run this.

import type { Outline, Player } from "wasm:player";

import { CONTROL_NAMES } from "../controls.ts";
import { LAYOUTS, type StoredRun, type StoredScene, type StoredScenes } from "./format.ts";

const ALL_CONTROLS = Object.keys(CONTROL_NAMES).join();

interface Figure {
  text: string;
  lang: string;
  /** Set for a figure of the library. */
  slug?: string;
  /** Each value of the `settings` attribute that a page can give it. */
  settings: string[];
}

export function recordScenes(module: typeof Player, build: string, { text, lang, slug, settings }: Figure): StoredScenes {
  const pictures = new Map<string, number>();

  function recordScene(player: Player, { scenes }: Outline, scene: number): StoredScene {
    const inLayout = ({ width, height }: typeof LAYOUTS.wide) => [false, true].map((isCompared) => {
      const svg = player.picture(scene, scenes[scene].steps - 1, width, height, isCompared);
      if (!pictures.has(svg)) pictures.set(svg, pictures.size);
      return pictures.get(svg);
    }) as [number, number];
    const question = player.question(scene);
    return {
      pictures: { narrow: inLayout(LAYOUTS.narrow), wide: inLayout(LAYOUTS.wide) },
      question,
      feedback: question?.choices.map((_, choice) => player.judge(scene, choice)),
      link: slug && player.link(scene, slug, text),
    };
  }

  function recordRun(query: string): StoredRun {
    const [own, withoutControls, player] = [null, "", ALL_CONTROLS].map((controls) => module.open(text, query, controls, lang, false));
    try {
      const { sides: names, side } = withoutControls.outline();
      const sides = Array.from({ length: Math.max(names.length, 1) }, (_, index) => {
        player.choose(index);
        const outline = { ...player.outline(), sides: names };
        return { outline, scenes: outline.scenes.map((_, scene) => recordScene(player, outline, scene)) };
      });
      return { side, controls: own.outline().controls.map(({ name }) => name), sides };
    } finally {
      for (const opened of [own, withoutControls, player]) opened.free();
    }
  }

  const runs = Object.fromEntries([...new Set(settings)].map((query) => [query, recordRun(query)]));
  return { build, text, pictures: [...pictures.keys()], runs };
}
