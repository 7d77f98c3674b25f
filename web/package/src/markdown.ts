// The Markdown of a note: CommonMark, with what GitHub and Obsidian add.

import MarkdownIt, { type MarkdownIt as Parser, type StateCore, type StateInline } from "markdown-it";
import cjkFriendly from "markdown-it-cjk-friendly";
import footnotes from "markdown-it-footnote";

import { isImage } from "./images.ts";

const CODE_OR_COMMENT = /(`{3,}|~{3,})[^]*?\1|(`{1,2}).*?\2|%%[^]*?%%/g;

/** Removes Obsidian's `%%comments%%`, and keeps the line numbers. */
export const withoutComments = (source: string): string =>
  source.replace(CODE_OR_COMMENT, (match) => (match.startsWith("%") ? match.replace(/.+/g, "") : match));

/** Obsidian's `![[picture.png|300]]`. */
function wikiImage(state: StateInline, isSilent: boolean): boolean {
  const match = /^!\[\[([^\]|\n]+)(?:\|(\d+)?[^\]\n]*)?\]\]/.exec(state.src.slice(state.pos));
  if (!match || !isImage(match[1])) return false;
  if (!isSilent) {
    const image = Object.assign(state.push("image", "img", 0), { children: [] });
    image.attrSet("src", encodeURIComponent(match[1]));
    image.attrSet("alt", "");
    if (match[2]) image.attrSet("width", match[2]);
  }
  state.pos += match[0].length;
  return true;
}

/** `List<String>` and `--topic <topic>` are text: such a tag is never closed. */
function placeholders({ tokens, src }: StateCore): void {
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    const name = token.type === "html_inline" && /^<(?!(?:w?br|hr|li|p)\s*>)([\w-]+)[\w -]*>$/i.exec(token.content)?.[1];
    if (name && !src.includes(`</${name}>`)) token.type = "text";
  }
}

export function noteParser(): Parser {
  const parser = new MarkdownIt({ html: true, linkify: true }).use(cjkFriendly).use(footnotes);
  // A setting such as `linger.ms` looks like a domain.
  parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
  parser.inline.ruler.before("image", "wiki_image", wikiImage);
  parser.core.ruler.push("placeholders", placeholders);
  return parser;
}
