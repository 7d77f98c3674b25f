// Writes the library, the misunderstandings, and a page for each scenario and for each recording of a real cluster.

import { catalogs, LANGUAGES, otherLanguage } from "./catalogs.ts";
import { data } from "./data.ts";
import { address, rootOf, writePage } from "./page.ts";

export function writeLibrary(buildId: string): void {
  for (const lang of LANGUAGES) {
    const [texts, other] = [catalogs[lang], otherLanguage(lang)];
    const page = (path: string, template: string, translation: string, values: object) => {
      writePage(path, template, lang, { ...data[lang], ...values, buildId, translation: rootOf(path) + translation });
    };
    const library = lang === "ko" ? "library.html" : "en/library.html";
    page(library, "library", address("library", other), { title: texts.PlayNavLibrary, about: texts.SiteLibraryAbout });
    page(`${lang}/myths.html`, "myths", `${other}/myths.html`, { title: texts.SiteMythsTitle, about: texts.SiteMythsAbout, questions: `${lang}/questions.html` });
    data.scenarios.forEach(({ slug }, index, all) => {
      const next = (all.slice(index + 1).find(({ isListed }) => isListed) ?? all[0]).slug;
      page(`${lang}/${slug}.html`, "scenario", `${other}/${slug}.html`, { ...data[lang].scenarios[slug], slug, next });
    });
  }
  for (const recording of data.recordings) writePage(`played/${recording.name}.html`, "recording", "en", recording);
}
