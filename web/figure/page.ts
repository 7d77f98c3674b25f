// The entry point of figure-page.js: a page with one figure, configured by its URL.
//
//   two-crashes.html#side=2&scene=4      figure.html#lang=en&text=scenario%20mine…

import { isIncomplete } from "../share/length.ts";
import { preferredLanguage } from "../site/language.ts";
import { element, whenParsed } from "./dom.ts";
import { MESSAGES } from "./messages.ts";
import { assetUrl, canFetch, moduleUrl } from "./site.ts";

const page = document.documentElement;
const parameters = new URLSearchParams([...new Map([...new URLSearchParams(location.search), ...new URLSearchParams(location.hash.slice(1))])]);

if (window.self !== window.top) page.classList.add("framed");
if (page.hasAttribute("data-any-language")) page.lang = parameters.get("lang") ?? preferredLanguage();

document.head.append(
  canFetch
    ? element("link", { rel: "preload", as: "fetch", crossorigin: "", href: moduleUrl })
    : element("link", { rel: "preload", as: "script", href: assetUrl("engine") }),
);

whenParsed(() => {
  const figure = document.querySelector("highwater-figure");
  // The page's release belongs to its own scenario and settings.
  if (["scenario", "settings", "text"].some((name) => parameters.has(name))) {
    figure?.removeAttribute("settings");
    document.querySelector(".release")?.remove();
  }
  for (const [name, value] of parameters) {
    if (["scenario", "settings", "controls", "side", "scene", "lang", "theme"].includes(name)) figure?.setAttribute(name, value);
  }
  const text = parameters.get("text");
  if (text) void figure?.play(text);
  if (isIncomplete(new URLSearchParams(location.hash.slice(1)))) {
    figure?.before(element("p", { class: "incomplete", role: "alert" }, MESSAGES[page.lang === "ko" ? "ko" : "en"].linkIncomplete));
  }
});
