// A figure's settings. As in the playground, a number has a slider, and any other setting a button for each value.

import type { ControlValue } from "wasm:player";

import { button, element } from "./dom.ts";

export interface Control {
  root: HTMLElement;
  update: (control: ControlValue) => void;
}

/** `onChange` gets a setting such as `min=2`, also while a thumb is dragged. */
export function createControl(control: ControlValue, onChange: (setting: string) => void): Control {
  const choose = (index: number) => onChange(`${control.name}=${control.positions[index]}`);
  return control.buttons ? segments(control.label, control.buttons, choose) : slider(control, choose);
}

function slider({ name, label, positions }: ControlValue, choose: (index: number) => void): Control {
  const input = element("input", { name, type: "range", min: "1", max: String(positions.length) });
  const shown = element("b", { "aria-hidden": "true" });
  input.addEventListener("input", () => choose(input.valueAsNumber - 1));
  return {
    root: element("label", {}, element("span", {}, label, " ", shown), input),
    update({ value }) {
      input.valueAsNumber = positions.indexOf(value) + 1;
      input.setAttribute("aria-valuetext", value);
      shown.textContent = value;
    },
  };
}

function segments(label: string, texts: string[], choose: (index: number) => void): Control {
  const buttons = texts.map((text, index) => button(text, () => choose(index)));
  return {
    root: element("div", { role: "group", "aria-label": label }, element("span", {}, label), element("span", { class: "segments" }, ...buttons)),
    update({ value, positions }) {
      buttons.forEach((choice, index) => choice.setAttribute("aria-pressed", String(positions[index] === value)));
    },
  };
}
