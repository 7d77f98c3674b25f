// Writes a page from a template of `web/pages/templates`, with the values that every page has.

import type { Lang } from "../../publish/share/subject.ts";
import { catalogs, LANGUAGES, otherLanguage } from "./catalogs.ts";
import { liquid } from "./liquid.ts";
import { write } from "./site.ts";

/** The address of Learn or the library. The Korean page is at the top of the site, where it needs `?lang` to stay Korean. */
export const address = (name: string, lang: Lang): string => (lang === "ko" ? `${name}.html?lang=ko` : `en/${name}.html`);

/** The path from a page to the top of the site. */
export const rootOf = (path: string): string => "../".repeat(path.split("/").length - 1);

const navigation = LANGUAGES.map((lang) => {
  const sections = {
    Playground: `index.html?lang=${lang}`,
    Learn: address("learn", lang),
    Library: address("library", lang),
    Cluster: `before.html?lang=${lang}`,
    Write: `write.html?lang=${lang}`,
    Manual: lang === "ko" ? "docs/ko/index.html" : "docs/index.html",
  };
  return { lang, links: Object.entries(sections).map(([section, address]) => ({ section, address, text: catalogs[lang][`PlayNav${section}`] })) };
});

/** `values` are also visible in the templates that `template` renders. */
export function writePage(path: string, template: string, lang: Lang, values: object = {}): void {
  const globals = { lang, other: otherLanguage(lang), root: rootOf(path), texts: catalogs[lang], catalogs, navigation, ...values };
  write(path, liquid.renderFileSync(template, {}, { globals }) as string);
}
