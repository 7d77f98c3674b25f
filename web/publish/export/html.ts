// A page that is one file: offline.html, a saved figure or a note.

import { statementsOf } from "../../elements/figure/statements.ts";
import { type Attributes, escapeHtml, startTag, tag } from "./markup.ts";
import { PAGE_CSS } from "./page-style.ts";
import { RUNTIME_ID } from "./runtime.ts";

interface Page {
  lang: string;
  title: string;
  /** HTML. */
  body: string;
  /** Rules that follow those of every page. */
  css?: string;
  runtime: string;
  /** HTML with scripts that need the runtime. */
  scripts?: string;
  /** The public address of Highwater, for the links to the playground and the editor. */
  site?: string;
}

export function singleFile({ lang, title, body, css = "", runtime, scripts = "", site }: Page): string {
  return `<!doctype html>
${startTag("html", { lang, "data-site": site })}
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${escapeHtml(title)}</title>
<link rel="icon" href="data:," />
<style>${PAGE_CSS}${css}</style>
</head>
<body>
<main>${body}</main>
${tag("script", { id: RUNTIME_ID }, runtime)}${scripts}
</body>
</html>
`;
}

export const svgUrl = (svg: string): string => `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;

export interface Poster {
  svg: string;
  captions: string[];
  /** The scene that is drawn, counted from 1. */
  scene: number;
}

/** A figure with its poster. Without JavaScript, its captions follow. */
export function figureWithPoster(text: string, attributes: Attributes, { svg, captions, scene }: Poster): string {
  const poster = startTag("img", { src: svgUrl(svg), alt: captions[scene - 1], width: "768", height: "430" });
  const list = tag("ol", {}, captions.map((caption) => tag("li", {}, escapeHtml(caption))).join(""));
  return tag("highwater-figure", { ...attributes, "data-source": encodeURIComponent(statementsOf(text)) }, poster) + tag("noscript", {}, list);
}
