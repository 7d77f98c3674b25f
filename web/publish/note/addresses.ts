// Includes a note's images, and finds the links that lead nowhere in a page that is one file.

import { type FigureLink, figureLink, figureOf } from "../../elements/figure/link.ts";
import type { Reporter } from "./problems.ts";

export const MAX_IMAGE_MEGABYTES = 50;

export function decoded(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return address;
  }
}

/** The file that an image's address names. */
export const localPath = (src: string): string => decoded(src.replace(/[?#].*/, "")).replaceAll("\\", "/");

/** A link that drives an `hw` block. */
export interface NoteLink extends FigureLink {
  anchor: string;
  line: number;
  /** The index of the block. */
  figure: number;
}

export class Addresses {
  /** The ids that links can point to. */
  readonly anchors = new Set(["", "top"]);
  private readonly internalLinks: { anchor: string; line: number; place: number }[] = [];
  /** A place counts the links, headings and figures before it. */
  private places = 0;
  private readonly headings: number[] = [];
  private readonly figures: { place: number; block?: number }[] = [];

  constructor(private readonly include: (path: string, line: number, isWikiLink: boolean) => string | undefined, private readonly warn: Reporter) {}

  /** The address that replaces `src`. A missing image has none. */
  image(src: string, line: number, isWikiLink = false): string | undefined {
    if (/^data:/i.test(src)) return this.include(src, line, false);
    if (!/^(https?:)?\/\//i.test(src)) return this.include(localPath(src), line, isWikiLink);
    this.warn(line, "remoteImage", src);
    return src.replace(/^\/\//, "https://");
  }

  /** The address that replaces `href`. A link that could run code has none. */
  link(href: string, line: number): string | undefined {
    // Browsers skip control characters in a scheme.
    if (/^(javascript|vbscript|data):/i.test(href.replace(/[\s\p{Cc}]/gu, ""))) return void this.warn(line, "ignored", href);
    if (href.startsWith("#")) this.internalLinks.push({ anchor: decoded(href.slice(1)), line, place: this.places++ });
    else if (!/^((?!file:)[a-z][a-z\d+.-]+:|\/\/)/i.test(href)) this.warn(line, "localLink", decoded(href));
    return href.replace(/^\/\//, "https://");
  }

  passHeading(): void {
    this.headings.push(this.places++);
  }

  /** A figure that is written in HTML is no block. */
  passFigure(block?: number): void {
    this.figures.push({ place: this.places++, block });
  }

  /** Warns about the links that have neither an anchor nor a figure, and returns those of the blocks. Its lines count from 0. */
  checkInternalLinks(): NoteLink[] {
    const places = this.figures.map(({ place }) => place);
    return this.internalLinks.filter(({ anchor }) => !this.anchors.has(anchor)).flatMap(({ anchor, line, place }) => {
      const link = figureLink(anchor);
      const figure = link && this.figures.at(figureOf(place, link.isAbove, places, this.headings, (first, second) => first < second));
      if (!figure) this.warn(line, link ? "missingFigure" : "missingAnchor", `#${anchor}`);
      return link && figure?.block !== undefined ? { ...link, anchor, line, figure: figure.block } : [];
    });
  }
}
