// Corrects and completes the words of synonyms. The index has "high watermark" only as `hw`, so its own fuzzy search can't find them.

import MiniSearch from "minisearch";

import { SYNONYMS } from "./synonyms.ts";

/** The share of a word's letters that may be wrong. */
export const FUZZINESS = 0.2;

/** Five or more letters that are not part of a setting's or an error's name, or the Korean word that is being typed. */
const LONG_WORD = /(?<![\w.=])[A-Za-z][a-z]{4,}(?!\w|[.=]\w)|[가-힣]{2,}$/g;

const words = new MiniSearch({ fields: ["id"] });
words.addAll([...new Set(Object.values(SYNONYMS).join(" ").match(/[a-z]+|[가-힣]+/g))].map((id) => ({ id })));

/** "facter" is as near to "faster" as to "factor". A word of a term such as "replication factor" is more likely. */
const compoundWords = new Set(Object.values(SYNONYMS).join(",").match(/[a-z]+(?: [a-z]+)+/g)?.flatMap((spelling) => spelling.split(" ")));
const boostDocument = (word: string) => (compoundWords.has(word) ? 1.1 : 1);

export function correctTypos(query: string, isKnown: (word: string) => boolean): string {
  return query.replace(LONG_WORD, (word) => {
    const nearest = words.search(word, { fuzzy: word.length > 4 && FUZZINESS, prefix: true, weights: { prefix: 1, fuzzy: 0.2 }, boostDocument }).at(0)?.terms[0];
    return nearest === undefined || isKnown(word) ? word : nearest;
  });
}
