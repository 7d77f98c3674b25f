// The language of the pages that exist once per language.

import { store, stored } from "./storage.ts";

const STORAGE_KEY = "highwater.lang";

export const rememberLanguage = (lang: string): void => store(STORAGE_KEY, lang);

export function preferredLanguage(): string {
  const languages = [stored(STORAGE_KEY), ...navigator.languages].map((lang) => lang?.slice(0, 2));
  return languages.find((lang) => lang === "ko" || lang === "en") ?? "en";
}

/** The page's translation, if the reader should get that instead. Only pages at the top of the site negotiate. */
export function translatedPage(root: URL): URL | undefined {
  // The hreflang links can be absolute, and would lead from a copy of the site to the published one.
  const alternate = document.querySelector<HTMLMetaElement>("meta[name=translation]");
  const query = new URLSearchParams(location.search);
  const isAtTop = new URL(".", location.href).href === root.href;
  const wanted = query.get("lang") ?? (isAtTop ? preferredLanguage() : undefined);
  if (!alternate || alternate.lang !== wanted) return undefined;
  const target = new URL(alternate.content, location.href);
  query.delete("lang");
  for (const [name, value] of query) target.searchParams.append(name, value);
  target.hash = location.hash;
  return target;
}
