// The button that saves the subject as one HTML file.

import { figureWithPoster, singleFile } from "../export/html.ts";
import { loadRuntime } from "../export/runtime.ts";
import { button, element } from "../../elements/figure/dom.ts";
import { MESSAGES } from "./messages.ts";
import type { OpenFigure } from "./player.ts";
import { type Choices, figureState } from "./snippets.ts";
import type { Page } from "./subject.ts";
import { download, fileStem, format, nameAndSize } from "./text.ts";

interface Options extends Choices, OpenFigure {
  text: string;
  page: Page;
  /** The address that readers can reach, if there is one. */
  site?: string;
}

export const htmlName = (text: string): string => `${fileStem(text)}.html`;

async function render(options: Options): Promise<Blob> {
  const { subject: { lang, title }, player, scene, atMoment, text, page, site } = options;
  const { opening, scenes } = player.outline();
  const [drawn, captions] = [atMoment ? scene : opening, scenes.map(({ lead, rest }) => lead + rest)];
  const body = figureWithPoster(text, figureState(options, options), { svg: player.still(drawn, "auto"), captions, scene: drawn + 1 });
  return new Blob([singleFile({ lang, title, body, site, runtime: await loadRuntime(page.base) })], { type: "text/html" });
}

export function saveButton(options: Options): HTMLElement {
  const messages = MESSAGES[options.subject.lang];
  const status = element("span", { role: "status" });
  const save = async () => {
    status.replaceChildren(element("progress", { "aria-label": messages.rendering }));
    try {
      const file = await render(options);
      download(file, htmlName(options.text));
      status.textContent = nameAndSize(htmlName(options.text), file);
    } catch (error) {
      status.textContent = format(messages.failed, { reason: String(error) });
    }
  };
  return element("div", { class: "save" }, button(`↓ ${messages.html}`, save, { class: "primary" }), status);
}
