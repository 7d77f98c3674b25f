// Removes an author's private comments. A comment whose end is not certain is an error.

import type { ProblemKind, Reporter, Reporters } from "./problems.ts";
import { type Extension, type MappedText, type Match, rewrite, type Rule } from "./rewrite.ts";

/** The start and the end of a comment in HTML, Obsidian, Liquid, kramdown, Hugo and MDX. */
const DELIMITERS = [
  [/<!--/, /(?<=<!--)-?>|--!?>/g],
  [/%%/, /%%/g],
  [/\{%-?\s*comment\b[^%]{0,200}%\}/, /\{%-?\s*endcomment\s*-?%\}/g],
  [/\{%-?\s*#/, /%\}/g],
  [/\{::comment\}/, /\{:\/(?:comment)?\}/g],
  [/\{\{[<%]\s*comment\s*[>%]\}\}/, /\{\{[<%]\s*\/\s*comment\s*[>%]\}\}/g],
  [/\{\{-?\s*\/\*/, /\*\/\s*-?\}\}/g],
  [/\{\/\*/, /\*\/\}/g],
];

/** An empty comment still separates two lists. The HTML filter removes it. */
export const EMPTY_COMMENT = "<!---->";

const END_OF_NOTE = /$/g;

/** Within `<pre>` and `<code>`, only HTML's own comments are comments. */
const HTML_CODE: Rule = { pattern: /<(?:pre|code)\b(?:(?!%%)[^<>{])*>[^<`]*<\/(?:pre|code)>/, replace: () => undefined };

/** `${name%%suffix}` starts no comment. */
const SHELL_EXPANSION: Rule = { pattern: /\$\{\w+%%[^%{}\s]*\}/, replace: () => undefined };

/** The start of a comment. In code, one `%%` after a word is a percent sign or an expansion of the shell. */
export const COMMENT_START = new RegExp(DELIMITERS.map(([{ source }]) => (source === "%%" ? String.raw`(?<!\w)%%|(?<!\$\{\w+)%%.*%%` : source)).join("|"));

/** A stray `%%`, as in `100%%`, pairs with the start of the next comment, which would then be published. */
function mayBeStrayPercent({ groups: { input, index }, prefix }: Match, { content, after }: Extension): boolean {
  const followsNumber = /(?:\d|(?<!%)%[a-z])$/.test(input.slice(Math.max(0, index - 3), index));
  const endLooksLikeStart = content.includes("\n") ? /^[ \t]*\S/.test(after) : /\s$/.test(content) && /^[\p{L}\d]/u.test(after);
  return followsNumber || endLooksLikeStart || (prefix === undefined && /\n[ \t>]*\n/.test(content));
}

/** The `-->` of an arrow ends a comment early. The end that its author meant follows in the same line, or ends a later one. */
const LATER_END = /^(?:[^`<\n]*-->|[^`<]*?-->[ \t]*(?:\n|$))/;

/** Extends the match to the end of its comment. Returns the problem if that end is not certain. */
function readComment(match: Match, start: RegExp, end: RegExp): ProblemKind | undefined {
  const [opening] = match.groups;
  let comment = match.extendTo(end);
  // Liquid's comments can be nested.
  for (let depth = 0; comment && opening.includes("comment"); depth -= 1) {
    depth += comment.content.split(start).length - 1;
    if (depth === 0) break;
    comment = match.extendTo(end);
  }
  if (!comment) return "unclosedComment";
  if (comment.endsInFence) return "commentEndsInCode";
  if (opening === "%%") return mayBeStrayPercent(match, comment) ? "strayPercent" : undefined;
  return start.test(comment.content) || (opening === "<!--" && LATER_END.test(comment.after)) ? "commentWithTwoEnds" : undefined;
}

/** A script or a style sheet is no more visible than a comment. A tag within a sentence stays text, unless it is closed in its line. */
function scriptRule(warn: Reporter): Rule {
  return {
    pattern: /<(script|style)(?:(?<=^[ \t>]*<\w+)|(?=[^`\n]*<\/(?:script|style)>))(?:\s[^<>]*)?>/,
    replace({ groups: [opening, name], line, extendTo }) {
      if (!extendTo(new RegExp(`</${name}\\s*>`, "g"))) return undefined;
      // The page has its own copy of the script that a blog loads.
      if (!/\bfigure\.js/.test(opening)) warn(line, "ignored", `<${name}>`);
      return "";
    },
  };
}

export function commentRules(isInVault: boolean, { warn, fail }: Reporters): Rule[] {
  const comments = DELIMITERS.map(([start, end]): Rule => ({
    pattern: start,
    replace(match) {
      const { groups: [opening], line, extendTo } = match;
      const problem = readComment(match, start, end);
      if (problem) {
        // Any of the remaining text may be private.
        extendTo(END_OF_NOTE);
        fail(line, problem, opening);
      } else if (opening === "%%" && !isInVault) {
        warn(line, "percentComment");
      }
      return opening === "<!--" ? EMPTY_COMMENT : "";
    },
  }));
  return [HTML_CODE, SHELL_EXPANSION, scriptRule(warn), ...comments];
}

/** A replacement can change what is code, and so expose a comment. The rules therefore run until they change nothing. */
export function removeComments(source: MappedText, rules: Rule[]): MappedText {
  let [previous, current] = [source, rewrite(source, rules)];
  while (current.text !== previous.text) [previous, current] = [current, rewrite(current, rules)];
  return current;
}

/** Removes the comments from a value outside the Markdown text, such as the title in the front matter. */
export function withoutComments(value: string, line: number, rules: Rule[]): string {
  const source = { text: value.trim(), lines: value.split("\n").map(() => line) };
  return removeComments(source, rules).text.replaceAll(EMPTY_COMMENT, "").trim();
}
