// Finds the `hw` blocks of a Markdown file.

import type { Code, Nodes } from "mdast";
import { fromMarkdown, type Options } from "mdast-util-from-markdown";

import { frontMatterOf, metaOf } from "../../publish/note/syntax.ts";
import type { Problem } from "./types.ts";

export interface Block {
  text: string;
  /** What follows the language in the opening fence. */
  meta: string;
  /** The line of the opening fence, from 1; 0 for a whole `.hw` file. */
  line: number;
  /** For each line of the text, the number of characters before it in the file. */
  indents?: number[];
}

/** The first line of an admonition or a tab in MkDocs. Its content is indented like that of a list item. */
const MKDOCS_CONTAINER = /^([ \t]*)(?:!!!|\?\?\?\+?|===[+!]?) +\S.*$/gm;
/** A MyST directive whose content is Markdown. */
const MYST_CONTAINER = /^\{(?!code|sourcecode|raw|eval-rst)[a-z-]+\}/;

/** MDX has neither indented code nor HTML blocks. */
const MDX: Options = { extensions: [{ disable: { null: ["codeIndented", "htmlFlow"] } }] };

function codeIn(node: Nodes): Code[] {
  if (node.type === "code") return [node];
  return "children" in node ? node.children.flatMap(codeIn) : [];
}

function fences(syntax: Options, source: string, offset: number): Block[] {
  // Most pages of a site have no block, and parsing is slow.
  if (!/(?:```|~~~).*hw/i.test(source)) return [];
  return codeIn(fromMarkdown(source, syntax)).flatMap((code) => {
    const info = `${code.lang ?? ""} ${code.meta ?? ""}`;
    const line = offset + (code.position?.start.line ?? 0);
    const meta = metaOf(info);
    if (meta !== undefined) return [{ text: code.value, meta, line }];
    return MYST_CONTAINER.test(info) ? fences(syntax, code.value, line) : [];
  });
}

export function findBlocks(source: string, path: string): Block[] {
  const lines = source.split("\n");
  const frontMatter = frontMatterOf(source);
  const body = source.slice(frontMatter.length).replace(MKDOCS_CONTAINER, "$1-   item");
  return fences(/\.mdx$/i.test(path) ? MDX : {}, body, frontMatter.split("\n").length - 1).map((block) => ({
    ...block,
    indents: block.text.trimEnd().split("\n").map((text, index) => (lines[block.line + index] ?? "").trimEnd().length - text.trimEnd().length),
  }));
}

/** Converts places in a block to places in its file. Line 0 is the opening fence. */
export function locate(problems: Problem[], block: Block): Problem[] {
  return problems.map(({ line, column, message }) => ({
    line: block.line + line,
    ...(column && { column: column + (block.indents?.[line - 1] ?? 0) }),
    message,
  }));
}
