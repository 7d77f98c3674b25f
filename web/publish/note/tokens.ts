// Prepares the parsed tokens of a note for publishing: headings, images, links and HTML.

import Slugger from "github-slugger";
import type { Token } from "markdown-it";

import type { Addresses } from "./addresses.ts";
import { DRAWN_LANGUAGE } from "./code.ts";
import type { HtmlFilter } from "./html.ts";
import { inlineOffsets } from "./markdown.ts";
import { countLineBreaks, lineCounter, type Reporter } from "./problems.ts";
import { metaOf } from "./syntax.ts";

interface Context {
  addresses: Addresses;
  html: HtmlFilter;
  warn: Reporter;
}

const LONG_CELL = 20;

/** The remains of a link, an image, a footnote or a table that was not recognized. */
const UNPARSED = /\]\([^()]{0,80}\)?|!\[[^[\]]*\]|\[[!^][^[\]]+\]|\| ?:?---+:? ?\|/;

/** Obsidian's editor shows such a line as an item of a list. In CommonMark it continues the paragraph. */
const INDENTED_ITEM = /\n[ \t]+(?:[-*+]|\d+[.)]) /;

export const textOf = ({ children }: Token): string =>
  (children ?? []).filter(({ type }) => ["text", "code_inline", "unsupported"].includes(type)).map(({ content }) => content).join("");

/** Removes a suffix from the text of a token, and returns the pattern's first group. */
function takeSuffix({ children }: Token, pattern: RegExp): string | undefined {
  const last = children?.at(-1);
  const match = last?.type === "text" && pattern.exec(last.content);
  if (!match) return undefined;
  last.content = last.content.slice(0, match.index).trimEnd();
  return match[1];
}

/** Gives each heading its `{#id}`, or the id that it has on GitHub. */
export function nameHeadings(tokens: Token[]): { tag: string; id: string; text: string }[] {
  const slugger = new Slugger();
  return tokens.flatMap((token, index) => {
    if (token.type !== "heading_open") return [];
    const inline = tokens[index + 1];
    const ownId = takeSuffix(inline, /\{#([^\s{}]+)\}$/);
    const id = ownId ?? slugger.slug(textOf(inline));
    token.meta = { hasOwnId: ownId !== undefined };
    token.attrSet("id", id);
    return { tag: token.tag, id, text: textOf(inline) };
  });
}

/** A cell with a sentence gets a minimum width, so that a phone scrolls the table instead of squeezing the column. */
export function markLongCells(tokens: Token[]): void {
  tokens.forEach((token, index) => {
    if (token.type === "td_open" && textOf(tokens[index + 1]).length > LONG_CELL) token.attrSet("class", "long");
  });
}

function replaceAttribute(token: Token, name: string, replace: (value: string) => string | undefined): void {
  const value = replace(String(token.attrGet(name)));
  if (value === undefined) token.attrs = token.attrs?.filter(([other]) => other !== name) ?? null;
  else token.attrSet(name, value);
}

export const isUnclosedFence = ({ content, map }: Token): boolean => map !== null && map[1] - map[0] < countLineBreaks(content.replace(/[^\n]$/, "\n")) + 2;

function prepareFence(fence: Token, line: number, warn: Reporter): void {
  const { info, content } = fence;
  if (isUnclosedFence(fence)) warn(line, "unclosedFence");
  if (metaOf(info) !== undefined) return;
  [fence.info] = info.trim().split(/[\s:{,]/);
  const options = info.trim().slice(fence.info.length).trim();
  const [language] = info.trim().split(/\s/);
  if (DRAWN_LANGUAGE.test(language)) warn(line, "shownAsCode", language);
  else if (options) warn(line, "ignored", options);
  const raw = /\{%-? ?raw ?-?%\}/.exec(content);
  if (raw) warn(lineCounter(content, line + 1)(raw.index), "unsupported", raw[0]);
}

export function prepareToken(token: Token, line: number, { addresses, html, warn }: Context): void {
  switch (token.type) {
    case "fence":
      return prepareFence(token, line, warn);
    case "inline": {
      const item = INDENTED_ITEM.exec(token.content);
      return void (item && warn(lineCounter(token.content, line)(item.index + 1), "indentedList"));
    }
    case "unsupported":
      return warn(line, "unsupported", token.content);
    case "link_open":
      if (typeof token.meta?.note === "string") return warn(line, "localLink", token.meta.note);
      return replaceAttribute(token, "href", (href) => addresses.link(href, line));
    case "image": {
      const width = takeSuffix(token, /\| ?(\d+)(?:x\d+)?$/);
      if (width) token.attrSet("width", width);
      return replaceAttribute(token, "src", (src) => addresses.image(src, line, token.meta?.isWikiLink === true));
    }
    case "html_block":
    case "html_inline":
      token.content = html.filter(token.content, line);
      return;
    case "text": {
      const unparsed = UNPARSED.exec(token.content);
      if (unparsed) warn(line, "unparsed", unparsed[0]);
    }
  }
}

/** Calls `visit` for every block and inline token, with its line from 0. */
export function walk(tokens: Token[], visit: (token: Token, line: number) => void): void {
  // The text of `^[a footnote]` has no line of its own.
  const footnoteLines = new Map<unknown, number>();
  let line = 0;
  for (const token of tokens) {
    line = token.map?.[0] ?? footnoteLines.get(token.meta?.id) ?? line;
    visit(token, line);
    const lineAt = lineCounter(token.content, line);
    for (const child of token.children ?? []) {
      const childLine = lineAt(inlineOffsets.get(child) ?? 0);
      if (child.type === "footnote_ref") footnoteLines.set(child.meta?.id, childLine);
      visit(child, childLine);
    }
  }
}
