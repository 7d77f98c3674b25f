// The dialog that asks where a figure or a note will be published.

import { button, type Content, element, styleSheet } from "../../elements/figure/dom.ts";
import css from "./dialog.css";
import { MESSAGES, type Messages } from "./messages.ts";
import type { Lang } from "./subject.ts";

const sheet = styleSheet(css);

interface Options<Destination> {
  lang: Lang;
  dark: boolean;
  /** What is published. */
  title: string;
  destinations: Destination[];
  chosen: Destination;
  onChange: (destination: Destination) => void;
}

export function openDestinationDialog<Destination extends { name: keyof Messages }>(
  { lang, dark, title, destinations, chosen, onChange }: Options<Destination>,
  ...body: Content[]
): HTMLDialogElement {
  const messages = MESSAGES[lang];
  const host = document.createElement("highwater-share");
  const dialog = element("dialog", { "aria-labelledby": "title", lang });
  const list = element("div", { class: "destinations", role: "radiogroup", "aria-labelledby": "title" }, ...destinations.map((destination) => {
    const radio = Object.assign(element("input", { type: "radio", name: "destination" }), { checked: destination === chosen });
    radio.addEventListener("change", () => onChange(destination));
    return element("label", {}, radio, messages[destination.name]);
  }));
  const close = button("✕", () => dialog.close(), { "aria-label": messages.close });
  dialog.classList.toggle("dark", dark);
  dialog.append(element("header", {}, element("h2", { id: "title" }, messages.destination), element("span", {}, title), close), list, element("div", { class: "body" }, ...body));
  dialog.addEventListener("close", () => host.remove());
  dialog.addEventListener("mousedown", ({ target }) => target === dialog && dialog.close());
  // Slide decks and books have shortcuts of their own.
  for (const type of ["keydown", "keypress", "keyup", "wheel"]) host.addEventListener(type, (event) => event.stopPropagation());

  const root = host.attachShadow({ mode: "open" });
  root.adoptedStyleSheets = [sheet];
  root.append(dialog);
  document.body.append(host);
  onChange(chosen);
  dialog.showModal();
  list.querySelector<HTMLElement>(":checked")?.focus();
  return dialog;
}
