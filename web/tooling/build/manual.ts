// Writes docs/ and docs/ko/ of the site from the Markdown in the repository's folders of the same names.

import { existsSync, readdirSync, readFileSync } from "node:fs";

import type { Lang } from "../../publish/share/subject.ts";
import { escapeHtml, isFigure, MESSAGES, pageName, parse, plainText, render, resolveLink, type Source } from "./markdown.ts";
import { MOVED_PAGES } from "./moved-pages.ts";
import { writePage } from "./page.ts";
import { write } from "./site.ts";

const inRepository = (path: string) => new URL(`../../../${path}`, import.meta.url);
const readSource = (path: string) => parse(path, readFileSync(inRepository(path), "utf8"));

/** The English page stands in where there is no translation. */
function translated(original: Source, lang: Lang): Source {
  const path = original.path.replace("docs/", `docs/${lang}/`);
  if (!existsSync(inRepository(path))) return original;
  const translation = readSource(path);
  if (translation.headings.length !== original.headings.length) throw new Error(`${path} does not have the headings of ${original.path}`);
  return translation;
}

/** The headings of the index, each with the first link of every item in its list. */
function contents({ path, tokens }: Source, current: string, lang: Lang): string {
  const lines = tokens.map((token, index) => {
    if (token.type === "heading_open" && token.tag === "h2") return `<b>${escapeHtml(plainText(tokens[index + 1]))}</b>`;
    if (token.type !== "list_item_open") return "";
    const [link, label] = tokens[index + 2].children ?? [];
    const target = resolveLink(String(link.attrGet("href")), path, lang);
    if ("file" in target) return "";
    const isInEnglish = lang !== "en" && String(link.attrGet("href")).startsWith("../");
    const text = escapeHtml(label.content) + (isInEnglish ? " <small>EN</small>" : "");
    return `<a href="${target.address}"${target.address === current ? ' aria-current="page"' : ""}>${text}</a>`;
  });
  return `<nav class="contents" id="contents" aria-label="${MESSAGES[lang].contents}">${lines.join("")}</nav>`;
}

function sections({ headings }: Source, lang: Lang): string {
  const links = headings.filter(({ level }) => level === 2).map(({ id, text }) => `<a href="#${id}">${escapeHtml(text)}</a>`);
  return links.length < 5 ? "" : `<nav class="sections" aria-label="${MESSAGES[lang].onThisPage}">${links.join("")}</nav>`;
}

function pageValues(original: Source, index: Source, lang: Lang): object {
  const source = translated(original, lang);
  const name = pageName(source.path);
  const isUntranslated = lang !== "en" && source === original;
  const lead = source.tokens.find((token, at) => token.type === "inline" && source.tokens[at - 1].type === "paragraph_open");
  return {
    title: source.headings[0].text,
    about: lead ? plainText(lead) : "",
    translation: (lang === "en" ? "ko/" : "../") + name,
    hasFigure: source.tokens.some((token) => isFigure(token) || token.content.startsWith("<highwater-figure")),
    note: isUntranslated && MESSAGES[lang].untranslated,
    articleLang: isUntranslated ? "en" : lang,
    article: render(source, original, lang).replace("</h1>", (end) => end + sections(source, lang)),
    contents: contents(index, name, lang),
  };
}

export function writeManual(): void {
  const names = readdirSync(inRepository("docs"));
  for (const name of names.filter((name) => /\.(gif|png|svg)$/.test(name))) write(`docs/${name}`, readFileSync(inRepository(`docs/${name}`)));
  const originals = names.filter((name) => name.endsWith(".md")).map((name) => readSource(`docs/${name}`));
  for (const [lang, folder] of [["en", "docs"], ["ko", "docs/ko"]] as const) {
    const index = translated(readSource("docs/README.md"), lang);
    for (const original of originals) {
      const [name, values] = [pageName(original.path), pageValues(original, index, lang)];
      const former = Object.keys(MOVED_PAGES).filter((page) => `${MOVED_PAGES[page]}.html` === name).map((page) => `${page}.html`);
      for (const address of [name, ...former]) writePage(`${folder}/${address}`, "manual", lang, values);
    }
  }
}
