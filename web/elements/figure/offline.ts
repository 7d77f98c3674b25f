// The script of a page that is one file. offline.html also has a list of scenarios to choose from.

import "./main.ts";

import { PAGE_CSS } from "../../publish/export/page-style.ts";
import { RUNTIME_ID } from "../../publish/export/runtime.ts";
import { styleSheet } from "./dom.ts";
import { applyParameters } from "./parameters.ts";
import { base, canFetch } from "./site.ts";

const page = document.documentElement;
const figure = document.querySelector("highwater-figure");
const list = document.querySelector<HTMLSelectElement>("select.scenarios");

// offline.html also loads this script from its folder. If that works, the site is there, and its policy may block inline styles.
if (document.currentScript?.id !== RUNTIME_ID) {
  document.adoptedStyleSheets = [styleSheet(PAGE_CSS)];
  if (canFetch) page.dataset.site = base;
}
page.classList.toggle("framed", window.self !== window.top);

if (figure && list?.disabled) {
  list.disabled = false;
  applyParameters(figure);
  list.value = figure.getAttribute("scenario") ?? list.value;
  list.addEventListener("change", () => figure.setAttribute("scenario", list.value));
}
