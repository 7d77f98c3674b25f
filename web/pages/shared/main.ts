// The entry point of site.js: redirects, the language link and the search.

import { whenParsed } from "../../elements/figure/dom.ts";
import { rememberLanguage, translatedPage } from "./language.ts";
import { movedPage } from "./moved.ts";
import { enableSearch } from "./search.ts";

const root = new URL(".", (document.currentScript as HTMLScriptElement).src);

function redirect(target: URL | undefined): void {
  if (!target) return;
  document.documentElement.hidden = true;
  location.replace(target);
}

redirect(movedPage(root) ?? translatedPage(root));
addEventListener("hashchange", () => redirect(movedPage(root)));

whenParsed(() => {
  const language = document.querySelector<HTMLAnchorElement>("a.language");
  language?.addEventListener("click", () => rememberLanguage(language.hreflang));
  enableSearch(root);
});
