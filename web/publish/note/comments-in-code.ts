// Finds the comments that a stray backtick, an indent or a missing fence has turned into code. An export would publish them.

import type { Token } from "markdown-it";

import { COMMENT_START } from "./comments.ts";
import { inlineOffsets } from "./markdown.ts";
import { COMMENT_DEFINITION } from "./omissions.ts";
import { countLineBreaks, lineCounter, type Reporter } from "./problems.ts";
import { metaOf } from "./syntax.ts";
import { isUnclosedFence, walk } from "./tokens.ts";

/** Inline code as authors write it: in one line, not within a word, and with no space or bracket that belongs to the text around it. */
const USUAL_CODE = /(?<![a-z\d])`(?![\s),])(?:[^`\n]|``+)*(?<![\s(])`(?![a-z\d])/iy;

const countBackticks = (text: string) => text.split("`").length - 1;

/** The token is a paragraph, a heading, a cell or an image. */
function checkInlineCode({ content, children }: Token, line: number, fail: Reporter): void {
  const shownText = (children ?? []).filter(({ type }) => type === "text").map((text) => text.content).join("");
  const hasStrayBacktick = countBackticks(shownText) > content.split("\\`").length - 1;
  const lineAt = lineCounter(content, line);
  for (const code of children ?? []) {
    if (code.type !== "code_inline" || code.markup !== "`" || !COMMENT_START.test(code.content)) continue;
    const offset = inlineOffsets.get(code) ?? 0;
    USUAL_CODE.lastIndex = offset;
    if (hasStrayBacktick || !USUAL_CODE.test(content)) fail(lineAt(offset), "commentInInlineCode");
  }
}

/** A block without its closing fence runs to the end of the note, or takes in the opening fence of the next block. */
const lacksEnd = (fence: Token) => isUnclosedFence(fence) || new RegExp(`^ {0,3}${fence.markup}+ ?\\w`, "m").test(fence.content);

function checkFences(fences: Token[], fail: Reporter): void {
  // A fence without a language may be the end of a block. Each fence before it may then have been paired with the wrong one.
  const lastUnpaired = fences.map((fence) => !fence.info.trim() && lacksEnd(fence)).lastIndexOf(true);
  fences.forEach((fence, index) => {
    const hasComment = metaOf(fence.info) === undefined && COMMENT_START.test(fence.content);
    if (hasComment && (index < lastUnpaired || lacksEnd(fence))) fail(fence.map?.[0] ?? 0, "commentInUnclosedFence");
  });
}

/** `fail` gets lines from 0. */
export function checkCommentsInCode(tokens: Token[], fail: Reporter): void {
  checkFences(tokens.filter(({ type }) => type === "fence"), fail);
  walk(tokens, (token, line) => {
    const report = (pattern: RegExp, kind: "commentInIndentedCode" | "commentInParagraph") => {
      const found = pattern.exec(token.content);
      if (found) fail(line + countLineBreaks(token.content.slice(0, found.index)), kind);
    };
    if (token.type === "code_block") report(COMMENT_START, "commentInIndentedCode");
    if (token.type === "inline") report(COMMENT_DEFINITION, "commentInParagraph");
    if (token.children) checkInlineCode(token, line, fail);
  });
}
