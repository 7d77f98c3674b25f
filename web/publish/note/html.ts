// Filters the HTML that an author wrote. Every tag is written again from its parts, or becomes text.

import xss from "xss";

import { type Attributes, startTag } from "../export/markup.ts";
import type { Addresses } from "./addresses.ts";
import { parser } from "./markdown.ts";
import { lineCounter, type Reporter } from "./problems.ts";
import { ALLOWED_TAGS, TAGS_WITHOUT_END } from "./tags.ts";

// Node finds no named exports in this CommonJS module.
const { parseAttr, parseTag } = xss as unknown as typeof import("xss");

const COMMENT = /<!--[^]*?(?:-->|$)/g;

const HIDING_STYLE = /display\s*:\s*none|visibility\s*:\s*hidden/i;

const UNSAFE_ATTRIBUTE = /^(?:on|form|srcset$|ping$|autofocus$|background$)|[^a-z\d:_-]/;

const MARKDOWN = /^[ \t]*(?:```|~~~|#{1,6} |[-*>|] |\d\. )|\]\(|\[\[|\*\*\S|`\S|\$\$/m;

/** A line break between two lines of text, which velog and Obsidian would keep. */
const LINE_BREAK = /[^>\s][ \t]*\n[ \t]*[^<\s]/;
const NOT_PROSE = /<(pre|script|style)\b[^]*?(?:<\/\1>|$)|<[^<>]*>/gi;

const escapeTags = (text: string) => text.replaceAll("<", "&lt;").replaceAll(">", "&gt;");

const decodeEntities = (text: string) => text.replace(/&#?\w+;/g, (entity) => parser.utils.unescapeAll(entity));

export class HtmlFilter {
  private readonly closedTags: Set<string>;

  constructor(source: string, private readonly addresses: Addresses, private readonly warn: Reporter, private readonly fail: Reporter) {
    this.closedTags = new Set([...source.matchAll(/<\/([\w-]+)\s*>/g)].map(([, name]) => name));
  }

  filter(source: string, firstLine: number): string {
    const html = source.replace(COMMENT, (comment) => comment.replace(/.+/g, ""));
    const markdown = /<(?:pre|code|script|style)\b/i.test(html) ? null : MARKDOWN.exec(html);
    const lineBreak = markdown ? null : LINE_BREAK.exec(html.replace(NOT_PROSE, (part) => part.replace(/.+/g, "<>")));
    if (lineBreak) this.warn(lineCounter(lineBreak.input, firstLine)(lineBreak.index), "joinedHtmlLines");
    if (markdown) this.warn(lineCounter(html, firstLine)(markdown.index), "markdownInHtml");
    const lineAt = lineCounter(html, firstLine);
    return parseTag(html, (offset, _position, _name, tag) => this.filterTag(tag, lineAt(offset)) ?? escapeTags(tag), escapeTags);
  }

  /** Returns undefined for a tag that stays text. */
  private filterTag(tag: string, line: number): string | undefined {
    const parts = /^<(\/?)([a-z][\w-]*)(\s[^]*?)?(\/?)>$/i.exec(tag);
    if (!parts) return undefined;
    const [, isEnd, spelling, attributes = "", isEmpty] = parts;
    const name = spelling.toLowerCase();
    if (isEnd) return ALLOWED_TAGS.has(name) ? `</${name}>` : undefined;
    // In `List<String>` and `--since <time>`, the tag is never closed.
    if (!isEmpty && !attributes.includes("=") && !TAGS_WITHOUT_END.has(name) && !this.closedTags.has(spelling)) {
      return void (ALLOWED_TAGS.has(spelling) && this.warn(line, "unclosedTag", tag));
    }
    if (!ALLOWED_TAGS.has(name)) return void this.warn(line, "unsupported", `<${spelling}>`);
    if (/^h[1-6]$/.test(name)) this.addresses.passHeading();
    if (name === "highwater-figure") this.addresses.passFigure();
    return startTag(name, this.filterAttributes(name, attributes, line)).replace(/>$/, `${isEmpty}>`);
  }

  private filterAttributes(tagName: string, source: string, line: number): Attributes {
    const attributes: Attributes = {};
    parseAttr(source, (name, encoded) => {
      const value = decodeEntities(encoded);
      if (UNSAFE_ATTRIBUTE.test(name) || (name === "id" && value.startsWith("highwater"))) this.warn(line, "ignored", name);
      else if (name.endsWith("href")) attributes[name] = this.addresses.link(value, line);
      else if (name === "src" && tagName === "img") attributes.src = this.addresses.image(value, line);
      else attributes[name] = value;
      if (["src", "poster", "scenario"].includes(name) && tagName !== "img") this.warn(line, "notIncluded", value);
      if (name === "hidden" || (name === "style" && HIDING_STYLE.test(value))) this.fail(line, "hiddenHtml", `<${tagName}>`);
      if (name === "id" || name === "name") this.addresses.anchors.add(value);
      return "";
    });
    return attributes;
  }
}
