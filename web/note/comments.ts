// Removes an author's private comments.

import { NoteError, type Reporter } from "./problems.ts";
import { type MappedText, rewrite, type Rule } from "./rewrite.ts";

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

export function commentRules(isInVault: boolean, warn: Reporter): Rule[] {
  const comments = DELIMITERS.map(([start, end]): Rule => ({
    pattern: start,
    replace({ groups: [opening], line, prefix, extendTo }) {
      const mayBeText = opening === "%%" && !isInVault;
      let comment = extendTo(end);
      if (!comment && prefix === undefined && (mayBeText || opening === "<!--")) return warn(line, "unclosedCommentShown", opening);
      // Liquid's comments can be nested.
      for (let depth = 0; comment && opening.includes("comment"); depth -= 1) {
        depth += comment.content.split(start).length - 1;
        if (depth === 0) break;
        comment = extendTo(end);
      }
      if (comment?.endsInFence) throw new NoteError(line, "commentEndsInCode");
      if (!comment) {
        extendTo(END_OF_NOTE);
        warn(line, "unclosedComment", opening);
      } else if (mayBeText) {
        warn(line, "percentComment");
      }
      return opening === "<!--" ? EMPTY_COMMENT : "";
    },
  }));
  return [HTML_CODE, SHELL_EXPANSION, ...comments];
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
