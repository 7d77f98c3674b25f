// The script of offline.html: a figure, and a list of scenarios to choose from.

import "./main.ts";

import { styleSheet } from "./dom.ts";
import pageCss from "./page.css";

document.adoptedStyleSheets = [styleSheet(pageCss)];

const list = document.querySelector("select");
if (list) list.value = document.querySelector("highwater-figure")?.getAttribute("scenario") ?? list.value;
list?.addEventListener("change", () => document.querySelector("highwater-figure")?.setAttribute("scenario", list.value));
