// Includes a note's images, and finds the links that lead nowhere in a page that is one file.

import { figureLink } from "../../elements/figure/link.ts";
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

export class Addresses {
  /** The ids that links can point to. */
  readonly anchors = new Set(["", "top"]);
  private readonly internalLinks: { anchor: string; line: number }[] = [];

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
    if (href.startsWith("#")) this.internalLinks.push({ anchor: decoded(href.slice(1)), line });
    else if (!/^((?!file:)[a-z][a-z\d+.-]+:|\/\/)/i.test(href)) this.warn(line, "localLink", decoded(href));
    return href.replace(/^\/\//, "https://");
  }

  checkInternalLinks(): void {
    for (const { anchor, line } of this.internalLinks) if (!this.anchors.has(anchor) && !figureLink(anchor)) this.warn(line, "missingAnchor", `#${anchor}`);
  }
}
