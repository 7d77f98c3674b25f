// The figure beside the editor: one for each side of a contrast, at the scene of the cursor's line.

import type { Report } from "wasm:editor";

import { element } from "../figure/dom.ts";
import type { HighwaterFigure } from "../figure/figure.d.ts";
import { messages } from "./messages.ts";

export class Preview {
  private readonly note = element("p", { class: "note" });
  readonly root = element("section", { class: "preview", "aria-label": messages.preview }, this.note);
  private figures: HighwaterFigure[] = [];
  /** The figure that was used last, which is the one to share. */
  private active?: HighwaterFigure;
  /** Empty while the figures show an earlier text. */
  private sides: Report["sides"] = [];
  private loaded: Promise<unknown> = Promise.resolve();

  clear(): void {
    for (const figure of this.figures.splice(0)) figure.remove();
  }

  /** A text with errors leaves the previous figure in place. */
  show(text: string, report: Report | undefined, line: number): void {
    if (!report) this.clear();
    this.sides = report?.sides ?? [];
    const isPlayable = this.sides.length > 0;
    this.note.hidden = isPlayable;
    this.note.textContent = this.figures.length > 0 ? messages.previewOutdated : messages.previewEmpty;
    if (!isPlayable) return;
    if (this.figures.length !== this.sides.length) {
      this.clear();
      this.figures = this.sides.map(() => this.createFigure());
      this.active = this.figures[0];
    }
    this.loaded = Promise.all(this.figures.map((figure, index) => {
      const side = figure.state?.side ?? index;
      figure.setAttribute("side", String(side + 1));
      figure.setAttribute("moment", String(this.sceneAt(side, line)));
      return figure.play(text);
    }));
  }

  follow(line: number): void {
    for (const figure of this.sides.length > 0 ? this.figures : []) figure.go(this.sceneAt(figure.state?.side ?? 0, line));
  }

  /** Returns false if the text can't be played. */
  async share(): Promise<boolean> {
    await this.loaded;
    if (this.sides.length > 0) this.active?.share();
    return this.sides.length > 0;
  }

  private sceneAt(side: number, cursor: number): number {
    const earlier = this.sides[side].filter(([line]) => line <= cursor).sort(([a], [b]) => a - b);
    return earlier.at(-1)?.[1] ?? 1;
  }

  private createFigure(): HighwaterFigure {
    const figure = this.root.appendChild(element("highwater-figure"));
    for (const type of ["pointerdown", "focusin"]) figure.addEventListener(type, () => (this.active = figure), true);
    return figure;
  }
}
