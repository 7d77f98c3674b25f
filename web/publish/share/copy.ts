// A snippet with its Copy button.

import { button, element } from "../../elements/figure/dom.ts";
import type { Messages } from "./messages.ts";

export function copyField(text: string, messages: Messages): HTMLElement {
  const rows = text.length > 140 ? "4" : "2";
  const field = element("textarea", { readonly: "", rows, spellcheck: "false", "aria-label": messages.snippet }, text);
  const status = element("span", { role: "status" });
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      status.textContent = `✓ ${messages.copied}`;
    } catch {
      // Frames and pages without HTTPS have no clipboard API, but may still copy a selection.
      field.focus();
      field.select();
      status.textContent = document.execCommand("copy") ? `✓ ${messages.copied}` : messages.copyBlocked;
    }
  };
  return element("div", {}, field, element("div", { class: "actions" }, button(messages.copy, copy, { class: "primary" }), status));
}
