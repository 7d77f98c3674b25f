// The figure beside the editor: one for each side of a contrast, at the scene of the cursor's line.

import type { FigureEdit, Report } from "wasm:editor";

import { CONTROL_NAMES } from "../../elements/figure/controls.ts";
import { element } from "../../elements/figure/dom.ts";
import type { FigureElement } from "../../elements/figure/element.ts";
import { describe } from "./editor.ts";
import { type EditorActions, FigureEditor } from "./figure-editor.ts";
import { messages } from "./messages.ts";
import { sceneAt } from "./scenes.ts";

interface Actions extends Pick<EditorActions, "edit" | "typed"> {
  /** Makes the editor call `show` if its text has changed. */
  flush: () => void;
}

export class Preview {
  private readonly note = element("p", { class: "note" });
  private readonly boxes = Object.keys(CONTROL_NAMES).map((value) => element("input", { type: "checkbox", value }));
  private readonly controlWarning = element("p", { role: "status" });
  private readonly controls = element("fieldset", { class: "reader-controls" }, element("legend", {}, messages.readerControls));
  readonly root = element("section", { class: "preview", "aria-label": messages.preview }, this.note, this.controls);
  private editors: FigureEditor[] = [];
  /** The figure that was used last, which is the one to share. */
  private active?: FigureElement;
  private text = "";
  /** Empty while the figures show an earlier text. */
  private sides: Report["sides"] = [];
  private loaded: Promise<unknown> = Promise.resolve();
  /** Whether the next text was changed in the preview, which then stays at its scene. */
  private keepsScene = false;
  private problems: Report["diagnostics"] = [];

  constructor(private readonly actions: Actions) {
    this.controls.append(...this.boxes.map((box) => element("label", {}, box, CONTROL_NAMES[box.value])), this.controlWarning);
    this.controls.addEventListener("change", () => {
      const known = this.problems.map(({ message }) => message);
      this.edit({ controls: this.boxes.filter(({ checked }) => checked).map(({ value }) => value).join() });
      actions.flush();
      // On a phone, the list of warnings is far below the figure.
      const added = this.problems.find(({ message }) => !known.includes(message));
      if (added) this.controlWarning.append(describe(added));
    });
  }

  clear(): void {
    for (const { root } of this.editors.splice(0)) root.remove();
  }

  /** A text with errors leaves the previous figure in place. */
  show(text: string, report: Report | undefined, line: number): void {
    const { keepsScene } = this;
    this.keepsScene = false;
    this.problems = report?.diagnostics ?? [];
    this.controlWarning.replaceChildren();
    if (!report) this.clear();
    this.sides = report?.sides ?? [];
    const isPlayable = this.sides.length > 0;
    this.note.hidden = isPlayable;
    this.controls.hidden = this.editors.length === 0 && !isPlayable;
    this.note.textContent = this.editors.length > 0 ? messages.previewOutdated : messages.previewEmpty;
    if (!isPlayable) return;
    if (this.editors.length !== this.sides.length) {
      this.clear();
      this.editors = this.sides.map(() => this.createEditor());
      this.active = this.editors[0].figure;
    }
    this.text = text;
    this.play((side, shown) => (keepsScene && shown ? shown : sceneAt(this.sides[side], line)));
  }

  follow(line: number): void {
    for (const { figure } of this.sides.length > 0 ? this.editors : []) figure.go(sceneAt(this.sides[figure.state?.side ?? 0], line));
  }

  /** Returns false if the text can't be played. */
  async share(): Promise<boolean> {
    await this.loaded;
    if (this.sides.length > 0) this.active?.share();
    return this.sides.length > 0;
  }

  private play(scene: (side: number, shown?: number) => number): void {
    this.loaded = Promise.all(this.editors.map(({ figure }, index) => {
      // A control that replaces the switch can't be moved to the other side and still be edited, so each side keeps its figure.
      const side = figure.outline?.sides.length ? figure.outline.side : index;
      figure.setAttribute("moment", String(scene(side, figure.state?.scene)));
      figure.setAttribute("side", String(side + 1));
      return figure.play(this.text);
    })).then(() => {
      const shown = this.editors.at(0)?.figure.outline?.controls ?? [];
      for (const box of this.boxes) box.checked = shown.some(({ name }) => name === box.value);
    });
  }

  private edit(edit: FigureEdit): boolean {
    return (this.keepsScene = this.actions.edit(edit));
  }

  private createEditor(): FigureEditor {
    const editor = new FigureEditor({
      edit: (edit) => this.edit(edit),
      typed: this.actions.typed,
      refresh: () => {
        this.actions.flush();
        return this.loaded;
      },
      reset: () => this.play(() => 1),
    });
    // The controls stay within reach below the first figure.
    if (this.root.querySelector(".editable")) this.root.append(editor.root);
    else this.controls.before(editor.root);
    for (const type of ["pointerdown", "focusin"]) editor.root.addEventListener(type, () => (this.active = editor.figure), true);
    return editor;
  }
}
