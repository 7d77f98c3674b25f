// A figure's sliders.

import type { ControlValue } from "wasm:player";

import { element } from "./dom.ts";

const SLIDER_MAX = 5;

/** Kafka's names, which are the same in every language. */
const NAMES = { rf: "replication.factor", min: "min.insync.replicas", unclean: "unclean election" };

export class Control {
  readonly root: HTMLElement;
  private readonly input: HTMLInputElement;
  private readonly value = element("b", { "aria-hidden": "true" });

  /** `onChange` gets a setting such as `min=2`, also while the thumb is dragged. */
  constructor({ name, value }: ControlValue, onChange: (setting: string) => void) {
    const isSwitch = name === "unclean";
    const input = isSwitch
      ? element("input", { name, type: "checkbox", role: "switch" })
      : element("input", { name, type: "range", min: "1", max: String(Math.max(SLIDER_MAX, Number(value))) });
    const current = () => (isSwitch ? (input.checked ? "on" : "off") : input.value);
    input.addEventListener("input", () => onChange(`${name}=${current()}`));
    this.input = input;
    this.root = element("label", {}, element("span", {}, NAMES[name], " ", this.value), input);
  }

  update({ name, value }: ControlValue): void {
    if (name === "unclean") this.input.checked = value === "on";
    else this.input.value = this.value.textContent = value;
  }
}
