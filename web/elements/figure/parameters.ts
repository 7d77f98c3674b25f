// Configures a page's only figure by the page's URL.
//
//   two-crashes.html#side=2&scene=4      figure.html#lang=en&text=scenario%20mine…

import { isIncomplete } from "../../publish/share/length.ts";
import { element } from "./dom.ts";
import type { HighwaterFigure } from "./figure.d.ts";
import { MESSAGES } from "./messages.ts";

const ATTRIBUTES = ["scenario", "settings", "before", "controls", "side", "scene", "moment", "lang", "theme"];

export const parameters = new Map([...new URLSearchParams(location.search), ...new URLSearchParams(location.hash.slice(1))]);

export function applyParameters(figure: HighwaterFigure): void {
  for (const [name, value] of parameters) {
    if (ATTRIBUTES.includes(name)) figure.setAttribute(name, value);
  }
  const [text, compressed] = [parameters.get("text"), parameters.get("z")];
  if (text) void figure.play(text);
  if (compressed !== undefined) figure.dataset.compressed = compressed;
  // If the link ends within the compressed text, the figure says so itself.
  if (isIncomplete(new URLSearchParams(location.hash.slice(1))) && [...parameters.keys()].at(-1) !== "z") {
    const { linkIncomplete } = MESSAGES[document.documentElement.lang === "ko" ? "ko" : "en"];
    figure.before(element("p", { class: "incomplete", role: "alert" }, linkIncomplete));
  }
}
