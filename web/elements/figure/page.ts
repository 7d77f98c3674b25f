// The entry point of figure-page.js: a page with one figure, configured by its URL.

import { preferredLanguage } from "../../pages/shared/language.ts";
import { element, whenParsed } from "./dom.ts";
import { applyParameters, parameters } from "./parameters.ts";
import { assetUrl, canFetch, moduleUrl } from "./site.ts";

const page = document.documentElement;
const isFramed = window.self !== window.top;

if (isFramed) page.classList.add("framed");
if (page.hasAttribute("data-any-language")) page.lang = parameters.get("lang") ?? preferredLanguage();

// Such a figure has no stored scenes.
if (["text", "z", "before"].some((name) => parameters.has(name))) {
  document.head.append(
    canFetch
      ? element("link", { rel: "preload", as: "fetch", crossorigin: "", href: moduleUrl })
      : element("link", { rel: "preload", as: "script", href: assetUrl("engine") }),
  );
}

whenParsed(() => {
  const figure = document.querySelector("highwater-figure");
  if (!figure) return;
  // The page's release and controls belong to its own scenario. In a frame, the author chooses the controls.
  const isOwnScenario = !["scenario", "text", "z"].some((name) => parameters.has(name));
  if (!isOwnScenario || parameters.has("settings")) {
    figure.removeAttribute("settings");
    document.querySelector(".release")?.remove();
  }
  const controls = figure.closest("main")?.dataset.controls;
  if (controls && isOwnScenario && !isFramed) figure.setAttribute("controls", controls);
  applyParameters(figure);
});
