// Writes learn.html: a course in three parts and a glossary, from the templates in `web/pages/learn`.

import { readFileSync } from "node:fs";

import { buildSync } from "esbuild";
import { parse } from "node-html-parser";

import type { Lang } from "../../publish/share/subject.ts";
import { otherLanguage } from "./catalogs.ts";
import { data } from "./data.ts";
import { address, rootOf, writePage } from "./page.ts";
import { isRelease, staging } from "./site.ts";

const PARTS = ["basics", "failures", "consumers", "glossary"];

/** `en/index.html` is a released address. */
const PAGES: [string, Lang][] = [["learn.html", "ko"], ["en/learn.html", "en"], ["en/index.html", "en"]];

function outline(file: string) {
  const part = parse(readFileSync(`pages/learn/${file}`, "utf8"));
  return {
    file,
    heading: part.querySelector("h1, h2")?.textContent,
    lead: part.querySelector(".lead")?.firstChild?.textContent.trim(),
    chapters: part.querySelectorAll("section[id]").map((section) => ({ id: section.id, heading: section.querySelector("h2")?.innerHTML })),
  };
}

export function writeLearn(buildId: string): void {
  buildSync({ entryPoints: ["pages/learn/story.js"], bundle: true, minify: isRelease, outdir: staging, target: "es2020" });
  for (const [path, lang] of PAGES) {
    const parts = PARTS.map((name) => outline(`${lang}/${name}.html`));
    const translation = rootOf(path) + address("learn", otherLanguage(lang));
    const questions = outline(`${lang}/questions.html`);
    const labels = JSON.parse(readFileSync(`../crates/catalog/learn/${lang}.json`, "utf8")) as object;
    writePage(path, "learn", lang, { ...data[lang], buildId, parts, questions, labels, title: parts[0].heading, about: parts[0].lead, translation });
  }
}
