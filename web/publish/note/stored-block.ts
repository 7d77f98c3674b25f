// In Markdown with pictures, a figure is a line of pictures and a comment with its scenario:
//
//   ![…](images/note-1.gif)
//   <!-- highwater: hw
//   scenario two-crashes
//   -->

import { statementsOf } from "../../elements/figure/statements.ts";
import { parseAttributes, withAttributes } from "../../npm/src/attributes.ts";
import type { Block } from "../../npm/src/blocks.ts";
import { restoreLinks } from "./stored-links.ts";
import { fenced } from "./syntax.ts";

const START = "<!-- highwater: hw";
const STORED_BLOCK = new RegExp(String.raw`^(?:((?:[ \t>]|[-*+] |\d+[.)] )*)!\[.*\n)?([ \t>]*)${START}(.*)\n([^]*?)^\2-->[ \t]*$`, "gm");

/** Some renderers end a comment at a blank line. */
const BLANK_LINE = "&nbsp;";

const escape = (line: string) => line.replaceAll("&", "&amp;").replace(/(?<=--!?)>/g, "&gt;");

const unescape = (line: string) => (line === BLANK_LINE ? "" : line.replaceAll("&gt;", ">").replaceAll("&amp;", "&"));

/** The comment, with the block's statements and the options that a figure reads. */
export function storedBlock({ text, meta }: Block): string {
  const options = withAttributes("", parseAttributes(meta));
  const lines = statementsOf(text).trim().split("\n").map((line) => (line.trim() ? escape(line) : BLANK_LINE));
  return [`${START} ${escape(options)}`.trim(), ...lines, "-->"].join("\n");
}

/** CommonMark needs a character reference for a Korean, Chinese or Japanese letter beside some asterisks. A note doesn't, and code keeps its own. */
export function withPlainLetters(markdown: string): string {
  return markdown.replace(/(`+)[^]*?\1|(?<=[*~])&#x([\dA-F]{4});|&#x([\dA-F]{4});(?=[*~])/g, (source, _code, after?: string, before?: string) => {
    const letter = String.fromCharCode(parseInt(after ?? before ?? "", 16));
    return /[\p{sc=Hangul}\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/u.test(letter) ? letter : source;
  });
}

/** Turns each stored figure into its `hw` block again, with the links that drive it. With `keepsLines`, a blank line takes the place of its pictures. */
export function restoreBlocks(markdown: string, keepsLines = false): string {
  if (!markdown.includes(START)) return markdown;
  return withPlainLetters(restoreLinks(markdown)).replace(STORED_BLOCK, (_, marker: string | undefined, indent: string, meta: string, body: string) => {
    const text = body.split("\n").map((line) => unescape(line.slice(indent.length))).join("\n");
    const lines = fenced(`hw${unescape(meta)}`, text).trimEnd().split("\n");
    if (keepsLines && marker !== undefined) lines.unshift("");
    return lines.map((line, index) => ((index === 0 ? marker ?? indent : indent) + line).trimEnd()).join("\n");
  });
}
