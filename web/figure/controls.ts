// A figure's sliders.

import type { ControlValue } from "wasm:player";

import { element } from "./dom.ts";

export class Control {
  readonly root: HTMLElement;
  private readonly input: HTMLInputElement;
  private readonly value = element("b", { "aria-hidden": "true" });

  /** `onChange` gets a setting such as `min=2`, also while the thumb is dragged. */
  constructor({ name, label, positions }: ControlValue, onChange: (setting: string) => void) {
    const isSwitch = positions.length === 2;
    const input = isSwitch
      ? element("input", { name, type: "checkbox", role: "switch" })
      : element("input", { name, type: "range", min: "1", max: String(positions.length) });
    const current = () => positions[isSwitch ? Number(input.checked) : input.valueAsNumber - 1];
    input.addEventListener("input", () => onChange(`${name}=${current()}`));
    this.input = input;
    this.root = element("label", {}, element("span", {}, label, " ", this.value), input);
  }

  update({ value, positions }: ControlValue): void {
    if (this.input.type === "checkbox") {
      this.input.checked = value === positions[1];
    } else {
      this.input.valueAsNumber = positions.indexOf(value) + 1;
      this.input.setAttribute("aria-valuetext", value);
      this.value.textContent = value;
    }
  }
}
