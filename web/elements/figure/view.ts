// The DOM around a figure's picture: title, switch, caption and buttons.

import type { ControlValue, OpenError, Outline, Question } from "wasm:player";

import { type Control, createControl } from "./controls.ts";
import { button, type Content, element } from "./dom.ts";

export type Labels = Record<FigureLabel | "exitFullScreen", string>;

interface Actions {
  next: () => unknown;
  back: () => void;
  choose: (side: number) => void;
  reconfigure: (name: string, value: string) => void;
  openMenu: () => void;
  exitFullScreen: () => void;
}

export class View {
  readonly children: HTMLElement[];
  private readonly caption = element("div", { class: "say", "aria-live": "polite" });
  private readonly dots = element("div", { class: "dots", role: "img" });
  private readonly panel = element("div", { class: "panel", hidden: "" });
  private readonly notice = element("p", { class: "notice", role: "status" });
  private readonly status = element("p", { class: "status", role: "status" });
  private readonly controls: Control[];
  private readonly sides: HTMLButtonElement[];
  private readonly back: HTMLButtonElement;
  private readonly next: HTMLButtonElement;
  private readonly more: HTMLButtonElement;

  constructor({ title, sides, controls }: Outline, picture: HTMLElement, private readonly labels: Labels, actions: Actions) {
    const toggleMenu = () => (this.panel.hidden ? actions.openMenu() : this.closePanel());
    this.sides = sides.map((name, side) => button(name, () => actions.choose(side)));
    this.back = button("❮", actions.back, { "aria-label": labels.FigureBack });
    this.next = button("", actions.next, { class: "go" });
    this.more = button("⋯", toggleMenu, { class: "more", "aria-label": labels.FigureMore });
    const group = element("span", { class: "sides", role: "group", "aria-label": labels.FigureSides }, ...this.sides);
    this.controls = controls.map((control) => createControl(control, actions.reconfigure));
    const sliders = element("div", { class: "controls" }, ...this.controls.map(({ root }) => root));
    this.children = [
      element("header", {}, element("h3", { title }, title), group, this.more, button("✕", actions.exitFullScreen, { class: "exit", "aria-label": labels.exitFullScreen })),
      picture,
      element("div", {}, this.status, this.notice),
      this.caption,
      element("footer", controls.length > 0 ? { class: "with-controls" } : {}, this.back, this.dots, sliders, this.next),
      this.panel,
    ];
  }

  /** Updates the notice and the buttons for a scene of the selected side. `change` says what the last slider move did. */
  update({ scenes, side }: Outline, current: number, change?: string): void {
    const { labels } = this;
    const { label, lost, warning, lead, rest } = scenes[current];
    this.notice.textContent = [change === lead + rest ? "" : change, warning].filter(Boolean).join(" ");
    this.notice.classList.toggle("warning", warning !== undefined);
    this.dots.setAttribute("aria-label", lost ? `${label}, ${labels.FigureLost}` : label);
    this.dots.replaceChildren(...scenes.map((scene, index) => {
      const dot = element("i");
      // A later loss would give away the answer to a question.
      dot.classList.toggle("loss", scene.lost && index <= current);
      dot.classList.toggle("was", index < current);
      dot.classList.toggle("now", index === current);
      return dot;
    }));
    this.back.disabled = current === 0;
    this.next.textContent = current + 1 < scenes.length ? `${labels.FigureNext} ❯` : `↺ ${labels.FigureAgain}`;
    this.sides.forEach((choice, index) => choice.setAttribute("aria-pressed", String(index === side)));
    this.closePanel();
  }

  updateControls(values: ControlValue[]): void {
    this.controls.forEach((control, index) => control.update(values[index]));
  }

  /** What the figure waits for, or what it could not load. */
  setStatus(...content: Content[]): void {
    this.status.replaceChildren(...content);
  }

  setCaption(...content: Content[]): void {
    const { caption } = this;
    const paragraph = element("p", {}, ...content);
    // A screen reader would read an equal caption again.
    const isSame = caption.childElementCount === 1 && paragraph.isEqualNode(caption.firstChild) && !paragraph.querySelector("button");
    if (!isSame) caption.replaceChildren(paragraph);
    this.fitCaption();
  }

  /** A long caption gets a smaller font instead of being clipped. */
  fitCaption(): void {
    const { caption } = this;
    const overflows = () => caption.clientHeight < caption.scrollHeight;
    caption.classList.remove("long", "longest");
    caption.classList.toggle("long", overflows());
    if (overflows()) caption.querySelector(".start")?.remove();
    caption.classList.toggle("longest", overflows());
  }

  ask({ premise, text, choices }: Question, onAnswer: (choice: number) => unknown): void {
    if (premise) {
      this.notice.textContent = premise;
      this.notice.classList.remove("warning");
    }
    this.setCaption(element("b", {}, text));
    this.caption.append(element("div", { class: "choices" }, ...choices.map((choice, index) => button(choice, () => onAnswer(index)))));
  }

  focus(): void {
    this.next.focus({ preventScroll: true });
  }

  openPanel(items: HTMLElement[]): void {
    this.panel.replaceChildren(...items);
    this.panel.hidden = false;
    this.more.setAttribute("aria-expanded", "true");
    items[0].focus();
  }

  closePanel(): void {
    this.panel.hidden = true;
    this.more.setAttribute("aria-expanded", "false");
  }
}

/** Shown in place of a figure that can't be played: each mistake with its source line. */
export function errorView({ title, mistakes }: OpenError, source: string): HTMLElement {
  const lines = source.split("\n");
  const view = element("div", { class: "mistakes", role: "alert", tabindex: "0" }, element("b", {}, title));
  for (const { place, message } of mistakes) {
    view.append(element("p", {}, element("b", {}, place), ` ${message}`));
    const line = lines[Number(/\d+/.exec(place)) - 1];
    if (line) view.append(element("code", {}, line));
  }
  return view;
}
