// The dialog in which an author chooses a figure of the library.

import { button, element } from "../../../elements/figure/dom.ts";
import type { Entry } from "../../search/entry.ts";
import type { Index } from "../../search/index.ts";
import type { Lang } from "../../../publish/share/subject.ts";
import { format } from "../../../publish/share/text.ts";
import { loadSearchBundle } from "../bundles.ts";
import { lang, messages } from "./messages.ts";

export interface Library {
  /** The listed figures. */
  figures: Record<Lang, { name: string; title: string; summary: string; sides: string[] }[]>;
  texts: Record<string, string>;
}

const SUGGESTIONS_MAX = 6;

let index: Promise<Index> | undefined;

/** The site's search, with the entries of the library alone. */
function search(find: (index: Index) => Entry[]): Promise<string[] | undefined> {
  index ??= loadSearchBundle().then(({ loadIndex }) => loadIndex(new URL(`note-search/${lang}.json?${BUILD_ID}`, import.meta.url)));
  return index.then((loaded) => find(loaded).map(({ address }) => address), () => (index = undefined));
}

function card({ name, title, summary, sides }: Library["figures"][Lang][number], text: string, insert: () => void): HTMLElement {
  // The embed archive has only the first scene of each figure.
  const scene = "highwaterEmbedOnly" in globalThis ? "1" : "card";
  const picture = element("img", { loading: "lazy", src: `${lang}/${name}-${scene}.svg`, alt: "", width: "768", height: "430" });
  const choice = button("", insert, { class: "choice" });
  choice.append(picture, element("b", {}, title), " ", element("code", {}, name), " ", element("span", {}, summary));
  // The summary describes one side, and the author's paragraph may be about the other.
  if (sides.length > 0) choice.append(" ", element("span", {}, format(messages.sides, { sides: sides.join(" ↔ ") })));
  const play = button(messages.play, () => {
    const figure = element("highwater-figure", { "data-source": encodeURIComponent(text) });
    root.prepend(figure);
    picture.remove();
    play.replaceWith(button(messages.insert, insert, { class: "primary" }));
    root.scrollIntoView({ block: "nearest" });
    figure.addEventListener("highwater-scene", () => figure.shadowRoot?.querySelector<HTMLElement>(".go")?.focus({ preventScroll: true }), { once: true });
    void figure.next();
  }, { class: "play" });
  const root = element("div", { class: "figure-card" }, choice, play);
  return root;
}

/** Until something is searched, the figures that fit the paragraph come first. */
export function pickFigure({ figures, texts }: Library, paragraph: string, insert: (name: string) => void): void {
  const dialog = element("dialog", { class: "picker", "aria-label": messages.insertFigure });
  const choices = new Map(figures[lang].map((figure) => [`${lang}/${figure.name}.html`, card(figure, texts[figure.name], () => {
    dialog.close();
    insert(figure.name);
  })]));
  const list = element("div");
  const field = element("input", { type: "search", placeholder: messages.filter, "aria-label": messages.filter });
  const update = async () => {
    const query = field.value.trim();
    // On a slow link, the figures that don't match must not pass for results.
    list.replaceChildren(element("progress", { "aria-label": messages.filter }));
    const addresses = query || paragraph ? await search((loaded) => (query ? loaded.search(query).map(({ entry }) => entry) : loaded.related(paragraph))) : [];
    if (query !== field.value.trim()) return;
    const named = `${lang}/${query}.html`;
    const found = [...new Set([named, ...addresses ?? []])].flatMap((address) => choices.get(address) ?? []);
    const suggested = found.slice(0, SUGGESTIONS_MAX);
    const headed = suggested.length > 0 ? [element("h2", {}, messages.suggested), ...suggested, element("h2", {}, messages.otherFigures)] : [];
    const shown = query ? found : [...headed, ...[...choices.values()].filter((other) => !suggested.includes(other))];
    list.replaceChildren(...(shown.length > 0 ? shown : [element("p", { role: "status" }, addresses ? messages.noFigures : messages.searchNotLoaded)]));
    list.scrollTop = 0;
  };
  field.addEventListener("input", () => void update());
  dialog.append(element("header", {}, field, button(messages.close, () => dialog.close())), list);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.appendChild(dialog).showModal();
  void update();
}
