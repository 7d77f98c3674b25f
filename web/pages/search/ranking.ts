// Scores an entry from the terms of a query that it matches.

import type { Entry } from "./entry.ts";
import { terms } from "./terms.ts";

/** A tutorial or a guide leads through a task, so it comes before the details of the same subject. */
const GUIDE_WEIGHT = 1.2;
/** The rest of the manual is mostly about Highwater, and a query mostly about Kafka. */
const MANUAL_WEIGHT = 0.85;
const UNTRANSLATED_WEIGHT = 0.85;
const CONTRIBUTOR_WEIGHT = 0.85;
/** Of the scenarios about one subject, the introduction comes first. */
const INTRODUCTION_WEIGHT = 1.2;
/** A Korean word has several terms, and the words that matter most are indexed as English synonyms. */
const SYLLABLES_WEIGHT = 0.6;
/** Below 1, because the rarest word of a sentence is often not its subject. */
const RARITY_EXPONENT = 0.7;

/** One term of the query in one entry. */
export interface Match {
  /** As the entry has them. They differ from the query's term if that is related, unfinished or misspelled. */
  terms: string[];
  weight: number;
  /** The entry's BM25 score for the term, as a share of the best entry's. */
  share: number;
}

const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);

export function termWeight(term: string, matchCount: number, entryCount: number): number {
  return Math.log(1 + entryCount / (matchCount + 1)) ** RARITY_EXPONENT * (/[가-힣]/.test(term) ? SYLLABLES_WEIGHT : 1);
}

/** The terms of each line that says what the entry answers: its title, its summary and each of its questions. */
export function headlines({ kind, title, summary, keywords }: Entry): Set<string>[] {
  const titles = kind === "term" ? title.split(", ") : [title];
  return [...titles, summary, ...keywords.split("\n")].map((line) => new Set(terms(line))).filter((line) => line.size > 0);
}

/** A headline scores most if it has all of the query's terms and no others. */
function headlineScore(headline: Set<string>, matches: Match[]): number {
  const shared = matches.filter((match) => match.terms.some((term) => headline.has(term)));
  return sum(shared.map(({ weight }) => weight)) * Math.sqrt(shared.length / headline.size);
}

function entryWeight({ kind, isIntroduction, isGuide, isUntranslated, isForContributors }: Entry): number {
  if (kind !== "manual") return isIntroduction ? INTRODUCTION_WEIGHT : 1;
  return (isGuide ? GUIDE_WEIGHT : MANUAL_WEIGHT) * (isUntranslated ? UNTRANSLATED_WEIGHT : 1) * (isForContributors ? CONTRIBUTOR_WEIGHT : 1);
}

export function scoreOf(entry: Entry, entryHeadlines: Set<string>[], matches: Match[]): number {
  const anywhere = sum(matches.map(({ weight, share }) => weight * share));
  const inOneLine = Math.max(0, ...entryHeadlines.map((headline) => headlineScore(headline, matches)));
  return (anywhere + inOneLine) * entryWeight(entry);
}
