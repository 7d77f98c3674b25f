// Ranks the entries for a query.

import MiniSearch from "minisearch";

import type { Entry } from "./entry.ts";
import { ERROR_NAME, terms } from "./terms.ts";
import { correctTypos, FUZZINESS } from "./typos.ts";

const RESULTS_MAX = 20;
const QUERY_LENGTH_MAX = 2_000;
const QUERY_TERMS_MAX = 24;
/** A page of the manual has many sections about its subject. */
const SECTIONS_MAX = 2;
/** A result with less of the best one's score shares only a common word with the query. */
const SCORE_SHARE_MIN = 0.08;

/** The manual is mostly about Highwater, and a query mostly about Kafka. */
const WEIGHTS: Record<Entry["kind"], number> = { term: 1.3, scenario: 1.2, page: 1, chapter: 1, manual: 0.75 };
/** Of the scenarios about one subject, the introduction comes first. */
const INTRODUCTION_WEIGHT = 1.5;

export interface Result {
  entry: Entry;
  excerpt: string;
}

/** Of a pasted log line, only the error counts. Its name may also be typed in lower case. */
function queryTerms(query: string): string[] {
  const named = query.replace(/\b[a-z]+(?:_[a-z]+)+\b/g, (name) => name.toUpperCase()).replace(/(?<=\w)exception\b/g, "");
  return [...new Set(terms(query.match(ERROR_NAME)?.join(" ") ?? named))].slice(0, QUERY_TERMS_MAX);
}

/** The sentence with most of the terms. */
function bestSentence(text: string, wanted: string[]): string {
  const sentences = text.split(/\n|(?<=[.?]) /).map((sentence) => ({ sentence, count: new Set(terms(sentence).filter((term) => wanted.includes(term))).size }));
  return sentences.reduce((best, next) => (next.count > best.count ? next : best)).sentence;
}

export class Index {
  private readonly index = new MiniSearch<Entry & { id: number }>({ fields: ["title", "page", "summary", "keywords", "text"], tokenize: terms });

  constructor(private readonly entries: Entry[]) {
    this.index.addAll(entries.map((entry, id) => ({ ...entry, id })));
  }

  search(query: string): Result[] {
    const isKnown = (term: string) => this.index.search(term, { tokenize: (text) => [text] }).length > 0;
    const corrected = correctTypos(query.slice(0, QUERY_LENGTH_MAX), (word) => terms(word).every(isKnown));
    const found = this.index.search(corrected, {
      tokenize: queryTerms,
      boost: { title: 3, keywords: 2, summary: 1.5 },
      boostDocument: (id: number) => (this.entries[id].isIntroduction ? INTRODUCTION_WEIGHT : WEIGHTS[this.entries[id].kind]),
      // An unknown word is unfinished or misspelled.
      prefix: (term) => !isKnown(term),
      fuzzy: (term) => (term.length > 4 && !isKnown(term) ? FUZZINESS : false),
    });
    const sectionCounts = new Map<string, number>();
    const isWorthShowing = ({ id, score }: { id: number; score: number }) => {
      const { kind, address } = this.entries[id];
      const [page] = address.split("#");
      const count = (sectionCounts.get(page) ?? 0) + 1;
      sectionCounts.set(page, count);
      return score >= found[0].score * SCORE_SHARE_MIN && (kind !== "manual" || count <= SECTIONS_MAX);
    };
    return found.filter(isWorthShowing).slice(0, RESULTS_MAX).map(({ id, terms: matched }) => {
      const entry = this.entries[id as number];
      return { entry, excerpt: entry.summary || bestSentence(entry.text, matched) };
    });
  }
}
