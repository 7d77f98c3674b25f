// Lets an author choose which side of a figure's switch a picture shows.

import { element } from "../../elements/figure/dom.ts";
import type { OpenFigure } from "./player.ts";

/** Both sides of the switch at their result, unless the figure shows two runs already. The caller frees the player. */
function openBothSides({ player }: OpenFigure): OpenFigure | undefined {
  const both = player.outline().before === undefined ? player.withBothSides() : undefined;
  return both && { player: both, scene: both.outline().result?.scene ?? 0 };
}

export class SideChoice {
  readonly root = element("div", { class: "state", role: "radiogroup" });
  /** The figure's own side, the other side, or both. */
  private choice: "own" | "other" | "both" = "own";
  private readonly both?: OpenFigure;
  private other?: OpenFigure["player"];

  constructor(figure: OpenFigure, bothLabel: string, onChange: () => void) {
    this.both = openBothSides(figure);
    const option = (label: string, choice: SideChoice["choice"]) => {
      const radio = Object.assign(element("input", { type: "radio", name: "side" }), { checked: choice === this.choice });
      radio.addEventListener("change", () => {
        this.choice = choice;
        onChange();
        radio.focus();
      });
      return element("label", {}, radio, label);
    };
    if (!this.both) return;
    // The figure's own outline has no sides if a control replaces the switch.
    const { sides } = this.both.player.outline();
    const { side } = figure.player.outline();
    this.root.append(...sides.map((name, index) => option(name, index === side ? "own" : "other")), option(bothLabel, "both"));
  }

  /** What is pictured in place of the figure's own side. The last scene of one side stands for the last of the other. */
  pictured(own: OpenFigure): OpenFigure {
    if (this.choice === "both" && this.both) return this.both;
    if (this.choice === "other") this.other ??= own.player.withBothSides();
    if (this.choice === "own" || !this.other) return own;
    const { scenes, side } = own.player.outline();
    this.other.compare(undefined);
    this.other.choose(1 - side);
    const last = this.other.outline().scenes.length - 1;
    return { player: this.other, scene: own.scene === scenes.length - 1 ? last : Math.min(own.scene, last) };
  }

  dispose(): void {
    this.both?.player.free();
    this.other?.free();
  }
}
