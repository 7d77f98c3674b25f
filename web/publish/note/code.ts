// Colors code blocks.

import highlighter from "highlight.js/lib/common";
import dockerfile from "highlight.js/lib/languages/dockerfile";
import gradle from "highlight.js/lib/languages/gradle";
import groovy from "highlight.js/lib/languages/groovy";
import properties from "highlight.js/lib/languages/properties";
import protobuf from "highlight.js/lib/languages/protobuf";
import scala from "highlight.js/lib/languages/scala";

for (const [name, language] of Object.entries({ dockerfile, gradle, groovy, properties, protobuf, scala })) highlighter.registerLanguage(name, language);

/** Some grammars need quadratic time, so longer blocks and lines get no colors. */
const MAX_LENGTH = 20_000;
const LONG_LINE = /^.{1000}/m;

/** Other programs draw or run the blocks of these languages. */
export const DRAWN_LANGUAGE = /^(mermaid|plantuml|puml|dot|graphviz|d2|goat|flow|sequence|markmap|chart|vega.*|math|latex|katex|geojson|topojson|stl|dataview.*|query|tasks|base|toc|table-of-contents|ad-.*|\{.*)$/i;

/** Returns HTML, or nothing if the code stays plain. */
export function highlight(code: string, language: string): string {
  if (!highlighter.getLanguage(language) || code.length > MAX_LENGTH || LONG_LINE.test(code)) return "";
  return highlighter.highlight(code, { language, ignoreIllegals: true }).value;
}
