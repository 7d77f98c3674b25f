// The dialog in which an author chooses a figure of the library.

import { button, element } from "../../../elements/figure/dom.ts";
import type { Index } from "../../search/index.ts";
import type { Lang } from "../../../publish/share/subject.ts";
import { loadSearchBundle } from "../bundles.ts";
import { lang, messages } from "./messages.ts";

export interface Library {
  /** The listed figures. `controls` are those of the figure's own page. */
  figures: Record<Lang, { name: string; title: string; summary: string; controls: string }[]>;
  texts: Record<string, string>;
}

let index: Promise<Index> | undefined;

/** The site's search, with the entries of the library alone. */
function search(query: string): Promise<string[] | undefined> {
  index ??= loadSearchBundle().then(({ loadIndex }) => loadIndex(new URL(`note-search/${lang}.json?${BUILD_ID}`, import.meta.url)));
  return index.then((loaded) => loaded.search(query).map(({ entry }) => entry.address), () => (index = undefined));
}

export function pickFigure({ figures }: Library, insert: (name: string, controls: string) => void): void {
  const dialog = element("dialog", { class: "picker", "aria-label": messages.insertFigure });
  // The embed archive has only the first scene of each figure.
  const scene = "highwaterEmbedOnly" in globalThis ? "1" : "card";
  const choices = new Map(figures[lang].map(({ name, title, summary, controls }) => {
    const choice = button("", () => {
      dialog.close();
      insert(name, controls);
    });
    const picture = element("img", { loading: "lazy", src: `${lang}/${name}-${scene}.svg`, alt: "", width: "768", height: "430" });
    choice.append(picture, element("b", {}, title), " ", element("code", {}, name), " ", element("span", {}, summary));
    return [`${lang}/${name}.html`, choice];
  }));
  const list = element("div", {}, ...choices.values());
  const field = element("input", { type: "search", placeholder: messages.filter, "aria-label": messages.filter });
  const update = async () => {
    const query = field.value.trim();
    // On a slow link, the figures that don't match must not pass for results.
    list.replaceChildren(element("progress", { "aria-label": messages.filter }));
    const addresses = query ? await search(query) : [...choices.keys()];
    if (query !== field.value.trim()) return;
    const named = `${lang}/${query}.html`;
    const found = [...new Set([named, ...addresses ?? []])].flatMap((address) => choices.get(address) ?? []);
    list.replaceChildren(...(found.length > 0 ? found : [element("p", { role: "status" }, addresses ? messages.noFigures : messages.searchNotLoaded)]));
    list.scrollTop = 0;
  };
  field.addEventListener("input", () => void update());
  dialog.append(element("header", {}, field, button(messages.close, () => dialog.close())), list);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.appendChild(dialog).showModal();
}
