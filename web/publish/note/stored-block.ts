// In Markdown with pictures, a figure is a line of pictures and a comment with its scenario:
//
//   ![…](images/note-1.gif)
//   <!-- highwater: hw
//   scenario two-crashes
//   -->

import { statementsOf } from "../../elements/figure/statements.ts";
import { parseAttributes } from "../../npm/src/attributes.ts";
import type { Block } from "../../npm/src/blocks.ts";
import { fenced } from "./syntax.ts";

const START = "<!-- highwater: hw";
const STORED_BLOCK = new RegExp(String.raw`^(?:((?:[ \t>]|[-*+] |\d+[.)] )*)!\[.*\n)?([ \t>]*)${START}(.*)\n([^]*?)^\2-->[ \t]*$`, "gm");

/** Some renderers end a comment at a blank line. */
const BLANK_LINE = "&nbsp;";

const escape = (line: string) => line.replaceAll("&", "&amp;").replace(/(?<=--!?)>/g, "&gt;");

const unescape = (line: string) => (line === BLANK_LINE ? "" : line.replaceAll("&gt;", ">").replaceAll("&amp;", "&"));

/** The comment, with the block's statements and the options that a figure reads. */
export function storedBlock({ text, meta }: Block): string {
  const options = Object.entries(parseAttributes(meta)).map(([name, value]) => ` ${name}=${/^\S+$/.test(value) ? value : `"${value}"`}`);
  const lines = statementsOf(text).trim().split("\n").map((line) => (line.trim() ? escape(line) : BLANK_LINE));
  return [START + escape(options.join("")), ...lines, "-->"].join("\n");
}

/** Turns each stored figure into its `hw` block again. With `keepsLines`, a blank line takes the place of its pictures. */
export function restoreBlocks(markdown: string, keepsLines = false): string {
  if (!markdown.includes(START)) return markdown;
  return markdown.replace(STORED_BLOCK, (_, marker: string | undefined, indent: string, meta: string, body: string) => {
    const text = body.split("\n").map((line) => unescape(line.slice(indent.length))).join("\n");
    const lines = fenced(`hw${unescape(meta)}`, text).trimEnd().split("\n");
    if (keepsLines && marker !== undefined) lines.unshift("");
    return lines.map((line, index) => ((index === 0 ? marker ?? indent : indent) + line).trimEnd()).join("\n");
  });
}
