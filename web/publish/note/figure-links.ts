// Finds the links of a note to a scene, a side, a setting or a name that their figure doesn't have.

import type { Player } from "wasm:player";

import { isLabelOf, LABELLED } from "../../elements/figure/link.ts";
import type { NoteLink } from "./addresses.ts";
import type { NoteProblem, ProblemKind } from "./problems.ts";

/** The values that a link of each kind can have. Brokers and records have their labels here. */
export type Targets = Record<NoteLink["kind"], string[]>;

const PROBLEMS: Record<NoteLink["kind"], ProblemKind> = { scene: "missingScene", side: "missingSide", set: "missingControl", broker: "missingName", record: "missingName" };

/** The size of the picture in a wide figure. */
const ROOM = [768, 430] as const;

/** The texts that are children of a group with this class. */
function labelsIn(svg: string, className: string): string[] {
  const groups: boolean[] = [];
  return [...svg.matchAll(/<g\b([^>]*)>|<\/g>|<text\b[^>]*>([^<]*)/g)].flatMap(([part, attributes, text]: (string | undefined)[]) => {
    if (part === "</g>") groups.pop();
    else if (attributes !== undefined) groups.push(/class="([^"]*)"/.exec(attributes)?.[1].split(" ").includes(className) ?? false);
    return text !== undefined && groups.at(-1) ? text : [];
  });
}

/** The picture of each scene on each side. It leaves the player on the other side. */
export function picturesOf(player: Player): string[] {
  const draw = () => player.outline().scenes.map(({ steps }, scene) => player.picture(scene, Math.max(steps - 1, 0), ...ROOM, false));
  const shown = draw();
  if (player.sideName() === undefined) return shown;
  player.choose(1 - player.outline().side);
  return [...shown, ...draw()];
}

export function targetsOf(player: Player): Targets {
  const { scenes, controls } = player.outline();
  const pictures = picturesOf(player);
  const labels = (className: string) => [...new Set(pictures.flatMap((svg) => labelsIn(svg, className)))];
  return {
    scene: ["next", ...scenes.map((_, index) => String(index + 1))],
    side: player.sideName() === undefined ? [] : ["1", "2"],
    set: controls.flatMap(({ name, positions }) => positions.map((value) => `${name}=${value}`)),
    broker: labels(LABELLED.broker),
    record: labels(LABELLED.record),
  };
}

/** A block with errors has no targets, and its links are not checked. */
export function checkLinks(links: NoteLink[], targetsOfBlock: (index: number) => Targets | undefined): NoteProblem[] {
  return links.flatMap(({ kind, value, anchor, line, figure }): NoteProblem[] => {
    const targets = targetsOfBlock(figure)?.[kind];
    const exists = targets?.some((target) => (kind in LABELLED ? isLabelOf(target, value) : target === value)) ?? true;
    return exists ? [] : [{ line, severity: "warning", kind: PROBLEMS[kind], text: `#${anchor}` }];
  });
}
