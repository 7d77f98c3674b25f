// Writes search/LANG.json: the library's entries, and those read from the built pages of Learn and the manual.

import { readdirSync } from "node:fs";
import { basename, join } from "node:path";

import { type HTMLElement, parse } from "node-html-parser";

import type { Entry } from "../../pages/search/entry.ts";
import type { Lang } from "../../publish/share/subject.ts";
import { data } from "./data.ts";
import { GUIDE_QUESTIONS } from "./guide-questions.ts";
import { learnPages } from "./learn.ts";
import { MOVED_PAGES } from "./moved-pages.ts";
import { read, staging, write } from "./site.ts";

const CONTRIBUTOR_PAGES = ["lab", "performance"];

const readPage = (path: string) => parse(read(path).toString(), { blockTextElements: { script: false, noscript: false } });
const textOf = (element: HTMLElement | null | undefined) => element?.textContent.replace(/\s+/g, " ").trim() ?? "";

/** `data-questions` lists questions that a section or a definition answers better than any scenario. */
const questionsOf = (element: HTMLElement) => element.getAttribute("data-questions")?.replaceAll(" | ", "\n") ?? "";

/** A line for each paragraph, item, row and command. */
function lines(element: HTMLElement): string[] {
  if (element.matches("nav, .edit")) return [];
  if (element.matches("pre")) return element.textContent.split("\n");
  if (element.matches("tr")) return [element.children.map(textOf).join(" · ")];
  return element.matches("p, li") ? [textOf(element)] : element.children.flatMap(lines);
}

/** The sections of Learn or of the misunderstandings. */
function chapters(page: HTMLElement, address: string): Entry[] {
  return page.querySelectorAll("main section[id]").filter(({ id }) => id !== "words").map((section) => ({
    kind: "chapter",
    address: `${address}#${section.id}`,
    title: textOf(section.querySelector("h2")),
    summary: section.querySelectorAll(".keep > *").map(textOf).join(" "),
    keywords: [...section.querySelectorAll("dfn").map(textOf), questionsOf(section)].join("\n"),
    text: lines(section).join("\n"),
  }));
}

function terms(page: HTMLElement, address: string): Entry[] {
  return page.querySelectorAll("#words dt").map((term) => ({
    kind: "term",
    address: `${address}#${term.id}`,
    title: textOf(term),
    summary: textOf(term.nextElementSibling),
    keywords: questionsOf(term),
    text: "",
  }));
}

/** Marks the headings that several pages have, whose results would look alike. */
function markSharedTitles(sections: Entry[]): Entry[] {
  const isShared = (entry: Entry) => sections.some((other) => other !== entry && other.title === entry.title);
  return sections.map((entry) => (entry.page && isShared(entry) ? { ...entry, hasSharedTitle: true } : entry));
}

function manualSections(address: string, lang: Lang): Entry[] {
  const article = readPage(address).querySelector("article");
  const title = textOf(article?.querySelector("h1"));
  const name = basename(address, ".html");
  const flags = {
    ...(article?.getAttribute("lang") !== lang && { isUntranslated: true }),
    ...(CONTRIBUTOR_PAGES.includes(name) && { isForContributors: true }),
  };
  const keywords = Object.hasOwn(GUIDE_QUESTIONS, name) && GUIDE_QUESTIONS[name][lang].replaceAll(" | ", "\n");
  const entries: Entry[] = [];
  for (const child of article?.children ?? []) {
    const empty = { kind: "manual", summary: "", keywords: "", text: "", ...flags } as const;
    if (child.matches("h1")) entries.push({ ...empty, address, title, ...(keywords && { isGuide: true, keywords }) });
    else if (child.matches("h2, h3")) entries.push({ ...empty, address: `${address}#${child.id}`, title: textOf(child), page: title });
    // The contributors' pages are found by their headings, so that readers don't download their text.
    else if (!flags.isForContributors) entries[entries.length - 1].text += `${lines(child).join("\n")}\n`;
  }
  return entries;
}

function libraryEntries(firstPart: HTMLElement, lang: Lang): Entry[] {
  const introductions = firstPart.querySelectorAll("highwater-figure").map((figure) => `${lang}/${figure.getAttribute("scenario")}.html`);
  // An unlisted scenario would repeat the result of the one that replaces it.
  const unlisted = data.scenarios.filter(({ isListed }) => !isListed).map(({ slug }) => `${lang}/${slug}.html`);
  return data[lang].searchEntries
    .filter((entry) => !unlisted.includes(entry.address))
    .map((entry) => (introductions.includes(entry.address) ? { ...entry, isIntroduction: true } : entry));
}

function entries(lang: Lang): Entry[] {
  const manual = lang === "ko" ? "docs/ko" : "docs";
  const learn = learnPages(lang).map(({ path, address }) => ({ page: readPage(path), address }));
  const pages = readdirSync(join(staging, manual)).filter((name) => name.endsWith(".html") && name !== "index.html" && !(basename(name, ".html") in MOVED_PAGES)).sort();
  return [
    ...libraryEntries(learn[0].page, lang),
    ...terms(learn[0].page, learn[0].address),
    ...learn.flatMap(({ page, address }) => chapters(page, address)),
    ...chapters(readPage(`${lang}/myths.html`), `${lang}/myths.html`),
    ...markSharedTitles(pages.flatMap((name) => manualSections(`${manual}/${name}`, lang))),
  ];
}

export function writeSearchEntries(): void {
  for (const lang of ["en", "ko"] as const) {
    const all = entries(lang);
    write(`search/${lang}.json`, JSON.stringify(all));
    // For the Write page's picker, which the embed archive has too.
    write(`note-search/${lang}.json`, JSON.stringify(all.filter(({ kind }) => kind === "scenario")));
  }
}
