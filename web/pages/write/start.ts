// What the page shows to an author who has no draft yet.

import { button, element } from "../../elements/figure/dom.ts";
import { messages } from "./messages.ts";

function choice(title: string, description: string, onClick: () => void, id: string): HTMLElement {
  const created = button("", onClick, { "data-testid": id });
  created.append(element("b", {}, title), " ", element("span", {}, description));
  return created;
}

export function startChoices(pastePost: () => void, makeFigure: () => void): HTMLElement {
  const post = choice(messages.startPost, messages.startPostHint, pastePost, "start-post");
  const figure = choice(messages.startFigure, messages.startFigureHint, makeFigure, "start-figure");
  return element("section", { class: "start" }, element("h2", {}, messages.start), post, figure);
}
