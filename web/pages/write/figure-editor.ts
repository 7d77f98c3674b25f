// Lets an author change the title and the captions of a previewed figure where they stand, and drop its scenes.

import type { FigureEdit, Outline } from "wasm:editor";

import { button, element, styleSheet } from "../../elements/figure/dom.ts";
import type { FigureElement } from "../../elements/figure/element.ts";
import css from "./figure-editor.css";
import { messages } from "./messages.ts";

const sheet = styleSheet(css);

export interface EditorActions {
  /** Resolves when the figure shows the editor's text. */
  refresh: () => Promise<unknown>;
  /** Returns whether the text could be changed. */
  edit: (edit: FigureEdit) => boolean;
  /** Gets an edit that is still being typed, and nothing once its field is left. */
  typed: (edit?: FigureEdit) => void;
  /** Plays the text under its own settings again. */
  reset: () => void;
}

/** After a control was moved, the scenes are those of other settings. */
const isMoved = ({ settings, before }: Outline) => settings !== "" || before !== undefined;

export class FigureEditor {
  readonly figure = element("highwater-figure") as FigureElement;
  readonly root: HTMLElement;
  private readonly caption = button(`✎ ${messages.editCaption}`, () => this.editCaption());
  private readonly drop = button(messages.dropScene, () => this.dropScene());
  private readonly reset: HTMLElement;
  private readonly hint = element("span", { class: "hint" });

  constructor(private readonly actions: EditorActions) {
    const { figure } = this;
    this.reset = button(messages.resetControls, actions.reset);
    const title = button(`✎ ${messages.editTitle}`, () => this.editTitle());
    this.root = element("div", { class: "editable" }, figure, element("div", { class: "scene-tools" }, title, this.caption, this.drop, this.reset, this.hint));
    figure.shadowRoot?.adoptedStyleSheets.push(sheet);
    figure.addEventListener("highwater-scene", () => this.update());
    figure.shadowRoot?.addEventListener("click", ({ target }) => {
      if (!(target instanceof Element) || target.closest("button, a, textarea")) return;
      if (target.closest("h3")) void this.editTitle();
      else if (target.closest(".say") && !target.closest(".say:has(.choices)")) void this.editCaption();
    });
  }

  /** The scene that is shown, unless it is the result or belongs to other settings. */
  private get editableScene(): { side: number; scene: number } | undefined {
    const { outline, state } = this.figure;
    if (!outline || !state || isMoved(outline) || outline.result?.scene === state.scene - 1) return undefined;
    return { side: state.side, scene: state.scene - 1 };
  }

  private update(): void {
    const { editableScene, figure } = this;
    const hasMoved = figure.outline !== undefined && isMoved(figure.outline);
    figure.toggleAttribute("data-editable", editableScene !== undefined);
    this.caption.hidden = !editableScene;
    this.drop.hidden = !editableScene?.scene;
    this.reset.hidden = !hasMoved;
    this.hint.textContent = editableScene ? "" : messages[hasMoved ? "movedHint" : "resultHint"];
  }

  private async editTitle(): Promise<void> {
    await this.actions.refresh();
    this.openField("h3", messages.editTitle, this.figure.outline?.title ?? "", (title) => ({ title }));
  }

  private async editCaption(): Promise<void> {
    await this.actions.refresh();
    const { editableScene: scene, figure } = this;
    if (!scene) return;
    // An animation or a question would replace the field.
    figure.go(scene.scene + 1);
    this.openField(".say", messages.editCaption, figure.state?.text ?? "", (text) => ({ caption: { ...scene, text } }));
  }

  private async dropScene(): Promise<void> {
    await this.actions.refresh();
    const scene = this.editableScene;
    if (scene && this.actions.edit({ hide: scene })) await this.actions.refresh();
  }

  /** Enter or leaving the field keeps its text, and Escape discards it. */
  private openField(selector: string, label: string, text: string, toEdit: (text: string) => FigureEdit): void {
    const place = this.figure.shadowRoot?.querySelector(selector);
    if (!place || place.querySelector("textarea")) return;
    const shown = [...place.childNodes];
    const field = element("textarea", { "aria-label": label, rows: "1", enterkeyhint: "done" }, text);
    field.addEventListener("input", () => this.actions.typed(toEdit(field.value)));
    field.addEventListener("blur", () => {
      const isChanged = field.value !== text && this.actions.edit(toEdit(field.value));
      this.actions.typed();
      // The figure is drawn again after a pause, so that the click that has left the field still reaches its button.
      place.replaceChildren(...isChanged ? [field.value] : shown);
    }, { once: true });
    field.addEventListener("keydown", (event) => {
      // A Korean input method also sends the Enter that ends a syllable.
      if (event.isComposing || !["Enter", "Escape"].includes(event.key) || event.shiftKey) return;
      event.preventDefault();
      if (event.key === "Escape") field.value = text;
      this.figure.shadowRoot?.querySelector<HTMLElement>(".go")?.focus({ preventScroll: true });
      void this.actions.refresh();
    });
    place.replaceChildren(field);
    field.focus();
    field.select();
  }
}
