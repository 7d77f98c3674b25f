// Finds the code in a note's text. The parser decides what is code, and this file maps its tokens back to the text.

import type { Token } from "markdown-it";

import { inlineOffsets, parser } from "./markdown.ts";
import { callouts } from "./obsidian.ts";
import { cellsOf } from "./omissions.ts";

/** Text that the parser reads as a unit, such as a paragraph, a table cell or the title of a callout. */
interface InlineText {
  content: string;
  /** For each backtick in `content`, its offset in the note. */
  backticks: Map<number, number>;
  /** The end of each code span by its start, as offsets in the note. They are found on first use. */
  spanEnds?: Map<number, number>;
}

const VERBATIM_BLOCKS = ["fence", "code_block", "html_block"];

export class CodeRanges {
  private readonly env: { footnotes?: { list?: { tokens?: Token[] }[] } } = {};
  private readonly blockTypes: (string | undefined)[];
  /** For each backtick in the note, its inline text and its index there. */
  private readonly backticks = new Map<number, { inline: InlineText; index: number }>();
  /** The part of each line that no inline text has claimed yet, and its offset. */
  private readonly unclaimed: { rest: string; offset: number }[];

  constructor(private readonly text: string) {
    // The parser replaces NUL in the same way.
    const state = new parser.core.State(text.replaceAll("\0", "\uFFFD"), parser, this.env);
    parser.block.parse(state.src, parser, this.env, state.tokens);
    callouts(state);
    this.unclaimed = [...state.src.matchAll(/(?<=^|\n)[^\n]*/g)].map(({ 0: rest, index }) => ({ rest, offset: index }));
    this.blockTypes = new Array<string | undefined>(this.unclaimed.length);
    let line = 0;
    for (const { type, map, content } of state.tokens) {
      line = map?.[0] ?? line;
      if (map && VERBATIM_BLOCKS.includes(type)) this.blockTypes.fill(type, ...map);
      if (type === "inline") this.addInline(content, line);
      // The parser drops a row's extra cells. They come back when a comment with a `|` is removed.
      if (type === "tr_close") for (const cell of cellsOf(this.unclaimed[line].rest)) this.addInline(cell, line);
    }
  }

  /** The type of the code block or HTML block that has this line, counted from 0. */
  blockAt(line: number): string | undefined {
    return this.blockTypes[line];
  }

  /** The end of the code span that starts at this offset, if one does. */
  spanEnd(start: number): number | undefined {
    const inline = this.backticks.get(start)?.inline;
    if (!inline) return undefined;
    inline.spanEnds ??= this.findSpans(inline);
    return inline.spanEnds.get(start);
  }

  /** Keeps the backticks in a range, such as a comment, from pairing with later ones. */
  ignoreBackticks(start: number, end: number): void {
    for (const match of this.text.slice(start, end).matchAll(/`/g)) {
      const backtick = this.backticks.get(start + match.index);
      if (!backtick) continue;
      const { inline, index } = backtick;
      inline.content = `${inline.content.slice(0, index)}.${inline.content.slice(index + 1)}`;
      inline.spanEnds = undefined;
    }
  }

  /** The content lacks the prefix of each line, and in a table the backslash of `\|`. The parts between those are as in the note. */
  private addInline(content: string, firstLine: number): void {
    if (!content.includes("`")) return;
    const inline: InlineText = { content, backticks: new Map() };
    let line = firstLine;
    for (const { 0: part, index: partIndex } of content.matchAll(/\n|[^\s|][^\n|]*/g)) {
      if (part === "\n") line += 1;
      const { rest, offset } = this.unclaimed[line];
      const column = rest.indexOf(part);
      if (column < 0) continue;
      for (const { index } of part.matchAll(/`/g)) {
        inline.backticks.set(partIndex + index, offset + column + index);
        this.backticks.set(offset + column + index, { inline, index: partIndex + index });
      }
      this.unclaimed[line] = { rest: rest.slice(column + part.length), offset: offset + column + part.length };
    }
  }

  private findSpans({ content, backticks }: InlineText): Map<number, number> {
    const ends = new Map<number, number>();
    const visit = (tokens: Token[], base: number) => {
      for (const token of tokens) {
        const index = base + (inlineOffsets.get(token) ?? 0);
        // The offsets within `![` or `^[` count from there.
        if (token.type === "image") visit(token.children ?? [], index + 2);
        if (token.type === "footnote_ref") visit(this.env.footnotes?.list?.[Number(token.meta?.id)]?.tokens ?? [], index + 2);
        if (token.type !== "code_inline") continue;
        const closingRun = new RegExp(`(?<!\`)${token.markup}(?!\`)`, "g");
        closingRun.lastIndex = index + 1;
        const closing = closingRun.exec(content)?.index ?? -1;
        const [start, end] = [backticks.get(index), backticks.get(closing)];
        if (start !== undefined && end !== undefined) ends.set(start, end + token.markup.length);
      }
    };
    const tokens: Token[] = [];
    parser.inline.parse(content, parser, this.env, tokens);
    visit(tokens, 0);
    return ends;
  }
}
