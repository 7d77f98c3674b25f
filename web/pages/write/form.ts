// The form beside a preview: a figure's names, its scenes and its controls. Every change goes into the text.

import { editFigure, type FigureEdit, figureForm, type Form, type Names, type Outline, Player, rename } from "wasm:editor";

import { CONTROL_NAMES } from "../../elements/figure/controls.ts";
import { type Content, element } from "../../elements/figure/dom.ts";
import { type FigureAttributes, usePlayer } from "../../elements/figure/open.ts";
import { resolveReference } from "../../publish/note/library.ts";
import { format } from "../../publish/share/text.ts";
import { lang, messages } from "./messages.ts";

/** What an edit means for the text around the figure. */
export interface FormChange {
  /** Counted from 1. */
  addedScene?: number;
  /** Each list has the same order in both. */
  renamed?: { from: Names; to: Names };
  /** Whether the statements now say on which side the figure opens. */
  hasSide?: boolean;
}

/** The scenario that the form edits. */
export interface FormTarget {
  text: string;
  /** The text of the library figure that it names. */
  libraryText?: string;
  /** The side that the author sees, from 0. By default it is the one on which the figure opens. */
  side?: number;
  /** The options of its block. */
  attributes?: FigureAttributes;
  /** Replaces the text, and shows the form again. Returns a warning that the change has brought. */
  apply: (text: string, change: FormChange) => Content | undefined;
}

const field = (label: string, ...controls: HTMLElement[]) => element("label", {}, element("span", {}, label), ...controls);

/** A name is one word of the scenario language. */
const nameIn = ({ value }: HTMLInputElement) => value.trim().replace(/\s+/g, "_");

const numberIn = (input: HTMLInputElement) => (input.value && input.checkValidity() ? input.valueAsNumber : undefined);

const shortened = (text: string) => (text.length > 70 ? `${text.slice(0, 69)}…` : text);

export const sceneOptions = (scenes: string[]): HTMLElement[] => scenes.map((text, index) => element("option", { value: String(index + 1) }, `${index + 1}. ${shortened(text)}`));

const withPlayer = <Result>(text: string, use: (player: Player) => Result, attributes: FigureAttributes = {}) => usePlayer(Player, text, attributes, lang, use);

function outlineOf({ text, libraryText, attributes = {} }: FormTarget): Outline {
  const figure = resolveReference(text, attributes, libraryText);
  return withPlayer(figure.text, (player) => player.outline(), figure.attributes);
}

export class FigureForm {
  private readonly title = element("input", { name: "title" });
  private readonly brokers = element("div", { role: "group", "aria-label": messages.brokerNames });
  private readonly records = element("div", { role: "group", "aria-label": messages.recordNames });
  private readonly topic = element("input", { name: "topic", size: "10" });
  private readonly offset = element("input", { name: "offset", type: "number", min: "0", max: "1000" });
  private readonly offsetField = field(messages.firstOffset, this.offset);
  private readonly epoch = element("input", { name: "epoch", type: "number", min: "0", max: "1000" });
  private readonly epochField = field(messages.leaderEpoch, this.epoch);
  /** Says how Kafka counts, which a note often does otherwise. */
  readonly countingHint = element("p", { class: "hint" });
  private readonly names = element("details", { class: "names", open: "" }, element("summary", {}, messages.names));
  private readonly side = element("select", { name: "side" });
  private readonly sideField = field(messages.openingSide, this.side);
  private readonly opening = element("select", { name: "opening" });
  private readonly events = element("select", { name: "event" });
  private readonly scenes = element("details", { class: "scenes" }, element("summary", {}, messages.scenes));
  private readonly boxes = Object.keys(CONTROL_NAMES).map((value) => element("input", { type: "checkbox", value }));
  private readonly controls = element("fieldset", { class: "reader-controls" }, element("legend", {}, messages.readerControls));
  private readonly status = element("p", { role: "status" });
  readonly root = element("div", { class: "figure-form" }, this.names, this.controls, this.scenes);
  private shown?: { target: FormTarget; form: Form };

  /** `flush` calls `show` if the text has been typed in since. */
  constructor(flush: () => void) {
    for (const type of ["pointerdown", "focusin"]) this.root.addEventListener(type, flush);
    this.names.append(element("div", { class: "fields" }, field(messages.editTitle, this.title), this.brokers, this.records, field(messages.topicName, this.topic), this.offsetField, this.epochField), this.countingHint);
    this.scenes.append(element("div", { class: "fields" }, this.sideField, field(messages.openingScene, this.opening), field(messages.addScene, this.events)));
    this.controls.append(...this.boxes.map((box) => element("label", {}, box, CONTROL_NAMES[box.value])));
    this.names.addEventListener("change", ({ target }) => {
      if (target === this.title) this.edit(this.names, () => ({ title: this.title.value }));
      else this.rename(target as HTMLInputElement);
    });
    this.scenes.addEventListener("toggle", () => this.show(this.shown?.target));
    this.controls.addEventListener("change", () => this.edit(this.controls, () => ({ controls: this.boxes.filter(({ checked }) => checked).map(({ value }) => value).join() })));
    this.side.addEventListener("change", () => this.chooseSide(this.side.selectedIndex));
    this.opening.addEventListener("change", () => this.edit(this.scenes, ({ side }) => ({ open: { side, scene: this.opening.selectedIndex } })));
    this.events.addEventListener("change", () => {
      const event = this.shown?.form.events[this.events.selectedIndex - 1];
      if (!event) return;
      const { time, isRequest, scene } = event;
      this.edit(this.scenes, ({ side }) => (isRequest ? { request: { side, time } } : { add: { side, time } }), scene + 1);
    });
  }

  /** Without a target, or for a text with errors, the form is hidden. */
  show(target?: FormTarget): Form | undefined {
    const { side, settings, before, scene } = target?.attributes ?? {};
    // Options can give the figure other scenes than its statements have, and the statements can't edit those.
    const outline = target && (side ?? settings ?? before ?? scene) !== undefined ? outlineOf(target) : undefined;
    const form = target && figureForm(target.text, target.libraryText, target.side ?? outline?.side, this.scenes.open, lang);
    if (form && outline) form.scenes = outline.scenes.map(({ lead, rest }) => lead + rest);
    this.scenes.hidden = (settings ?? before ?? scene) !== undefined;
    const isNewText = target?.text !== this.shown?.target.text;
    if (isNewText) this.status.remove();
    this.shown = target && form && { target, form };
    this.root.hidden = !form;
    if (!target || !form) return undefined;
    // The same text is shown again when its preview loads, and the author may be typing a name by then.
    if (isNewText) this.showNames(form);
    for (const box of this.boxes) box.checked = form.controls.includes(box.value);
    if (this.scenes.open) this.showSides(target);
    this.opening.replaceChildren(...sceneOptions(form.scenes.slice(0, form.hasResult ? -1 : undefined)));
    this.opening.selectedIndex = form.opening;
    const groups = [...new Set(form.events.map(({ scene }) => scene))].map((scene) => {
      const options = form.events.filter((event) => event.scene === scene).map(({ label }) => element("option", {}, shortened(label)));
      return element("optgroup", { label: format(messages.afterScene, { scene }) }, ...options);
    });
    this.events.replaceChildren(element("option", {}, messages.chooseEvent), ...groups);
    return form;
  }

  private showSides(target: FormTarget): void {
    const { sides, side } = outlineOf(target);
    this.side.replaceChildren(...sides.map((name) => element("option", {}, name)));
    this.side.selectedIndex = side;
    this.sideField.hidden = sides.length === 0;
  }

  /** Writes the side on which the figure opens into its statements. */
  chooseSide(side: number): void {
    if (!this.shown) return;
    const { text, libraryText, apply } = this.shown.target;
    const edited = withPlayer(libraryText ?? text, (player) => player.onShownSide(text), { side: String(side + 1) });
    this.report(this.scenes, apply(edited, { hasSide: true }));
  }

  private showNames({ title, hasExtraEpochs, names: { brokers, records, topic, firstOffset, epoch } }: Form): void {
    this.title.value = title;
    for (const [group, names] of [[this.brokers, brokers], [this.records, records]] as const) {
      // The fields stay, so that Tab leads on from one whose change has just been applied.
      if (group.childElementCount !== names.length + 1) {
        group.replaceChildren(element("span", {}, group.ariaLabel ?? ""), ...names.map((_, index) => element("input", { "aria-label": `${group.ariaLabel} ${index + 1}`, size: "4" })));
      }
      group.hidden = names.length === 0;
      group.querySelectorAll("input").forEach((input, index) => (input.value = names[index]));
    }
    this.topic.value = topic;
    this.offset.value = String(firstOffset ?? "");
    this.offsetField.hidden = firstOffset === undefined;
    this.epoch.value = String(epoch ?? "");
    this.epochField.hidden = epoch === undefined;
    const offsets = firstOffset ? format(messages.offsetHint, { last: firstOffset - 1, next: firstOffset, later: firstOffset + 1 }) : "";
    this.countingHint.textContent = `${offsets} ${hasExtraEpochs ? messages.epochHint : ""}`.trim();
  }

  private rename(changed: HTMLInputElement): void {
    if (!this.shown || !changed.reportValidity()) return;
    const { target, form: { names: from } } = this.shown;
    const [brokers, records] = [this.brokers, this.records].map((group) => [...group.querySelectorAll("input")].map(nameIn));
    const to = { brokers, records, topic: nameIn(this.topic), firstOffset: numberIn(this.offset), epoch: numberIn(this.epoch) };
    const result = rename(target.text, target.libraryText, to, lang);
    if ("Err" in result) return this.report(this.names, result.Err);
    const warning = target.apply(result.Ok, { renamed: { from, to } });
    const name = this.shown?.form.names.records.find((record) => !records.includes(record));
    this.report(this.names, warning ?? (changed.type === "number" ? `${name ? format(messages.earlierRecords, { name }) : ""} ${messages.checkNumbers}`.trim() : undefined));
  }

  private edit(section: HTMLElement, edit: (form: Form) => FigureEdit, addedScene?: number): void {
    if (!this.shown) return;
    const { target, form } = this.shown;
    const edited = editFigure(target.text, target.libraryText, edit(form), lang);
    this.report(section, edited === undefined ? messages.fixBeforeEditing : target.apply(edited, { addedScene }));
  }

  /** On a phone, the list of warnings is far from the form. */
  private report(section: HTMLElement, message?: Content): void {
    this.status.replaceChildren(message ?? "");
    section.append(this.status);
  }
}
