// The entry point of write.js.

import init, { installCatalog } from "wasm:editor";

import type { give } from "../../elements/figure/assets.ts";
import { button, element } from "../../elements/figure/dom.ts";
import { format } from "../../publish/share/text.ts";
import { rememberLanguage } from "../shared/language.ts";
import { fetchCatalog, moduleOptions } from "../worker/assets.ts";
import { lang, messages } from "./messages.ts";
import { WritePage } from "./page.ts";

declare const highwater: { give: typeof give };

function languageSwitch(): HTMLElement {
  const other = lang === "ko" ? "en" : "ko";
  return button(messages.otherLanguage, () => {
    rememberLanguage(other);
    location.search = `?lang=${other}`;
  }, { class: "language", lang: other });
}

async function start(main: HTMLElement): Promise<void> {
  try {
    const [catalog] = await Promise.all([fetchCatalog(lang), init(moduleOptions("editor"))]);
    installCatalog(lang, catalog);
    if (!customElements.get("highwater-figure")) throw new Error("could not load write-figure.js");
    // The preview would otherwise download the catalog again.
    highwater.give(lang, catalog);
    new WritePage(main);
  } catch (error) {
    main.replaceChildren(element("p", { class: "banner", role: "alert" }, format(messages.notLoaded, { reason: String(error) })));
  }
}

document.documentElement.lang = lang;
document.title = `${messages.title} — Highwater`;
document.querySelector(".brand")?.setAttribute("href", `index.html?lang=${lang}`);
document.querySelector(".site-header")?.append(languageSwitch());
const main = document.querySelector("main");
if (main) void start(main);
