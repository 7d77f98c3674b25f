// Renders a page of docs/ as HTML for the site.

import { posix } from "node:path";

import Slugger from "github-slugger";
import MarkdownIt, { type Token } from "markdown-it";

import en from "../../../crates/catalog/manual/en.json" with { type: "json" };
import ko from "../../../crates/catalog/manual/ko.json" with { type: "json" };
import type { Lang } from "../../publish/share/subject.ts";

export const MESSAGES: Record<Lang, typeof en> = { en, ko };

const markdown = new MarkdownIt({ html: true });

export const { escapeHtml } = markdown.utils;

export interface Heading {
  level: number;
  text: string;
  /** As on GitHub. */
  id: string;
  /** The `<a id>` before it, which keep former addresses working. */
  formerIds: string[];
}

export interface Source {
  /** From the top of the repository. */
  path: string;
  tokens: Token[];
  headings: Heading[];
}

export const plainText = (inline: Token): string =>
  (inline.children ?? []).map(({ type, content }) => (type === "softbreak" ? " " : type === "html_inline" ? "" : content)).join("");

export function parse(path: string, text: string): Source {
  const tokens = markdown.parse(text, {});
  const slugger = new Slugger();
  const headings: Heading[] = [];
  let formerIds: string[] = [];
  tokens.forEach((token, index) => {
    if (token.type === "inline") formerIds.push(...(/^<a id="([\p{L}\d_-]+)"><\/a>$/u.exec(token.content)?.slice(1) ?? []));
    if (token.type !== "heading_open") return;
    const text = plainText(tokens[index + 1]);
    headings.push({ level: Number(token.tag[1]), text, id: slugger.slug(text), formerIds });
    formerIds = [];
  });
  return { path, tokens, headings };
}

/** The file on the site for a page of the manual. */
export const pageName = (path: string): string => posix.basename(path).replace(/^README\.md$/, "index.md").replace(/\.md$/, ".html");

/** The address of a link from a page in `lang`, or else the file of the repository that is not on the site. */
export function resolveLink(href: string, from: string, lang: Lang): { address: string } | { file: string } {
  if (/^(#|[a-z]+:)/.test(href)) return { address: href };
  const [path, anchor = ""] = href.split(/(?=#)/);
  const file = posix.join(posix.dirname(from), path);
  if (!file.startsWith("docs/")) return { file };
  if (!file.endsWith(".md")) return { address: posix.relative(lang === "ko" ? "docs/ko" : "docs", file) };
  return { address: (lang === "en" && file.startsWith("docs/ko/") ? "ko/" : "") + pageName(file) + anchor };
}

export const isFigure = ({ type, info, content }: Token): boolean => type === "fence" && info === "hw" && /^scenario /m.test(content);

/** Escapes a text, and lets its long names wrap at their separators and capitals, so that they don't widen a table. */
function breakable(text: string): string {
  return escapeHtml(text).replace(/[\w.,/=]{16,}/g, (name) => name.replace(/[.,_/=](?=\w{2})|[a-z](?=[A-Z])/g, "$&<wbr />"));
}

function code(token: Token, lang: Lang): string {
  const block = `<pre tabindex="0" data-highwater="off"><code>${escapeHtml(token.content)}</code></pre>\n`;
  if (!isFigure(token)) return block;
  const text = encodeURIComponent(token.content);
  const editor = `${lang === "ko" ? "../../" : "../"}write.html?lang=${lang}#text=${text}`;
  return `${block}<highwater-figure data-source="${text}"></highwater-figure>
<p class="edit" lang="${lang}"><a href="${editor}">${MESSAGES[lang].edit}</a></p>\n`;
}

/** A translation also has the anchors of its `original`, so that one address serves both languages. */
export function render({ path, tokens, headings }: Source, original: Source, lang: Lang): string {
  const { renderer, options } = new MarkdownIt({ html: true });
  const messages = MESSAGES[lang];
  let [headingIndex, linkEnd] = [0, ""];
  renderer.rules.heading_open = () => {
    const { level, id, formerIds } = headings[headingIndex];
    const english = original.headings[headingIndex++];
    const aliases = [english.id, ...english.formerIds].filter((alias) => alias !== id && !formerIds.includes(alias));
    return `<h${level} id="${id}">${aliases.map((alias) => `<span id="${alias}"></span>`).join("")}`;
  };
  renderer.rules.link_open = (inline, index) => {
    const target = resolveLink(String(inline[index].attrGet("href")), path, lang);
    if ("address" in target) {
      linkEnd = "</a>";
      return `<a href="${escapeHtml(target.address)}">`;
    }
    linkEnd = ` <small>(${messages.inRepository}: <code>${escapeHtml(target.file)}</code>)</small>`;
    return "";
  };
  renderer.rules.link_close = () => linkEnd;
  renderer.rules.image = (inline, index) => {
    const target = resolveLink(String(inline[index].attrGet("src")), path, lang);
    if ("file" in target) throw new Error(`${path}: the picture ${target.file} is not in docs/`);
    return `<img src="${escapeHtml(target.address)}" alt="${escapeHtml(inline[index].content)}" loading="lazy" />`;
  };
  renderer.rules.text = (inline, index) => breakable(inline[index].content);
  renderer.rules.code_inline = (inline, index) => `<code>${breakable(inline[index].content)}</code>`;
  renderer.rules.fence = (blocks, index) => code(blocks[index], lang);
  // A policy that forbids inline styles would block a cell's alignment.
  renderer.rules.th_open = renderer.rules.td_open = (blocks, index) =>
    `<${blocks[index].tag}${blocks[index].attrGet("style") === "text-align:right" ? ' class="number"' : ""}>`;
  renderer.rules.table_open = () => `<div class="table" tabindex="0" role="group" aria-label="${messages.table}"><table>\n`;
  renderer.rules.table_close = () => "</table></div>\n";
  return renderer.render(tokens, options, {});
}
