// Divides English and Korean text into the terms of the index.

import { stemmer } from "stemmer";

import { koreanTerms, verbPattern } from "./korean.ts";
import { SYNONYMS } from "./synonyms.ts";

const STOP_WORDS = new Set(`
  about actually am an and any are aren as at be been being but by can could did didn do does doesn don explain for from get gets got had happen happens
  has have how if in into is isn it its just kafka me mean means my need of ok okay on or our please really should so some still than that the their them then
  there these they this to us use using was we were what when whether which who why will with would you your
`.trim().split(/\s+/));

/** NOT_ENOUGH_REPLICAS or NotEnoughReplicasException. */
export const ERROR_NAME = /\b[A-Z]\w+Exception\b|\b[A-Z]+(?:_[A-Z]+)+\b/g;

/** A value such as read_committed, or the name of an error in lower case. */
export const SNAKE_CASE = /\b[a-z]+(?:_[a-z]+)+\b/g;

/** A word, a setting such as `replica.lag.time.max.ms` or `acks=all`, or a KIP. */
const WORD = /kip-\d+|[a-z\d]+(?:[.=][a-z\d]+)*|[가-힣]+/g;

const spellings = Object.entries(SYNONYMS)
  .flatMap(([term, list]) => list.toLowerCase().split(", ").map((spelling) => ({ term, spelling })))
  .sort((a, b) => b.spelling.length - a.spelling.length);

function pattern(spelling: string): string {
  const escaped = spelling.replaceAll(".", "\\.").replaceAll(" ", " ?");
  if (spelling.endsWith("-")) return `(${verbPattern(escaped.slice(0, -1))})`;
  // The "한 개" of "중요한 개념" is not a number.
  if (/^[가-힣]( |$)/.test(spelling)) return `((?<![가-힣])${escaped})`;
  // Not within the name of a setting.
  return /^[a-z]/.test(spelling) ? `((?<![\\w.])${escaped}(?:e?s|e?d|ing)?(?!\\w|[.=]\\w))` : `(${escaped})`;
}

const SPELLING = new RegExp(spellings.map(({ spelling }) => pattern(spelling)).join("|"), "g");

function termsOfWord(word: string): string[] {
  if (STOP_WORDS.has(word) || /^[a-z]$/.test(word)) return [];
  if (/[가-힣]/.test(word)) return koreanTerms(word);
  if (word.includes("=")) return [word, ...word.split("=").flatMap(termsOfWord)];
  // The digits of a version are not numbers of their own.
  return /[a-z]\./.test(word) ? [word, ...word.split(".").map(stemmer)] : [stemmer(word)];
}

export function terms(text: string): string[] {
  const names = [ERROR_NAME, SNAKE_CASE].flatMap((form) => text.match(form) ?? []).map((name) => name.toLowerCase().replace(/_|exception$/g, ""));
  const words = text.replace(ERROR_NAME, " ").normalize("NFKC").toLowerCase().replace(SPELLING, (_, ...groups: unknown[]) => (
    ` ${spellings[groups.findIndex((group) => group !== undefined)].term} `
  ));
  const found = [...names.map(stemmer), ...(words.match(WORD) ?? []).flatMap(termsOfWord)];
  // Every entry is about Kafka, so the name counts only where it is the whole subject.
  return found.length === 0 && /kafka|카프카/.test(words) ? ["kafka"] : found;
}
