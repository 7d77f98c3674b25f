// The "⋯" menu: the current scene in the workbench, as a table, in the other language, or as a snippet to embed.

import type { Outline, Player } from "wasm:player";

import pictureCss from "../../crates/figure/src/picture.css";
import diagramCss from "../../crates/scene/src/diagram.css";
import { button, element } from "./dom.ts";
import { base } from "./site.ts";
import type { View } from "./view.ts";

export interface Source {
  text: string;
  /** Set for a scenario of the library. */
  slug?: string;
  lang: "ko" | "en";
}

interface Context extends Source {
  player: Player;
  outline: Outline;
  /** Counted from 0. */
  scene: number;
}

const LANGUAGES = { ko: "한국어", en: "English" };
const ENTITIES: Record<string, string> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };
const escapeHtml = (text: string) => text.replace(/[&<>"]/g, (character) => ENTITIES[character]);

/** The attributes that open a figure as it is now. */
function currentAttributes({ outline: { side, settings, controls }, scene }: Context): [string, string][] {
  const all = { side: String(side + 1), scene: String(scene + 1), settings, controls: controls.map(({ name }) => name).join() };
  return Object.entries(all).filter(([, value]) => value !== "");
}

function pageUrl(context: Context): string {
  const { slug, text, lang } = context;
  const position = new URLSearchParams(currentAttributes(context)).toString();
  if (slug) return `${base}${lang}/${slug}.html#${position}`;
  return `${base}figure.html#${position}&lang=${lang}&text=${encodeURIComponent(text)}`;
}

function workbenchUrl({ slug, text, lang, player, scene }: Context): string {
  const query = player.query(scene) + (slug ? "" : `&text=${encodeURIComponent(text)}`);
  return `${base}workbench.html?lang=${lang}#${slug ?? "own-text"}?${query}`;
}

/** What can be copied; undefined where a form doesn't exist for this scenario. */
function snippets(context: Context): [FigureLabel, string | undefined][] {
  const { slug, text, lang, player, outline: { title } } = context;
  const url = pageUrl(context);
  const script = `<script src="${base}figure.js" defer></script>`;
  const current = currentAttributes(context).map(([name, value]) => `${name}="${escapeHtml(value)}"`);
  const attributes = `lang="${lang}"${slug ? ` scenario="${slug}"` : ""} ${current.join(" ")}`;
  const frame = `width="768" height="430" style="border:0;max-width:100%" title="${escapeHtml(title)}" loading="lazy"`;
  return [
    ["CopyBlock", `\`\`\`hw\n${text.trim()}\n\`\`\`\n\n${script}\n`],
    ["CopyPicture", slug && `[![${title.replace(/[[\]\\]/g, "\\$&")}](${base}${lang}/${slug}.svg)](${url})`],
    ["CopyFrame", `<iframe src="${escapeHtml(url)}" ${frame}></iframe>`],
    ["CopyCodePen", `${script}\n\n<highwater-figure ${attributes}>${slug ? "" : escapeHtml(text)}</highwater-figure>`],
    ["CopyLink", url],
    ["CopyMermaid", player.sequence()],
  ];
}

function copyButton(label: string, copiedLabel: string, text: string): HTMLElement {
  const copy = button(label, async () => {
    try {
      await navigator.clipboard.writeText(text);
      copy.textContent = `✓ ${copiedLabel}`;
    } catch {
      // A frame may have no access to the clipboard.
      const field = element("textarea", { class: "wide", readonly: "", rows: "3", "aria-label": label }, text);
      copy.replaceWith(field);
      field.select();
    }
  });
  return copy;
}

function save(svg: string): void {
  const href = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  element("a", { href, download: "figure.svg" }).click();
  setTimeout(() => URL.revokeObjectURL(href), 1000);
}

export function menu(context: Context, view: View, host: HTMLElement): HTMLElement[] {
  const { player, scene, lang } = context;
  const labels = FIGURE_LABELS[lang];
  const other = lang === "ko" ? "en" : "ko";
  const showTable = () => {
    const table = element("div", { class: "wide" });
    table.innerHTML = player.table(scene);
    view.openPanel([button(labels.FigurePicture, () => view.closePanel(), { class: "wide" }), table]);
  };
  return [
    element("a", { href: workbenchUrl(context), target: "_blank", rel: "noopener" }, labels.FigureTakeOver),
    button(labels.FigureTable, showTable),
    button(LANGUAGES[other], () => host.setAttribute("lang", other), { lang: other }),
    button(labels.SavePicture, () => save(player.file(scene, pictureCss + diagramCss))),
    element("h4", {}, labels.CopyFor),
    ...snippets(context).flatMap(([label, text]) => (text ? copyButton(labels[label], labels.Copied, text) : [])),
  ];
}
