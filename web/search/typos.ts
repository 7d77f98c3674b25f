// Corrects and completes the words of synonyms. The index has "high watermark" only as `hw`, so its own fuzzy search can't find them.

import MiniSearch from "minisearch";

import { SYNONYMS } from "./synonyms.ts";

/** The share of a word's letters that may be wrong. */
export const FUZZINESS = 0.2;

/** Five or more letters that are not part of a setting's or an error's name. */
const LONG_WORD = /(?<![\w.=])[A-Za-z][a-z]{4,}(?!\w|[.=]\w)/g;

const words = new MiniSearch({ fields: ["id"] });
words.addAll([...new Set(Object.values(SYNONYMS).join(" ").match(/[a-z]+/g))].map((id) => ({ id })));

export function correctTypos(query: string, isKnown: (word: string) => boolean): string {
  return query.replace(LONG_WORD, (word) => {
    const nearest = words.search(word, { fuzzy: FUZZINESS, prefix: true, weights: { prefix: 1, fuzzy: 0.2 } }).at(0)?.terms[0];
    return nearest === undefined || isKnown(word) ? word : nearest;
  });
}
