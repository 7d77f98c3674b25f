// A preview of the picture, with a button for each file type.

import { svgUrl } from "../export/html.ts";
import { gif, type GifOptions, png, svg, TooManySteps } from "../export/pictures.ts";
import { button, element } from "../../elements/figure/dom.ts";
import type { FileType } from "./destinations.ts";
import type { Messages } from "./messages.ts";
import type { OpenFigure } from "./player.ts";
import { download, fileStem, format, nameAndSize } from "./text.ts";

interface Options extends OpenFigure {
  stem: string;
  dark: boolean;
  messages: Messages;
  /** Aborted when the buttons go away. */
  signal: AbortSignal;
}

/** A picture's name says which side of a switch it has. */
export function pictureStem(text: string, { player }: OpenFigure): string {
  const side = player.outline().before !== undefined ? "both" : player.sideName()?.toLowerCase().replace(/[^a-z0-9.]+/g, "-");
  return [fileStem(text), side].filter(Boolean).join("-");
}

export const fileName = (stem: string, type: FileType): string => `${stem}.${type === "animatedSvg" ? "svg" : type}`;

function render(type: FileType, { player, scene }: OpenFigure, options: GifOptions): Blob | Promise<Blob> {
  if (type === "gif") return gif(player, options);
  if (type === "png") return png(player, scene, options);
  return svg(player, type === "svg" ? scene : "animated", options.theme, options.narrow);
}

export function fileButtons(types: FileType[], options: Options): HTMLElement {
  const { player, scene, stem, messages, signal } = options;
  const preview = element("img", { alt: messages.preview, width: "768", height: "430" });
  const status = element("span", { role: "status" });
  const dark = Object.assign(element("input", { type: "checkbox" }), { checked: options.dark });
  const narrow = element("input", { type: "checkbox" });
  const theme = () => (dark.checked ? "dark" : "light");
  const draw = () => (preview.src = svgUrl(player.still(scene, theme(), narrow.checked)));
  for (const box of [dark, narrow]) box.addEventListener("change", draw);
  draw();

  let job: AbortController | undefined;
  signal.addEventListener("abort", () => job?.abort());
  async function save(type: FileType): Promise<void> {
    job?.abort();
    const current = (job = new AbortController());
    const progress = element("progress", { "aria-label": messages.rendering });
    status.replaceChildren(progress, button(messages.cancel, () => current.abort()));
    status.scrollIntoView({ block: "nearest" });
    current.signal.addEventListener("abort", () => status.replaceChildren());
    try {
      const onProgress = (done: number, total: number) => (progress.value = done / total);
      const file = await render(type, options, { theme: theme(), narrow: narrow.checked, signal: current.signal, onProgress });
      download(file, fileName(stem, type));
      status.textContent = nameAndSize(fileName(stem, type), file);
    } catch (error) {
      if (current.signal.aborted) return;
      status.textContent = error instanceof TooManySteps
        ? format(messages.tooManySteps, { steps: error.steps, limit: error.limit })
        : format(messages.failed, { reason: String(error) });
    }
  }

  const buttons = types.map((type, index) => button(`↓ ${messages[type]}`, () => save(type), index === 0 ? { class: "primary" } : {}));
  const choices = [element("label", {}, dark, messages.dark), element("label", {}, narrow, messages.narrow)];
  return element("div", { class: "files" }, preview, element("div", {}, ...buttons, ...choices, status));
}
