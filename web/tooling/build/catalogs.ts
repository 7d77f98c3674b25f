// The compiled catalogs in the site.

import { readFileSync } from "node:fs";

import type { Lang } from "../../publish/share/subject.ts";
import { hash, read } from "./site.ts";

export const LANGUAGES = ["ko", "en"] as const;

export const otherLanguage = (lang: Lang): Lang => (lang === "ko" ? "en" : "ko");

export const byLanguage = <T>(value: (lang: Lang) => T): Record<Lang, T> => ({ ko: value("ko"), en: value("en") });

export const catalogFiles = byLanguage((lang) => read(`words/${lang}.txt`).toString());

/** My cluster's catalog has the texts that the other one lacks. */
const clusterCatalog = (lang: Lang) => `words/cluster-${lang}.txt`;

export const catalogVersion = hash(LANGUAGES.flatMap((lang) => [clusterCatalog(lang), `words/${lang}.txt`]));

const keys = readFileSync("../crates/catalog/keys.txt", "utf8").match(/^\w+/gm) ?? [];

/** The texts by their keys. A catalog has a line for each key. */
export const catalogs = byLanguage((lang) => {
  const lines = read(clusterCatalog(lang)).toString().split("\n");
  const common = catalogFiles[lang].split("\n");
  return Object.fromEntries(keys.map((key, index) => [key, lines[index] === "" ? common[index] : lines[index]]));
});
