// The figure beside the editor: one for each side of a contrast, at the scene of the cursor's line.

import type { FigureEdit, Report } from "wasm:editor";

import { element } from "../../elements/figure/dom.ts";
import type { FigureElement } from "../../elements/figure/element.ts";
import { describe } from "./editor.ts";
import { type EditorActions, FigureEditor } from "./figure-editor.ts";
import { FigureForm } from "./form.ts";
import { messages } from "./messages.ts";
import { sceneAt } from "./scenes.ts";

interface Actions extends Pick<EditorActions, "edit" | "typed"> {
  /** Makes the editor call `show` if its text has changed. */
  flush: () => void;
  /** Returns false, and changes nothing, if the editor has gone on from `shown`. */
  replaceText: (shown: string, text: string) => boolean;
  libraryText: (text: string) => string | undefined;
}

export class Preview {
  private readonly note = element("p", { class: "note" });
  private readonly form = new FigureForm(() => this.actions.flush());
  readonly root = element("section", { class: "preview", "aria-label": messages.preview }, this.note, this.form.root);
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

  constructor(private readonly actions: Actions) {}

  clear(): void {
    for (const { root } of this.editors.splice(0)) root.remove();
  }

  /** A text with errors leaves the previous figure in place. */
  show(text: string, report: Report | undefined, line: number): void {
    const { keepsScene } = this;
    this.keepsScene = false;
    this.problems = report?.diagnostics ?? [];
    if (!report) this.clear();
    this.sides = report?.sides ?? [];
    const isPlayable = this.sides.length > 0;
    this.note.hidden = isPlayable;
    this.form.root.hidden = this.editors.length === 0 && !isPlayable;
    this.note.textContent = this.editors.length > 0 ? messages.previewOutdated : messages.previewEmpty;
    if (!isPlayable) return;
    if (this.editors.length !== this.sides.length) {
      this.clear();
      this.editors = this.sides.map(() => this.createEditor());
      this.active = this.editors[0].figure;
    }
    this.text = text;
    this.showForm();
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

  private showForm(): void {
    const { text, actions } = this;
    const side = this.editors.findIndex(({ figure }) => figure === this.active);
    this.form.show({ text, libraryText: actions.libraryText(text), side, apply: (edited, { addedScene }) => {
      const known = this.problems.map(({ message }) => message);
      this.keepsScene = actions.replaceText(text, edited);
      actions.flush();
      if (addedScene) void this.loaded.then(() => this.active?.go(addedScene));
      const added = this.problems.find(({ message }) => !known.includes(message));
      return added && describe(added);
    } });
  }

  private play(scene: (side: number, shown?: number) => number): void {
    this.loaded = Promise.all(this.editors.map(({ figure }, index) => {
      // A control that replaces the switch can't be moved to the other side and still be edited, so each side keeps its figure.
      const side = figure.outline?.sides.length ? figure.outline.side : index;
      figure.setAttribute("moment", String(scene(side, figure.state?.scene)));
      figure.setAttribute("side", String(side + 1));
      return figure.play(this.text);
    }));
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
    // The form stays within reach below the first figure.
    if (this.root.querySelector(".editable")) this.root.append(editor.root);
    else this.form.root.before(editor.root);
    const activate = () => {
      if (this.active === editor.figure) return;
      this.active = editor.figure;
      this.showForm();
    };
    for (const type of ["pointerdown", "focusin"]) editor.root.addEventListener(type, activate, true);
    return editor;
  }
}
