// A figure's settings. As in the playground, a number has a slider, and any other setting a button for each value.

import type { ControlValue } from "wasm:player";

import { button, element } from "./dom.ts";

/** Every control, by its name in a `controls` statement, as an author chooses it. */
export const CONTROL_NAMES: Record<string, string> = { rf: "replication.factor", min: "min.insync.replicas", unclean: "unclean election", acks: "acks" };

export interface Control {
  root: HTMLElement;
  update: (control: ControlValue) => void;
}

/** `onChange` gets the name and the new value, also while a thumb is dragged. */
export function createControl(control: ControlValue, onChange: (name: string, value: string) => void): Control {
  const choose = (index: number) => onChange(control.name, control.positions[index]);
  return control.buttons ? segments(control.label, control.buttons, choose) : slider(control, choose);
}

function slider({ name, label, positions }: ControlValue, choose: (index: number) => void): Control {
  const input = element("input", { name, type: "range", min: "1", max: String(positions.length) });
  const shown = element("b", { "aria-hidden": "true" });
  input.addEventListener("input", () => choose(input.valueAsNumber - 1));
  return {
    root: element("label", {}, element("span", {}, label, " ", shown), input),
    update({ values }) {
      input.valueAsNumber = positions.indexOf(values[0]) + 1;
      shown.textContent = values.join("/");
      input.setAttribute("aria-valuetext", shown.textContent);
    },
  };
}

function segments(label: string, texts: string[], choose: (index: number) => void): Control {
  const buttons = texts.map((text, index) => button(text, () => choose(index)));
  const mixed = element("strong");
  return {
    root: element("div", { role: "group", "aria-label": label }, element("span", {}, label, mixed), element("span", { class: "segments" }, ...buttons)),
    update({ values, positions }) {
      const pressed = values.length > 1 ? "mixed" : "true";
      buttons.forEach((choice, index) => choice.setAttribute("aria-pressed", values.includes(positions[index]) ? pressed : "false"));
      mixed.textContent = values.length > 1 ? ` ${values.map((value) => texts[positions.indexOf(value)]).join("/")}` : "";
    },
  };
}
