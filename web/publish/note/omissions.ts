// Warns about the text that markdown-it leaves out: extra table cells, unused definitions and blocks that are nested too deeply.

import type { MarkdownIt, StateCore, Token } from "markdown-it";

import type { Reporter } from "./problems.ts";

/** `[//]: # (text)` is a common way to write a comment. */
export const COMMENT_DEFINITION = /^[ \t>]*\[[^[\]\n]+\]:\s*(#|<>)(\s|$)/m;

export const cellsOf = (row: string): string[] => row.replace(/^[\s>]*\|?/, "").split(/(?<!\\)\|/);

function labelOf({ type, meta }: Token): string | undefined {
  return typeof meta?.label === "string" ? (type.startsWith("footnote") ? "^" : "") + meta.label : undefined;
}

/** The plugin would list a footnote that only an unused footnote refers to. */
function emptyUnusedFootnotes({ tokens }: StateCore): void {
  const textsByLabel = new Map<string | undefined, Token[]>([[undefined, []]]);
  let label: string | undefined;
  for (const token of tokens) {
    if (token.type.startsWith("footnote_reference")) label = labelOf(token);
    if (!textsByLabel.has(label)) textsByLabel.set(label, []);
    if (token.type === "inline") textsByLabel.get(label)?.push(token);
  }
  const used = new Set<string | undefined>([undefined]);
  for (const usedLabel of used) {
    for (const { content } of textsByLabel.get(usedLabel) ?? []) for (const [, next] of content.matchAll(/\[(\^[^\s\]]+)\]/g)) used.add(next);
    textsByLabel.delete(usedLabel);
  }
  for (const unused of [...textsByLabel.values()].flat()) unused.content = "";
}

function findOmissions({ tokens, src, env, md }: StateCore): void {
  const warn = env.warn as Reporter;
  const lines = src.split("\n");
  const usedLabels = new Set(tokens.flatMap(({ children }) => children?.map(labelOf) ?? []));
  let [line, columns] = [0, 0];
  tokens.forEach((token, index) => {
    line = (token.map ?? tokens.at(index + 1)?.map)?.[0] ?? line;
    if (token.type === "table_open") columns = 0;
    if (token.type === "th_open") columns += 1;
    if (token.type === "tr_open" && columns > 0 && cellsOf(lines[line]).slice(columns).join("").replaceAll("<!---->", "").trim()) warn(line, "extraCells");
    if (token.level >= md.options.maxNesting - 1) warn(line, "tooDeep");
    const label = labelOf(token);
    if (label && !usedLabels.delete(label) && !COMMENT_DEFINITION.test(lines[line])) warn(line, "unusedDefinition", `[${label}]`);
  });
}

/** The environment of `parse` needs a `warn` function, which gets lines from 0. */
export function omissions({ core: { ruler } }: MarkdownIt): void {
  // The tokens of link definitions are hidden, so they can stay.
  ruler.disable("strip_references");
  ruler.before("inline", "unused_footnotes", emptyUnusedFootnotes);
  ruler.before("footnote_tail", "omissions", findOmissions);
}
