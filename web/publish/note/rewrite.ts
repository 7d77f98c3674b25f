// Replaces text outside code before a note is parsed, and keeps the author's line numbers.

import { CodeRanges } from "./code-ranges.ts";
import { countLineBreaks, lineCounter } from "./problems.ts";

export interface MappedText {
  text: string;
  /** For each line of `text`, its line in the author's file. */
  lines: number[];
}

export interface Extension {
  /** The text between the match and its end. */
  content: string;
  /** The rest of the note. */
  after: string;
  endsInFence: boolean;
}

export interface Match {
  groups: RegExpExecArray;
  /** The line in the author's file. */
  line: number;
  /** The indentation and quote marks before the match, or undefined if the line has text before it. */
  prefix?: string;
  /** Extends the match to the next match of `end`, a global pattern, if there is one. */
  extendTo: (end: RegExp) => Extension | undefined;
}

export interface Rule {
  /** It has no flags and no back references. `^` and `$` match at every line. */
  pattern: RegExp;
  /** Undefined keeps the match. */
  replace: (match: Match) => string | void;
}

/** Reads the text once from left to right. Where several rules match, the first one applies. */
export function rewrite({ text, lines }: MappedText, rules: Rule[]): MappedText {
  if (!rules.some(({ pattern }) => new RegExp(pattern, "m").test(text))) return { text, lines };
  const code = new CodeRanges(text);
  const scanner = new RegExp([...rules.map(({ pattern }) => pattern.source), /\\[\\`<%]|`+/.source].join("|"), "gm");
  const stickyRules = rules.map((rule) => ({ ...rule, pattern: new RegExp(rule.pattern, "my") }));
  const lineAt = lineCounter(text, 0);
  const absentEnds = new Set<string>();
  const removedLines = new Set<number>();
  const addedLines = new Map<number, number>();
  let [output, copied] = ["", 0];

  const find = (pattern: RegExp, from: number) => Object.assign(pattern, { lastIndex: from }).exec(text);
  const extendTo = (end: RegExp) => {
    const start = scanner.lastIndex;
    const found = absentEnds.has(end.source) ? null : find(end, start);
    if (!found) return void absentEnds.add(end.source);
    scanner.lastIndex = found.index + found[0].length;
    return { content: text.slice(start, found.index), after: text.slice(scanner.lastIndex), endsInFence: code.blockAt(lineAt(found.index)) === "fence" };
  };

  for (let found = scanner.exec(text); found; found = scanner.exec(text)) {
    const start = found.index;
    const line = lineAt(start);
    const block = code.blockAt(line);
    if (block === "fence" || block === "code_block") continue;
    // A backslash escapes nothing in HTML.
    if (block === "html_block" && text[start] === "\\") scanner.lastIndex = start + 1;
    scanner.lastIndex = code.spanEnd(start) ?? scanner.lastIndex;
    const rule = stickyRules.find(({ pattern }) => find(pattern, start));
    const groups = rule && find(rule.pattern, start);
    if (!groups) continue;
    const prefix = find(/(?<=^([ \t>]*))/my, start)?.[1];
    const replacement = rule.replace({ groups, line: lines[line], prefix, extendTo });
    code.ignoreBackticks(start, scanner.lastIndex);
    if (replacement === undefined) continue;

    // A line that is left empty is removed, because it would end a table or a paragraph.
    const restOfLine = replacement === "" && prefix !== undefined && find(/[ \t]*\n/y, scanner.lastIndex)?.[0];
    output += text.slice(copied, restOfLine ? start - prefix.length : start) + replacement;
    if (restOfLine) scanner.lastIndex += restOfLine.length;
    copied = scanner.lastIndex;
    const surplus = lineAt(copied) - line - countLineBreaks(replacement);
    for (let index = 0; index < surplus; index += 1) removedLines.add(line + index + (prefix === undefined ? 1 : 0));
    if (surplus < 0) addedLines.set(line, (addedLines.get(line) ?? 0) - surplus);
  }
  const copies = (index: number) => (removedLines.has(index) ? 0 : 1) + (addedLines.get(index) ?? 0);
  return { text: output + text.slice(copied), lines: lines.flatMap((line, index) => new Array<number>(copies(index)).fill(line)) };
}
