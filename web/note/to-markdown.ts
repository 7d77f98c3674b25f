// Writes a parsed note as Markdown that any service shows: without private text, and with pictures in place of its figures.

import type { Token } from "markdown-it";

import { escapeMarkdown } from "../export/markup.ts";
import { localPath } from "./addresses.ts";
import { EMPTY_COMMENT } from "./comments.ts";
import { parser } from "./markdown.ts";
import { COMMENT_DEFINITION } from "./omissions.ts";
import { rewrite, type Rule } from "./rewrite.ts";
import { storedBlock } from "./stored-block.ts";
import { metaOf } from "./syntax.ts";

export interface ParsedNote {
  /** The Markdown that readers may see, from which `tokens` were parsed. */
  text: string;
  tokens: Token[];
  /** The new address of each image, by its path in the note. */
  images: Map<string, string>;
  /** A title that the text doesn't have. */
  title?: string;
}

/** What precedes the address of an image: in a link, in a link's definition and in HTML. */
const BEFORE_ADDRESS = /(\]\(\s*|^[ \t>]*\[[^\]\n]+\]:\s*|\bsrc\s*=\s*)/;
const ADDRESS = /(<[^<>\n]*>|"[^"\n]*"|'[^'\n]*'|(?:[^\s()<>]|\([^\s()]*\))+)/;

/** The lines that replace a fence. */
function fenceLines({ content, info, markup }: Token, lines: string[], follows: string, pictures?: string): string[] {
  const marker = lines[0].slice(0, lines[0].indexOf(markup));
  // The parser has removed the comments from the info string.
  if (pictures === undefined) return [marker + markup + info, ...lines.slice(1)];
  const indent = marker.replace(/[^\s>]/g, " ");
  // A line of pictures would continue a paragraph or a table.
  const gap = marker === indent && /[^\s>]/.test(follows) ? [indent.trimEnd()] : [];
  return [...gap, marker + pictures, ...storedBlock(content.trimEnd(), metaOf(info) ?? "").map((line) => indent + line)];
}

function withImages(text: string, images: Map<string, string>): string {
  const missing = new Set(images.keys());
  const addressOf = (path: string) => {
    missing.delete(path);
    return images.get(path);
  };
  const rules: Rule[] = [
    { pattern: new RegExp(EMPTY_COMMENT), replace: () => "" },
    // A stored scenario is the only other comment.
    { pattern: /<!--/, replace: ({ extendTo }) => void extendTo(/-->/g) },
    {
      pattern: /!\[\[([^[\]|#\n]+)[^[\]|\n]*(?:\|([^[\]\n]*))?\]\]/,
      replace({ groups: [, path, label = ""] }) {
        const address = addressOf(localPath(encodeURIComponent(path.trim())));
        return address && `![${escapeMarkdown(label.replace(/(^|\|)\d+(x\d+)?$/, ""))}](${address})`;
      },
    },
    {
      pattern: new RegExp(BEFORE_ADDRESS.source + ADDRESS.source),
      replace({ groups: [, before, written] }) {
        const address = addressOf(localPath(parser.utils.unescapeAll(written.replace(/^[<"']|[>"']$/g, ""))));
        return address && before + (before.startsWith("src") ? `"${address}"` : address);
      },
    },
  ];
  const rewritten = rewrite({ text, lines: [] }, rules).text;
  if (missing.size > 0) throw new Error(`write the image ${[...missing].join(", ")} as ![](path)`);
  return rewritten;
}

/** `pictures` has a line of Markdown for each `hw` block. */
export function toMarkdown({ text, tokens, images, title }: ParsedNote, pictures: string[]): string {
  // Each line of the text has a list of the lines that replace it.
  const lines = text.split("\n");
  const replaced = lines.map((line) => [line]);
  const left = [...pictures];
  for (const token of tokens) {
    if (!token.map) continue;
    const [start, end] = token.map;
    const isComment = token.type === "reference_definition" && COMMENT_DEFINITION.test(lines[start]);
    if (token.type === "fence" || isComment) replaced.fill([], start, end);
    if (token.type !== "fence") continue;
    replaced[start] = fenceLines(token, lines.slice(start, end), lines[start - 1] ?? "", metaOf(token.info) === undefined ? undefined : left.shift());
  }
  const body = withImages(replaced.flat().join("\n"), images).replace(/^\n+/, "").trimEnd();
  return `${title ? `# ${escapeMarkdown(title)}\n\n` : ""}${body}\n`;
}
