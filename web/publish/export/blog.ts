// The script for a blog's skin is one file with the element, the engine, one catalog and the library.

import { statementsOf } from "../../elements/figure/statements.ts";
import { type Attributes, escapeHtml, present, tag } from "./markup.ts";

/** A figure as a code block of Tistory. Its options become attributes, which the script reads. */
export function codeBlock(text: string, options: Attributes): string {
  const attributes = Object.fromEntries(present(options).map(([name, value]) => [`data-highwater-${name}`, value]));
  return tag("pre", { "data-ke-type": "codeblock", ...attributes }, tag("code", {}, escapeHtml(statementsOf(text).trim())));
}

export const blogScriptName = (lang: string): string => `highwater-${lang}.js`;

/**
 * The lines for the skin's HTML, which load the file only on a page with a figure. The address is in an attribute,
 * where a service can rewrite it to its upload server, and the type keeps a browser from loading it.
 */
export const skinSnippet = (lang: string): string => String.raw`<script id="highwater-file" type="text/plain" src="./images/${blogScriptName(lang)}"></script>
<script>
addEventListener("DOMContentLoaded", () => {
  const isScenario = (block) => /^\s*scenario\s+[a-z0-9-]+/m.test(block.innerText);
  if (!Array.from(document.querySelectorAll("pre")).some(isScenario)) return;
  const script = document.createElement("script");
  script.src = document.getElementById("highwater-file").src;
  document.head.append(script);
});
</script>
`;
