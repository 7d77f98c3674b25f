// Why?: the cause of the result, and a sequence diagram for each run.

import type { Cause, Player } from "wasm:player";

import { button, element } from "./dom.ts";
import type { View } from "./view.ts";

/** In a narrower diagram the labels would not fit, and in a wider one they would be far from their lines. */
const WIDTH_MIN_PX = 300;
const WIDTH_MAX_PX = 460;
/** The panel's padding and its scroll bar. */
const MARGINS_PX = 48;

/** The items of the panel, in a figure of a width. */
export function causePanel(cause: Cause, player: Player, view: View, figureWidth: number): HTMLElement[] {
  const room = figureWidth - MARGINS_PX;
  const isPaired = player.outline().before !== undefined && room >= 2 * WIDTH_MIN_PX;
  const width = Math.min(Math.floor(isPaired ? room / 2 : room), WIDTH_MAX_PX);
  const diagrams = player.causeDiagrams(width).map(({ heading, svg }) => {
    const picture = element("div");
    picture.innerHTML = svg;
    picture.firstElementChild?.setAttribute("role", "img");
    return element("div", {}, heading ? element("h4", {}, heading) : "", picture);
  });
  const close = button("✕", () => {
    view.closePanel();
    view.focus();
  }, { "aria-label": cause.close, title: cause.close });
  return [element("section", { class: "cause", tabindex: "-1" }, element("p", {}, cause.sentence), close, element("div", { class: "diagrams" }, ...diagrams))];
}
