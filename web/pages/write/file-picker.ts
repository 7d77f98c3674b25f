import { element } from "../../elements/figure/dom.ts";

/** A hidden file input, which a button clicks. */
export function filePicker(onPick: (files: File[]) => unknown, attributes: Record<string, string> = {}): HTMLInputElement {
  const picker = element("input", { type: "file", multiple: "", hidden: "", ...attributes });
  picker.addEventListener("change", () => {
    onPick([...picker.files ?? []]);
    picker.value = "";
  });
  return picker;
}
