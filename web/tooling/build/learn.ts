// Writes Learn: a page for each of its three parts, with the glossary, from the templates in `web/pages/learn`.

import { readFileSync } from "node:fs";

import { buildSync } from "esbuild";
import { parse } from "node-html-parser";

import type { Lang } from "../../publish/share/subject.ts";
import { LANGUAGES, otherLanguage } from "./catalogs.ts";
import { data } from "./data.ts";
import { address, rootOf, writePage } from "./page.ts";
import { isRelease, staging } from "./site.ts";

/** The template of each part, by the name of its page. */
const PARTS = { learn: "basics", "learn-failures": "failures", "learn-consumers": "consumers" };

/** The file of each part, and the address that links use. */
export function learnPages(lang: Lang): { path: string; address: string }[] {
  return Object.keys(PARTS).map((name) => ({ path: lang === "ko" ? `${name}.html` : `en/${name}.html`, address: address(name, lang) }));
}

function outline(file: string) {
  const part = parse(readFileSync(`pages/learn/${file}`, "utf8"));
  return {
    file,
    heading: part.querySelector("h1, h2")?.textContent,
    lead: part.querySelector(".lead")?.firstChild?.textContent.trim(),
    id: part.querySelector("header")?.id,
    chapters: part.querySelectorAll("section[id]").map((section) => ({ id: section.id, heading: section.querySelector("h2")?.innerHTML })),
  };
}

export function writeLearn(buildId: string): void {
  buildSync({ entryPoints: ["pages/learn/story.js"], bundle: true, minify: isRelease, outdir: staging, target: "es2020" });
  for (const lang of LANGUAGES) {
    const parts = Object.values(PARTS).map((name, index) => ({ ...outline(`${lang}/${name}.html`), ...learnPages(lang)[index] }));
    const [glossary, questions] = ["glossary", "questions"].map((name) => outline(`${lang}/${name}.html`));
    const labels = JSON.parse(readFileSync(`../crates/catalog/learn/${lang}.json`, "utf8")) as object;
    const write = (path: string, index: number) => {
      const [part, next] = [parts[index], parts.at(index + 1) ?? null];
      const translation = rootOf(path) + learnPages(otherLanguage(lang))[index].address;
      writePage(path, "learn", lang, { ...data[lang], buildId, parts, part, next, glossary, questions, labels, title: part.heading, about: part.lead, translation });
    };
    parts.forEach(({ path }, index) => write(path, index));
    // A released address.
    if (lang === "en") write("en/index.html", 0);
  }
}
