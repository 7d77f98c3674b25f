// The frame that shows a note. It has an origin of its own, and tells the page only which sides and settings its figures show.

import { tag } from "../../../publish/export/markup.ts";
import { element } from "../../../elements/figure/dom.ts";
import type { Attributes } from "../../../npm/src/attributes.ts";
import type { FigureSource } from "../../../publish/note/library.ts";
import { messages } from "./messages.ts";

export interface Content {
  lang: string;
  /** The `src` of an included image is its id. */
  html: string;
  /** Data URLs by id. */
  images: Map<string, string>;
}

/** Where the editor's cursor is. */
export interface Place {
  /** The index of a top-level part of the note, or -1 before the first. */
  part: number;
  /** The figure whose block has the cursor, with the scene for each side of its switch. */
  figure?: { index: number; scenes?: number[] };
}

/** What the author has chosen within a figure of the preview. */
export interface Chosen {
  /** The figure's `data-source`. */
  source: string;
  attributes: Pick<Attributes, "side" | "settings" | "before">;
}

export class NotePreview {
  readonly root: HTMLIFrameElement;
  /** By the index of the figure. */
  private chosen: (Chosen | undefined)[] = [];
  private content?: Content;
  private place?: Place;
  /** The ids of the images that the frame has. */
  private readonly sent = new Set<string>();

  constructor(onChoice: () => void) {
    const scripts = ["figure.js", "note-frame.js"].map((name) => tag("script", { src: new URL(name + new URL(import.meta.url).search, import.meta.url).href }));
    this.root = element("iframe", {
      class: "note-preview",
      title: messages.preview,
      // Links open in a new tab, and a figure's Share dialog saves pictures.
      sandbox: "allow-scripts allow-popups allow-popups-to-escape-sandbox allow-downloads",
      allow: "fullscreen *",
      srcdoc: `<!doctype html><body>${scripts.join("")}`,
    });
    this.root.addEventListener("load", () => {
      this.sent.clear();
      this.chosen = [];
      if (this.content) this.show(this.content);
      if (this.place) this.reveal(this.place);
    });
    addEventListener("message", ({ source, data }: MessageEvent<(Chosen | undefined)[]>) => {
      if (source !== this.root.contentWindow || JSON.stringify(data) === JSON.stringify(this.chosen)) return;
      this.chosen = data;
      onChoice();
    });
  }

  /** A figure on the side and with the settings that the preview shows. */
  asShown(figure: FigureSource, index: number): FigureSource {
    const chosen = this.chosen.at(index);
    if (chosen?.source !== encodeURIComponent(figure.text)) return figure;
    const { side, settings, before } = chosen.attributes;
    return { ...figure, attributes: { ...figure.attributes, side, settings, before } };
  }

  show(content: Content): void {
    this.content = content;
    const images = new Map([...content.images].filter(([id]) => !this.sent.has(id)));
    for (const id of images.keys()) this.sent.add(id);
    this.root.contentWindow?.postMessage({ ...content, images }, "*");
  }

  reveal(place: Place): void {
    this.place = place;
    this.root.contentWindow?.postMessage(place, "*");
  }
}
