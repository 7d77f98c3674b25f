// The entry point of figure-page.js: a page with one figure, configured by its URL.
//
//   two-crashes.html#side=2&scene=4      figure.html#lang=en&text=scenario%20mine…

import { element, whenParsed } from "./dom.ts";
import { assetUrl, canFetch, moduleUrl } from "./site.ts";

if (window.self !== window.top) document.documentElement.classList.add("framed");

document.head.append(
  canFetch
    ? element("link", { rel: "preload", as: "fetch", crossorigin: "", href: moduleUrl })
    : element("link", { rel: "preload", as: "script", href: assetUrl("engine") }),
);

whenParsed(() => {
  const figure = document.querySelector("highwater-figure");
  const parameters = new Map([...new URLSearchParams(location.search), ...new URLSearchParams(location.hash.slice(1))]);
  for (const [name, value] of parameters) {
    if (["scenario", "settings", "controls", "side", "scene", "lang", "theme"].includes(name)) figure?.setAttribute(name, value);
  }
  const text = parameters.get("text");
  if (text) void figure?.play(text);
});
