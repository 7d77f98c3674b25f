// The texts that the Share dialog offers. An author's text is escaped for each of them.

import { type Attributes, escapeHtml, escapeMarkdown, present, tag } from "../export/markup.ts";
import { fenced } from "../note/syntax.ts";
import { withLength } from "./length.ts";
import type { OpenFigure } from "./player.ts";
import type { SharedRun, Subject } from "./subject.ts";

export interface Choices {
  subject: Subject;
  /** Whether it opens at the current scene or position instead of the start. */
  atMoment: boolean;
  /** The names of a figure's controls. */
  controls: string;
}

export interface Target extends Choices {
  /** The address of the site that readers load. */
  base: string;
  /** Whether that site is known to have a page for each library scenario. The embed files have none. */
  hasLibrary: boolean;
}

/** 430 px, or 560 px in a column where a figure uses its narrow layout. An inline style can't have a container query. */
const FRAME_STYLE = "border:0;max-width:768px;height:clamp(430px,(520px - 100cqw)*999,560px)";

const markdownUrl = (url: string) => url.replaceAll("(", "%28").replaceAll(")", "%29");

const script = (src: string) => `<script src="${escapeHtml(src)}" defer></script>`;

/** The attributes of the subject as a figure. An empty `controls` or `before` is not the same as none. */
export function figureState({ subject, atMoment, controls }: Choices, figure: OpenFigure | undefined = subject.kind === "figure" ? subject : undefined): Attributes {
  const { lang, settings, before } = subject;
  const side = subject.kind === "figure" ? String(subject.side + 1) : undefined;
  const scene = figure && atMoment && figure.scene !== figure.player.outline().opening ? { [figure.player.outline().counter]: String(figure.scene + 1) } : {};
  return { controls, before, lang, side, ...scene, settings: settings || undefined };
}

const fragmentOf = (run: SharedRun, atMoment: boolean) => (atMoment ? run.fragment : run.startFragment);

/** The address of a page with the subject. `framed` leaves out what doesn't fit into a frame. */
export function link(target: Target, framed = false): string {
  const { subject, base, atMoment } = target;
  if (subject.kind === "run") return `${base}?${framed ? `embed=1&lang=${subject.lang}` : `lang=${subject.lang}${subject.query}`}#${fragmentOf(subject, atMoment)}`;
  const { slug, compressed, lang } = subject;
  const state = figureState(target);
  const hasOwnPage = slug && target.hasLibrary;
  // The language comes first, so that a truncated link can say so in it.
  const parameters = hasOwnPage ? { ...state, lang: undefined } : { ...(slug ? { scenario: slug } : { lang, z: compressed }), ...state };
  const query = new URLSearchParams(present(parameters));
  return `${base}${hasOwnPage ? `${lang}/${slug}` : "figure"}.html#${slug ? query.toString() : withLength(query)}`;
}

/** Where a page's policy blocks the styles, the attributes give a frame that fits any column. */
export function frame(title: string, src: string): string {
  const attributes = { title, width: "100%", height: "560", style: FRAME_STYLE, loading: "lazy", allow: "fullscreen", src };
  return `<div style="container-type:inline-size;width:100%">${tag("iframe", attributes)}</div>`;
}

export function customElement(target: Target): string {
  const { subject, base, atMoment } = target;
  if (subject.kind === "run") {
    const [path, settings] = fragmentOf(subject, atMoment).split("?");
    const attributes = { title: subject.title, lang: subject.lang, scenario: path.split("/").at(-1), settings };
    return `${script(`${base}embed.js`)}\n${tag("highwater-play", attributes)}`;
  }
  const source = subject.slug ? { scenario: subject.slug } : { "data-source": encodeURIComponent(subject.text) };
  return `${script(`${base}figure.js`)}\n${tag("highwater-figure", { ...figureState(target), ...source })}`;
}

/** Only the plugins read options, and some generators don't take a fence with options for a code block. */
export function block(target: Target, text: string, withOptions: boolean): string {
  const options = present(withOptions ? figureState(target) : {}).map(([name, value]) => ` ${name}=${value || '""'}`);
  return `${fenced(`hw${options.join("")}`, text)}\n${script(`${target.base}figure.js`)}\n`;
}

export function markdownLink(target: Target): string {
  return `[${escapeMarkdown(target.subject.title)}](${markdownUrl(link(target))})`;
}

/** It links to the figure, if that has an address. */
export function markdownPicture(title: string, file: string, target?: Target): string {
  const picture = `![${escapeMarkdown(title)}](${file})`;
  return target ? `[${picture}](${markdownUrl(link(target))})` : picture;
}
