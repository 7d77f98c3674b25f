// The template engine. Values are escaped unless they are `raw`, and printing an unknown one is an error.

import { fileURLToPath } from "node:url";

import { Liquid } from "liquidjs";

export const liquid = new Liquid({
  root: ["../../pages/templates", "../../pages/learn"].map((folder) => fileURLToPath(new URL(folder, import.meta.url))),
  extname: ".liquid",
  cache: true,
  outputEscape: "escape",
  strictFilters: true,
  strictVariables: true,
  // A condition may test an optional value.
  lenientIf: true,
});
