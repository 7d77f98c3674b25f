// Divides English and Korean text into the terms of the index.

import { stemmer } from "stemmer";

import { SYNONYMS } from "./synonyms.ts";

const STOP_WORDS = new Set("an and are can do does for how in is it kafka my of on or the to what when why with 카프카".split(" "));

/** What remains of a Korean word behind a synonym, or ends any word. */
const PARTICLE = /(인데|에서|으로|하면|되면|[이가은는을를의에도로와과만면])$/;

/** NOT_ENOUGH_REPLICAS or NotEnoughReplicasException. */
export const ERROR_NAME = /\b[A-Z]\w+Exception\b|\b[A-Z]+(?:_[A-Z]+)+\b/g;

/** A word, a setting such as `replica.lag.time.max.ms` or `acks=all`, or a KIP. */
const WORD = /kip-\d+|[a-z\d]+(?:[.=][a-z\d]+)*|[가-힣]+/g;

const spellings = Object.entries(SYNONYMS)
  .flatMap(([term, list]) => list.toLowerCase().split(", ").map((spelling) => ({ term, spelling })))
  .sort((a, b) => b.spelling.length - a.spelling.length);

function pattern(spelling: string): string {
  const escaped = spelling.replaceAll(".", "\\.").replaceAll(" ", " ?");
  // Not within the name of a setting.
  return /^[a-z]/.test(spelling) ? `((?<![\\w.])${escaped}(?:e?s|e?d|ing)?(?!\\w|[.=]\\w))` : `(${escaped})`;
}

const SPELLING = new RegExp(spellings.map(({ spelling }) => pattern(spelling)).join("|"), "g");

/** Korean joins nouns and endings without spaces, so each pair of syllables is a term. */
function syllablePairs(word: string): string[] {
  const stem = word.replace(PARTICLE, "");
  // Two syllables may be a noun that ends like a particle.
  const syllables = word.length === 2 && stem !== "" ? word : stem;
  if (syllables.length < 2) return [...syllables];
  return [...syllables.slice(1)].map((_, index) => syllables.slice(index, index + 2));
}

function termsOfWord(word: string): string[] {
  if (STOP_WORDS.has(word) || /^[a-z\d]$/.test(word)) return [];
  if (/[가-힣]/.test(word)) return syllablePairs(word);
  return /[.=]/.test(word) ? [word, ...word.split(/[.=]/).map(stemmer)] : [stemmer(word)];
}

export function terms(text: string): string[] {
  const errors = (text.match(ERROR_NAME) ?? []).map((name) => name.toLowerCase().replace(/_|exception$/g, ""));
  const words = text.replace(ERROR_NAME, " ").normalize("NFKC").toLowerCase().replace(SPELLING, (_, ...groups: unknown[]) => (
    ` ${spellings[groups.findIndex((group) => group !== undefined)].term} `
  ));
  return [...errors.map(stemmer), ...(words.match(WORD) ?? []).flatMap(termsOfWord)];
}
