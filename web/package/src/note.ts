// Renders a Markdown note, with its figures and images, as the content of one page.

import { basename, extname } from "node:path";

import Slugger from "github-slugger";
import type { Token } from "markdown-it";
import { parse } from "node-html-parser";

import type { Attributes } from "./attributes.ts";
import { frontMatterOf, metaOf } from "./blocks.ts";
import { ScenarioError } from "./error.ts";
import { readText } from "./files.ts";
import { Images } from "./images.ts";
import { noteParser, withoutComments } from "./markdown.ts";
import figures from "./markdown-it.ts";
import { vaultOf } from "./vault.ts";

/** As on GitHub, these tags stay text. Each could run code, or swallow the rest of the page. */
const DISALLOWED_TAG = /<(?=\/?(?:script|style|title|textarea|xmp|iframe|noembed|noframes|noscript|template|plaintext)[\s/>])|<(?=!--(?![^]*-->))/gi;

/** The page has its own copy of the script that a blog loads. */
const FIGURE_SCRIPT = /<script [^>]*\bfigure\.js[^>]*>\s*<\/script>/gi;

const COMMENT_OR_IMAGE = /<!--[^]*?-->|<img\s(?:"[^"]*"|'[^']*'|[^'">])*>/gi;

const lineBreaks = (text: string) => text.split("\n").length - 1;

const textOf = ({ children }: Token) => (children ?? []).filter(({ type }) => ["text", "code_inline"].includes(type)).map(({ content }) => content).join("");

function prepareHtml(html: string, line: number, images: Images): string {
  const embed = (source: string, offset: number) => {
    const image = parse(source).querySelector("img");
    const src = image?.getAttribute("src");
    if (!image || !src) return source;
    return image.removeAttribute("srcset").setAttribute("src", images.embed(src, line + lineBreaks(html.slice(0, offset)))).toString();
  };
  return html.replace(COMMENT_OR_IMAGE, embed).replace(FIGURE_SCRIPT, "").replace(DISALLOWED_TAG, "&lt;");
}

function embedImages(tokens: Token[], images: Images, line = 1): void {
  for (const token of tokens) {
    if (token.map) line = token.map[0] + 1;
    const breaks = token.type.endsWith("break") ? 1 : lineBreaks(token.content);
    if (token.type === "inline") embedImages(token.children ?? [], images, line);
    if (token.type === "image") token.attrSet("src", images.embed(String(token.attrGet("src")), line));
    if (token.type.startsWith("html_")) token.content = prepareHtml(token.content, line, images);
    line += breaks;
  }
}

/** Gives each heading the id that it has on GitHub, and returns the first one's text. */
function nameHeadings(tokens: Token[]): string | undefined {
  const slugger = new Slugger();
  const headings = tokens.flatMap((token, index) => (token.type === "heading_open" ? [{ token, text: textOf(tokens[index + 1]) }] : []));
  for (const { token, text } of headings) token.attrSet("id", slugger.slug(text));
  return headings.at(0)?.text;
}

/** Outside a vault, `%%` can be text. */
function readNote(path: string, warn: (warning: Error) => void): string {
  const source = readText(path);
  const visible = withoutComments(source);
  if (visible === source || vaultOf(path)) return visible;
  const lines = visible.split("\n");
  const line = source.split("\n").findIndex((text, index) => text !== lines[index]) + 1;
  warn(new ScenarioError([{ line, message: "warning: %%…%% is shown in the page, since the note is not in an Obsidian vault" }], path));
  return source;
}

/** `overrides` replace the attributes of every block. A missing image or a wrong block throws a `ScenarioError`. */
export function renderNote(path: string, overrides: Attributes, warn: (warning: Error) => void): { lang: string; title: string; body: string } {
  const source = readNote(path, warn);
  const frontMatter = frontMatterOf(source);
  const field = (name: string) => new RegExp(`^${name}[ \\t]*[:=][ \\t]*(["']?)([^>|\\s].*?)\\1[ \\t]*$`, "m").exec(frontMatter)?.[2];
  const markdown = noteParser();
  const tokens = markdown.parse("\n".repeat(lineBreaks(frontMatter)) + source.slice(frontMatter.length), {});

  const images = new Images(path);
  embedImages(tokens, images);
  if (images.problems.length > 0) throw new ScenarioError(images.problems, path);
  if (images.warnings.length > 0) warn(new ScenarioError(images.warnings, path));

  const options = Object.entries(overrides).map(([name, value]) => ` ${name}="${value}"`).join("");
  for (const fence of tokens.filter(({ type }) => type === "fence")) {
    const meta = metaOf(fence.info);
    if (meta !== undefined) fence.info = `hw ${meta}${options}`;
  }
  const [title, heading] = [field("title"), nameHeadings(tokens)];
  const lang = overrides.lang ?? field("lang") ?? languageOf(tokens.map(textOf).join("") || source);
  figures(markdown, { lang: lang.startsWith("ko") ? "ko" : "en" });
  const head = title && !tokens.some(({ tag }) => tag === "h1") ? `<h1>${markdown.utils.escapeHtml(title)}</h1>\n` : "";
  return { lang, title: title ?? heading ?? basename(path, extname(path)), body: head + markdown.renderer.render(tokens, markdown.options, { path }) };
}

/** A Korean text about Kafka has many Latin letters, and an English one may quote a Korean word. */
export function languageOf(text: string): "ko" | "en" {
  const count = (letters: RegExp) => text.match(letters)?.length ?? 0;
  return count(/\p{Script=Hangul}/gu) * 10 > count(/[a-z]/gi) ? "ko" : "en";
}
