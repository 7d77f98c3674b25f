// The frame that shows a note. It has an origin of its own, and tells the page only what the author tries in a figure.

import { tag } from "../../../publish/export/markup.ts";
import { element } from "../../../elements/figure/dom.ts";
import type { Attributes } from "../../../npm/src/attributes.ts";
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

/** A figure of the preview that shows another side or other settings than its text. */
export interface Trial {
  index: number;
  /** The figure's `data-source`. */
  source: string;
  attributes: Pick<Attributes, "side" | "settings" | "before">;
  /** The side and the values of the controls, for a sentence. */
  label: string;
  scene: number;
  /** Whether the author has only pressed the switch, which chooses the side. */
  isChosen: boolean;
}

export class NotePreview {
  readonly root: HTMLIFrameElement;
  private content?: Content;
  private place?: Place;
  /** The ids of the images that the frame has. */
  private readonly sent = new Set<string>();

  constructor(onTrial: (trial?: Trial) => void) {
    const scripts = ["figure.js", "note-frame.js"].map((name) => tag("script", { src: new URL(name + new URL(import.meta.url).search, import.meta.url).href }));
    this.root = element("iframe", {
      title: messages.preview,
      // Links open in a new tab, and a figure's Share dialog saves pictures.
      sandbox: "allow-scripts allow-popups allow-popups-to-escape-sandbox allow-downloads",
      allow: "fullscreen *",
      srcdoc: `<!doctype html><body>${scripts.join("")}`,
    });
    this.root.addEventListener("load", () => {
      this.sent.clear();
      onTrial();
      if (this.content) this.show(this.content);
      if (this.place) this.reveal(this.place);
    });
    addEventListener("message", ({ source, data }: MessageEvent<Trial | null>) => source === this.root.contentWindow && onTrial(data ?? undefined));
  }

  /** Returns the figure that is being tried to the side and the settings of its text. */
  endTrial(): void {
    this.root.contentWindow?.postMessage("endTrial", "*");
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
