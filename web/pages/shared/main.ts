// The entry point of site.js: redirects, the language link, the search and the solved challenges.

import { whenParsed } from "../../elements/figure/dom.ts";
import { rememberLanguage, translatedPage } from "./language.ts";
import { movedPage } from "./moved.ts";
import { enableSearch } from "./search.ts";
import { stored } from "./storage.ts";

const root = new URL(".", (document.currentScript as HTMLScriptElement).src);

function redirect(target: URL | undefined): void {
  if (!target) return;
  document.documentElement.hidden = true;
  location.replace(target);
}

/** `web/wasm/src/prefs.rs` stores them. */
function markSolved(): void {
  const solved = stored("highwater.solved")?.split(",") ?? [];
  for (const mark of document.querySelectorAll<HTMLElement>("[data-challenge]")) mark.hidden = !solved.includes(mark.dataset.challenge ?? "");
}

redirect(movedPage(root) ?? translatedPage(root));
addEventListener("hashchange", () => redirect(movedPage(root)));
// Back restores the page without running this script again.
addEventListener("pageshow", markSolved);

whenParsed(() => {
  const language = document.querySelector<HTMLAnchorElement>("a.language");
  language?.addEventListener("click", () => rememberLanguage(language.hreflang));
  enableSearch(root);
});
