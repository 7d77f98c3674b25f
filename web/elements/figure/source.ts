// Finds the text of a figure's scenario, and its stored scenes.

import { expandText } from "wasm:player";

import { gunzipText, hasInlineModule, loadPlayer, loadText } from "./assets.ts";
import { libraryReference } from "./reference.ts";
import { scenesAsset, scenesAttribute, type StoredScenes } from "./stored/format.ts";

export interface Source {
  text: string;
  /** Set for a scenario of the library. */
  slug?: string;
  /** The controls and the side of a block that names a library figure. */
  controls?: string;
  shownSide?: string;
  lang: "ko" | "en";
}

export function decodeSource(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch (cause) {
    throw new Error("data-source is not percent-encoded UTF-8", { cause });
  }
}

/** Loads the library figure that a text names. If the library has none, the text is reported as an incomplete scenario. */
async function resolveReference(source: Source): Promise<Source> {
  const reference = libraryReference(source.text);
  if (!reference) return source;
  return loadText(`scenario-${reference.name}`).then((text) => ({ ...source, text, slug: reference.name, controls: reference.controls, shownSide: reference.side }), () => source);
}

function slugOf(figure: HTMLElement): string {
  const slug = figure.getAttribute("scenario") ?? "two-crashes";
  if (!/^[a-z0-9-]+$/.test(slug)) throw new Error(`scenario="${slug}"`);
  return slug;
}

/** The figure's own text, else that of a link, else the file in `src`, else a scenario of the library. */
export async function readSource(figure: HTMLElement, text: string, lang: Source["lang"]): Promise<Source> {
  if (text) return resolveReference({ text, lang });
  const { compressed } = figure.dataset;
  if (compressed !== undefined) {
    await loadPlayer(lang);
    return { text: expandText(compressed, lang), lang };
  }
  const src = figure.getAttribute("src");
  if (src) {
    const response = await fetch(src);
    if (!response.ok) throw new Error(`${src}: ${response.status}`);
    return resolveReference({ text: await response.text(), lang });
  }
  const slug = slugOf(figure);
  return { text: await loadText(`scenario-${slug}`), slug, lang };
}

/** The scenes that a plugin has stored for the figure's text, or those of the library figure that it names. */
export async function readStored(figure: HTMLElement, text: string, lang: Source["lang"]): Promise<{ source: Source; scenes: StoredScenes } | undefined> {
  if (hasInlineModule() || figure.hasAttribute("before")) return undefined;
  const inline = figure.getAttribute(scenesAttribute(lang));
  const hasOtherSource = figure.hasAttribute("data-compressed") || figure.getAttribute("src");
  const reference = text || hasOtherSource ? libraryReference(text) : { name: slugOf(figure) };
  const json = reference ? await loadText(scenesAsset(lang, reference.name)) : inline && await gunzipText(inline);
  if (!json) return undefined;
  const scenes = JSON.parse(json) as StoredScenes;
  if (scenes.build !== BUILD_ID || (!reference && scenes.text.trim() !== text)) return undefined;
  return { source: { text: scenes.text, lang, slug: reference?.name, controls: reference?.controls, shownSide: reference?.side }, scenes };
}
