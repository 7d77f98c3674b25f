// A figure's sliders.

import type { ControlValue } from "wasm:player";

import { element } from "./dom.ts";

const SLIDER_MAX = 5;

export class Control {
  readonly root: HTMLElement;
  private readonly input: HTMLInputElement;
  private readonly value = element("b", { "aria-hidden": "true" });

  /** `onChange` gets a setting such as `min=2`, also while the thumb is dragged. */
  constructor({ name, label, value, positions }: ControlValue, onChange: (setting: string) => void) {
    const input = positions
      ? element("input", { name, type: "checkbox", role: "switch" })
      : element("input", { name, type: "range", min: "1", max: String(Math.max(SLIDER_MAX, Number(value))) });
    const current = () => positions?.[input.checked ? 1 : 0] ?? input.value;
    input.addEventListener("input", () => onChange(`${name}=${current()}`));
    this.input = input;
    this.root = element("label", {}, element("span", {}, label, " ", this.value), input);
  }

  update({ value, positions }: ControlValue): void {
    if (positions) this.input.checked = value === positions[1];
    else this.input.value = this.value.textContent = value;
  }
}
