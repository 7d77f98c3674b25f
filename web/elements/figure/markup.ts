// Recognizes and reads `hw` code blocks in the markup of site generators and syntax highlighters.

import { libraryReference } from "./reference.ts";

/** Marp replaces `pre` with an element of its own. */
const PRE = "pre, marp-pre";
const HW = ".language-hw, .lang-hw, code[data-lang=hw], pre[lang=hw]";
/** These mean the language only on a `pre`, its `code` or its wrappers. */
const HW_ON_BLOCK = `${HW}, pre.hw, code.hw, .highlight-hw, [data-language=hw]`;

/** What highlighters emit when they drop the name of a language that they don't know. */
const LANGUAGE_LOST = [
  // Hugo with `guessSyntax`; it guesses the last two from a caption's words.
  "code:is([data-lang=fallback], [data-lang=gdscript3], [data-lang=mysql])",
  ".astro-code[data-language=plaintext]",
  // Tistory's editor has no such language to choose.
  "pre[data-ke-type=codeblock]",
  // Hexo.
  "figure.highlight.plaintext",
  // Python-Markdown. Sphinx and Jekyll have the same class, and keep the language on the parent.
  ":not([class*=highlight]) > div:is(.highlight, .codehilite):is(.language-text, :not([class*=language-])):not(:has([data-lang]))",
].join();

export const LINE_NUMBERS = `.lineno, .linenos, .line-numbers-wrapper, .line-numbers-rows, .gutter, .rouge-gutter, .ln, .lnt,
  .hljs-ln-numbers, span[style*="user-select:none"], span[style*="user-select: none"]`;
/** Parts of a block that the author didn't write. */
const DECORATION = `${LINE_NUMBERS}, button, span.lang, .code-toolbar > .toolbar, script, style`;
/** Elements that are a line, with or without a line break in their text. */
const LINE = "div, tr, .line, .token-line, .code-line";
const WRAPPER_CLASS = /(^|\s)(highlight|language-|codehilite|codeBlock|code-toolbar|sourceCode|expressive-code)/;

export interface Block {
  /** The outermost element that belongs to the block and has nothing else of the author's. */
  container: HTMLElement;
  text: string;
}

function readText(code: Element): string {
  let text = "";
  let lineEnded = false;
  const append = (part: string) => {
    text += lineEnded && !part.startsWith("\n") ? `\n${part}` : part;
    lineEnded = false;
  };
  const visit = (node: Node) => {
    if (node instanceof Text) return append(node.data);
    if (!(node instanceof Element) || node.matches(DECORATION)) return;
    if (node.localName === "br") return append("\n");
    const isLine = node.matches(LINE);
    if (isLine) append("");
    const start = text.length;
    node.childNodes.forEach(visit);
    if (isLine) lineEnded = text.length === start || !text.endsWith("\n");
  };
  code.childNodes.forEach(visit);
  return text.replaceAll("\u00a0", " ").replace(/^ +$/gm, "");
}

function hasContent(node: Node): boolean {
  if (node instanceof Text) return node.data.trim() !== "";
  if (!(node instanceof Element) || node.matches(DECORATION)) return false;
  return !node.matches("div, span, a, nav, td, pre, code, figcaption, link") || [...node.childNodes].some(hasContent);
}

/** `pre` and the highlighter's elements around it, from the inside out. */
function wrappers(pre: HTMLElement): HTMLElement[] {
  const found = [pre];
  for (let parent = pre.parentElement; parent?.matches("div, figure, table, tbody, tr, td, pre, code"); parent = parent.parentElement) {
    if (WRAPPER_CLASS.test(parent.className) || parent.matches("pre, .highlighttable tr")) found.push(parent);
  }
  return found;
}

/** Whether `wrapper` holds no title, caption or other block besides `pre`. */
function holdsOnly(wrapper: Element, pre: Element): boolean {
  for (let child = pre; child !== wrapper && child.parentElement; child = child.parentElement) {
    if ([...child.parentElement.childNodes].some((sibling) => sibling !== child && hasContent(sibling))) return false;
  }
  return true;
}

/** The first statement is `scenario NAME`, and a cluster or a topic follows. */
function isScenario(text: string): boolean {
  const [first = "", ...rest] = text.split("\n").map((line) => line.split("#")[0].trim()).filter(Boolean);
  return /^scenario\s+\S+$/.test(first) && rest.some((line) => /^(cluster|topic)\s/.test(line));
}

function readBlock(pre: HTMLElement): Block | undefined {
  if (pre.isContentEditable || pre.closest(`highwater-figure, highwater-play, [data-highwater=off], td:is(${LINE_NUMBERS})`)) return;
  const code = pre.querySelector("code") ?? pre;
  const around = wrappers(pre);
  const matches = (selector: string) => [code, ...around].some((part) => part.matches(selector));
  const isMarked = matches(HW_ON_BLOCK);
  // In its Markdown mode, Tistory replaces an unknown language with a guess.
  const isInBlog = BLOG_LANG !== undefined;
  if (!isMarked && !(code.textContent.includes("scenario") && (isInBlog || matches(LANGUAGE_LOST)))) return;
  const text = readText(code);
  const isFigure = isMarked ? text.trim() !== "" : isScenario(text) || (isInBlog && libraryReference(text) !== undefined);
  if (!isFigure) return;
  return { container: around.filter((wrapper) => holdsOnly(wrapper, pre)).at(-1) ?? pre, text };
}

/** The blocks in `root`, by the element that has their text. */
export function findBlocks(root: ParentNode): Map<HTMLElement, Block> {
  const blocks = new Map<HTMLElement, Block>();
  for (const candidate of root.querySelectorAll<HTMLElement>(`${PRE}, ${HW}`)) {
    const pre = candidate.closest<HTMLElement>(PRE) ?? candidate;
    if (blocks.has(pre) || pre.querySelector(pre.matches(PRE) ? PRE : `${PRE}, ${HW}`)) continue;
    const block = readBlock(pre);
    if (block) blocks.set(pre, block);
  }
  return blocks;
}
