// Writes note-library.json, from which the Write page offers and plays the library's figures.

import { basename } from "node:path";

import type { Library } from "../../pages/write/note/picker.ts";
import { byLanguage } from "./catalogs.ts";
import { data } from "./data.ts";
import { write } from "./site.ts";

export function writeNoteLibrary(): void {
  const figures = byLanguage((lang) => {
    const cards = data[lang].groups.flatMap((group) => group.cards).flatMap((card) => [card, ...card.variants]);
    return cards.flatMap(({ address, title, summary }) => {
      const name = basename(address, ".html");
      return name in data[lang].scenarios ? { name, title, summary, sides: data[lang].scenarios[name].sides } : [];
    });
  });
  const library: Library = { figures, texts: Object.fromEntries(data.scenarios.map(({ slug, text }) => [slug, text])) };
  write("note-library.json", JSON.stringify(library));
}
