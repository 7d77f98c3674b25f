// Renders a Markdown note, for the npm package and for the Write page. The caller provides images and figures.

import type { Token } from "markdown-it";

import type { Block } from "../../npm/src/blocks.ts";
import { messageOf } from "../../npm/src/error.ts";
import { Addresses, MAX_IMAGE_MEGABYTES, type NoteLink } from "./addresses.ts";
import { checkCommentsInCode } from "./comments-in-code.ts";
import { commentRules, removeComments, withoutComments } from "./comments.ts";
import { readFrontMatter } from "./front-matter.ts";
import { generatorRules, separateRawTags, skipHighlightedCode } from "./generators.ts";
import { HtmlFilter } from "./html.ts";
import { parser } from "./markdown.ts";
import { countLineBreaks, lineCounter, NoteError, type NoteProblem, type Reporter, type Reporters } from "./problems.ts";
import { type MappedText, rewrite, type Rule } from "./rewrite.ts";
import { frontMatterOf, hasUnclosedFrontMatter, languageOf, metaOf, PART_MARK } from "./syntax.ts";
import { markLongCells, nameHeadings, prepareToken, textOf, walk } from "./tokens.ts";

const MAX_FIGURES = 200;
/** The plugin copies all tokens for each footnote. */
const MAX_FOOTNOTES = 1000;

export interface NoteOptions {
  /** The name of the file, without its extension. */
  name: string;
  isInVault?: boolean;
  /** The language of a note that has only figures and code. By default it is the language of those. */
  defaultLang?: string;
  /** Whether a line break within a paragraph is kept. If this is undefined, lines are joined with a warning. */
  breaks?: boolean;
  /** Throws the reason if the image can't be included. `folder` is the one that the front matter names. */
  findImage: (path: string, hints: { folder?: string; isWikiLink: boolean }) => { url: string; bytes: number };
  /** Replaces an image that the text has as a `data:` URL, or throws as `findImage` does. */
  cleanDataUrl?: (url: string) => string;
}

export interface Note {
  lang: string;
  title: string;
  /** The `hw` blocks that are not within a comment. */
  blocks: Block[];
  figureLinks: NoteLink[];
  /** The ids that links can point to. */
  anchors: Set<string>;
  problems: NoteProblem[];
  /** `figures` has the HTML of each block. With `hasMarks`, a `PART_MARK` precedes each top-level part of the text. */
  toHtml: (figures: string[], hasMarks?: boolean) => string;
  /** The line at which each of those parts begins. */
  partLines: number[];
  /** Everything that is published. The HTML and the Markdown are both written from these. */
  tokens: Token[];
  /** The token of each block. */
  fences: Token[];
  /** Whether a line break within a paragraph is kept. */
  breaks: boolean;
}

/** The Markdown that readers may see. */
function publicText(source: string, comments: Rule[], warn: Reporter, generatedLines: Set<number>): MappedText {
  const frontMatter = frontMatterOf(source);
  const body = separateRawTags(source.slice(frontMatter.length), countLineBreaks(frontMatter) + 1);
  // The comments go first, because a generator's tag can contain one.
  const visible = rewrite(body, [...comments, ...skipHighlightedCode()]);
  return removeComments(rewrite(visible, [...comments, ...generatorRules(warn, generatedLines)]), comments);
}

/** The lines that are outside every comment, and an error for each comment whose end is not certain. */
export function publicLines(source: string): { lines: Set<number>; errors: NoteProblem[] } {
  const errors: NoteProblem[] = [];
  const fail: Reporter = (line, kind, text = "") => void errors.push({ line, severity: "error", kind, text });
  const warn = () => undefined;
  return { lines: new Set(publicText(source, commentRules(true, { warn, fail }), warn, new Set()).lines), errors };
}

function toBlock({ content, info, map }: Token, lines: number[], sourceLines: string[]): Block {
  const [text, line] = [content.trimEnd(), lines[map?.[0] ?? 0]];
  const indents = text.split("\n").map((code, index) => (sourceLines[line + index] ?? "").trimEnd().length - code.trimEnd().length);
  return { text, meta: metaOf(info) ?? "", line, indents };
}

const htmlToken = (content: string): Token => Object.assign(parser.parse("<hr>", {})[0], { content });

function titleTokens(title: string): Token[] {
  const tokens = parser.parse("# title", {});
  for (const text of tokens[1].children ?? []) text.content = title;
  return tokens;
}

function parse(source: string, { name, isInVault = false, defaultLang, breaks, findImage, cleanDataUrl = (url) => url }: NoteOptions, report: Reporters): Omit<Note, "problems"> {
  const comments = commentRules(isInVault, report);
  if (hasUnclosedFrontMatter(source)) report.fail(1, "unclosedFrontMatter");
  const fields = readFrontMatter(frontMatterOf(source), comments, report.warn);
  const generatedLines = new Set<number>();
  const { text, lines } = publicText(source, comments, report.warn, generatedLines);
  const warn: Reporter = (index, ...problem) => report.warn(lines[index], ...problem);
  const fail: Reporter = (index, ...problem) => report.fail(lines[index], ...problem);

  const extraFootnote = [...text.matchAll(/\[\^[^\s[\]]+\]:|\^\[/g)].at(MAX_FOOTNOTES);
  if (extraFootnote) throw new NoteError(lines[lineCounter(text, 0)(extraFootnote.index)], "tooManyFootnotes", String(MAX_FOOTNOTES));
  const tokens = parser.parse(text, { warn });
  for (const token of tokens) {
    if (token.type === "fence") token.info = withoutComments(token.info, lines[token.map?.[0] ?? 0], comments);
  }
  checkCommentsInCode(tokens, fail);
  const fences = tokens.filter(({ type, info }) => type === "fence" && metaOf(info) !== undefined);
  const sourceLines = source.split("\n");
  const blocks = fences.map((fence) => toBlock(fence, lines, sourceLines));
  if (blocks.length > MAX_FIGURES) throw new NoteError(blocks[MAX_FIGURES].line, "tooManyFigures", String(MAX_FIGURES));

  let imageBytes = 0;
  const addresses = new Addresses((path, index, isWikiLink) => {
    const isDataUrl = /^data:/i.test(path);
    let image;
    try {
      image = isDataUrl ? { url: cleanDataUrl(path), bytes: 0 } : findImage(path, { folder: fields.imageFolder, isWikiLink });
    } catch (error) {
      // A generator may take its image from a theme or another server.
      return void report[generatedLines.has(lines[index]) ? "warn" : "fail"](lines[index], "image", `${isDataUrl ? "data:" : path}: ${messageOf(error)}`);
    }
    imageBytes += image.bytes;
    if (imageBytes > MAX_IMAGE_MEGABYTES * 1e6) throw new NoteError(lines[index], "imagesTooLarge", String(MAX_IMAGE_MEGABYTES));
    return image.url;
  }, warn);

  markLongCells(tokens);
  const headings = nameHeadings(tokens);
  for (const { id } of headings) addresses.anchors.add(id);
  const context = { addresses, warn, html: new HtmlFilter(text, addresses, warn, fail) };
  let firstBreak: number | undefined;
  walk(tokens, (token, line) => {
    prepareToken(token, line, context);
    if (token.type === "heading_open") addresses.passHeading();
    if (token.type === "fence" && fences.includes(token)) addresses.passFigure(fences.indexOf(token));
    if (token.type === "softbreak") firstBreak ??= line;
  });
  const figureLinks = addresses.checkInternalLinks().map((link) => ({ ...link, line: lines[link.line] }));
  if (breaks === undefined && firstBreak !== undefined) warn(firstBreak, "joinedLines");

  const prose = tokens.map(textOf).join("");
  const title = fields.title ?? (isInVault ? name : undefined);
  const heading = headings.at(0);
  const addedTitle = heading?.tag === "h1" && heading.text === title ? undefined : title;
  const parts = tokens.filter(({ level, map, hidden }) => level === 0 && map && !hidden);
  if (addedTitle) tokens.unshift(...titleTokens(addedTitle));
  return {
    lang: fields.lang ?? (prose ? languageOf(prose) : defaultLang ?? languageOf(text)),
    title: title ?? (heading?.text || name),
    blocks,
    figureLinks,
    anchors: addresses.anchors,
    partLines: parts.map(({ map }) => lines[map?.[0] ?? 0]),
    tokens,
    fences,
    breaks: breaks ?? false,
    toHtml(figures, hasMarks = false) {
      const drawn = new Map(fences.map((fence, index) => [fence, htmlToken(`${figures[index]}\n`)]));
      const [marked, mark] = [new Set(hasMarks ? parts : []), htmlToken(`<!--${PART_MARK}-->`)];
      const shown = tokens.flatMap((token) => [...(marked.has(token) ? [mark] : []), drawn.get(token) ?? token]);
      return parser.renderer.render(shown, { ...parser.options, breaks: breaks ?? false }, {});
    },
  };
}

/** `source` has `\n` between its lines. */
export function renderNote(source: string, options: NoteOptions): Note {
  const problems = new Map<string, NoteProblem>();
  const reporter = (severity: NoteProblem["severity"]): Reporter => (line, kind, text = "") => {
    problems.set([line, kind, text].join(), { line, severity, kind, text: text.replaceAll("\n", " ") });
  };
  try {
    const note = parse(source, options, { warn: reporter("warning"), fail: reporter("error") });
    return { ...note, problems: [...problems.values()].sort((first, second) => first.line - second.line) };
  } catch (error) {
    if (!(error instanceof NoteError)) throw error;
    const { line, kind, text } = error;
    return { lang: "en", title: options.name, blocks: [], figureLinks: [], anchors: new Set(), problems: [{ line, severity: "error", kind, text }], partLines: [], toHtml: () => "", tokens: [], fences: [], breaks: false };
  }
}
