// The texts that the Share dialog offers. An author's text is escaped for each of them.

import { withLength } from "./length.ts";
import type { SharedFigure, SharedRun, Subject } from "./subject.ts";

export interface Target {
  subject: Subject;
  /** The address of the site that readers load. */
  base: string;
  /** Whether it opens at the current scene or position instead of the start. */
  atMoment: boolean;
}

/** 430 px, or 560 px in a column where a figure uses its narrow layout. An inline style can't have a container query. */
const FRAME_STYLE = "border:0;max-width:768px;height:clamp(430px,(520px - 100cqw)*999,560px)";

const NAMED_ENTITIES: Record<string, string> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** Braces and brackets are template syntax in Vue, MDX, Liquid and Tistory. */
const escapeHtml = (text: string) => text.replace(/[&<>"{}[\]`\n]/g, (c) => NAMED_ENTITIES[c] ?? `&#${c.charCodeAt(0)};`);

const escapeMarkdown = (text: string) => text.replace(/\s+/g, " ").replace(/[\\`*_{}[\]<>&!|~$"]/g, "\\$&");

const markdownUrl = (url: string) => url.replaceAll("(", "%28").replaceAll(")", "%29");

type Attributes = Record<string, string | undefined>;

const present = (attributes: Attributes) => Object.entries(attributes).filter((entry): entry is [string, string] => Boolean(entry[1]));

function tag(name: string, attributes: Attributes): string {
  return `<${name}${present(attributes).map(([key, value]) => ` ${key}="${escapeHtml(value)}"`).join("")}></${name}>`;
}

const script = (src: string) => `<script src="${escapeHtml(src)}" defer></script>`;

function figureState({ side, scene, settings, controls, lang }: SharedFigure, atMoment: boolean): Attributes {
  return { lang, side: String(side + 1), scene: atMoment && scene > 0 ? String(scene + 1) : undefined, settings, controls };
}

const fragmentOf = (run: SharedRun, atMoment: boolean) => (atMoment ? run.fragment : run.startFragment);

/** The address of a page with the subject. `framed` leaves out what doesn't fit into a frame. */
export function link({ subject, base, atMoment }: Target, framed = false): string {
  if (subject.kind === "run") return `${base}?${framed ? "embed=1&" : ""}lang=${subject.lang}#${fragmentOf(subject, atMoment)}`;
  const { slug, text, lang } = subject;
  const state = figureState(subject, atMoment);
  const hasOwnPage = slug && !("highwaterEmbedOnly" in globalThis);
  // The text comes first, since a link that ends with its punctuation is cut short by chat programs.
  const parameters = hasOwnPage ? { ...state, lang: undefined } : { ...(slug ? { scenario: slug } : { text }), ...state };
  const query = new URLSearchParams(present(parameters));
  return `${base}${hasOwnPage ? `${lang}/${slug}` : "figure"}.html#${slug ? query.toString() : withLength(query)}`;
}

/** Where a page's policy blocks the styles, the attributes give a frame that fits any column. */
export function frame(target: Target): string {
  const attributes = { title: target.subject.title, width: "100%", height: "560", style: FRAME_STYLE, loading: "lazy", src: link(target, true) };
  return `<div style="container-type:inline-size;width:100%">${tag("iframe", attributes)}</div>`;
}

export function customElement({ subject, base, atMoment }: Target): string {
  if (subject.kind === "run") {
    const [path, settings] = fragmentOf(subject, atMoment).split("?");
    const attributes = { title: subject.title, lang: subject.lang, scenario: path.split("/").at(-1), settings };
    return `${script(`${base}embed.js`)}\n${tag("highwater-play", attributes)}`;
  }
  const source = subject.slug ? { scenario: subject.slug } : { "data-source": encodeURIComponent(subject.text) };
  return `${script(`${base}figure.js`)}\n${tag("highwater-figure", { ...figureState(subject, atMoment), ...source })}`;
}

/** A Markdown code block that no backticks in the text can end. */
export function fenced(info: string, text: string): string {
  const longest = (text.match(/`+/g) ?? []).reduce((length, run) => Math.max(length, run.length), 2);
  const fence = "`".repeat(longest + 1);
  return `${fence}${info}\n${text.trim()}\n${fence}\n`;
}

/** Only the plugins read options, and some generators don't take a fence with options for a code block. */
export function block({ subject, base, atMoment }: Target, text: string, withOptions: boolean): string {
  const state = subject.kind === "figure" ? figureState(subject, atMoment) : { lang: subject.lang, settings: subject.settings };
  const options = present(withOptions ? state : {}).map(([name, value]) => ` ${name}=${value}`);
  return `${fenced(`hw${options.join("")}`, text)}\n${script(`${base}figure.js`)}\n`;
}

export function markdownLink(target: Target): string {
  return `[${escapeMarkdown(target.subject.title)}](${markdownUrl(link(target))})`;
}

export function markdownPicture(target: Target, file: string): string {
  return `[![${escapeMarkdown(target.subject.title)}](${file})](${markdownUrl(link(target))})`;
}
