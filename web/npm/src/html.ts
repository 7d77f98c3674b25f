// `highwater html`: a note or a scenario as a page that is one file.

import { existsSync, readFileSync } from "node:fs";

import { figureWithPoster, singleFile } from "../../publish/export/html.ts";
import { RUNTIME_ASSET, RUNTIME_ID, RUNTIME_PREFIX } from "../../publish/export/runtime.ts";
import type { Note } from "../../publish/note/render.ts";
import { NOTE_CSS } from "../../publish/note/style.ts";
import { languageOf } from "../../publish/note/syntax.ts";
import { type Attributes, toRenderOptions } from "./attributes.ts";
import type { CompiledFigure } from "./compile.ts";
import { draw, parse, releaseSettings, relevantControls, render } from "./engine.ts";
import type { Source } from "./sources.ts";

function readRuntime(): string {
  const script = readFileSync(new URL(`../assets/${RUNTIME_ASSET}`, import.meta.url), "utf8");
  return JSON.parse(script.trim().slice(RUNTIME_PREFIX.length)) as string;
}

/** Whether a text is a page that Highwater wrote. */
export const isOwnPage = (text: string): boolean => text.includes(`<script id="${RUNTIME_ID}">`);

export function notePage({ title, toHtml }: Note, lang: string, figures: CompiledFigure[]): string {
  const body = toHtml(figures.map(({ text, attributes, picture }) => figureWithPoster(text, attributes, picture)));
  return singleFile({ lang, title, body, css: NOTE_CSS, runtime: readRuntime() });
}

/** A library scenario plays the release of its page. Without chosen controls, a figure gets those that change its outcome. */
export function scenarioPage({ text, file }: Source, overrides: Attributes): string {
  const namesVersion = /(^|&)(kafka|gen|metadata|elr)=/.test(overrides.settings ?? "");
  const release = existsSync(file) || namesVersion ? "" : releaseSettings(text);
  const settings = [release, overrides.settings].filter(Boolean).join("&");
  const lang = overrides.lang ?? languageOf(render(text).captions.join(""));
  const controls = overrides.controls ?? (parse(text).controls.join() || relevantControls(text, settings));
  const attributes = { ...overrides, lang, settings, controls };
  const picture = draw(text, toRenderOptions(attributes));
  return singleFile({ lang, title: picture.title, body: figureWithPoster(text, attributes, picture), runtime: readRuntime() });
}
