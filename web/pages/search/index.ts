// Ranks the entries for a query.

import MiniSearch, { type SearchResult } from "minisearch";

import type { Entry } from "./entry.ts";
import { headlines, type Match, scoreOf, termWeight } from "./ranking.ts";
import { RELATED } from "./synonyms.ts";
import { ERROR_NAME, SNAKE_CASE, terms } from "./terms.ts";
import { correctTypos, FUZZINESS } from "./typos.ts";

const RESULTS_MAX = 20;
const QUERY_LENGTH_MAX = 2_000;
const QUERY_TERMS_MAX = 24;
/** A page of the manual has many sections about its subject. */
const SECTIONS_MAX = 2;
/** A result with less of the best one's score shares only a common word with the query. */
const SCORE_SHARE_MIN = 0.05;
const RELATED_WEIGHT = 0.6;

const RELATED_TERMS = RELATED.map(terms);

export interface Result {
  entry: Entry;
  excerpt: string;
}

/** Of a pasted log line, only the error counts. Its name may also be typed in lower case. */
function queryTerms(query: string): string[] {
  const named = query.replace(SNAKE_CASE, (name) => name.toUpperCase()).replace(/(?<=\w)exception\b/g, "");
  return [...new Set(terms(query.match(ERROR_NAME)?.join(" ") ?? named))].slice(0, QUERY_TERMS_MAX);
}

/** An error that no entry names is searched by its words, with the rest of the query. */
function splitUnknownErrors(query: string, isKnown: (name: string) => boolean): string {
  return query.replace(ERROR_NAME, (name) => (isKnown(name) ? name : name.replace(/Exception$|_|(?<=[a-z])(?=[A-Z])/g, " ")));
}

/** Whether the query is just one of the names of a glossary entry. */
function defines({ kind, title }: Entry, wanted: string[]): boolean {
  return kind === "term" && title.split(", ").some((name) => terms(name).join() === wanted.join());
}

/** The sentence with most of the terms. */
function bestSentence(text: string, wanted: string[]): string {
  const sentences = text.split(/\n|(?<=[.?]) /).map((sentence) => ({ sentence, count: new Set(terms(sentence).filter((term) => wanted.includes(term))).size }));
  return sentences.reduce((best, next) => (next.count > best.count ? next : best)).sentence;
}

export class Index {
  private readonly index = new MiniSearch<Entry & { id: number }>({
    fields: ["title", "page", "summary", "keywords", "text"],
    tokenize: terms,
    searchOptions: { tokenize: (term) => [term], boost: { title: 3, keywords: 2, summary: 1.5 } },
  });
  private readonly headlines: Set<string>[][];

  constructor(private readonly entries: Entry[]) {
    this.index.addAll(entries.map((entry, id) => ({ ...entry, id })));
    this.headlines = entries.map(headlines);
  }

  private has(term: string): boolean {
    return this.index.search(term).length > 0;
  }

  /** The match of each entry that has the term, or else a related one, by the entry's id. */
  private matches(term: string, wanted: string[]): Map<number, Match> {
    // An unknown word is unfinished or misspelled.
    const exact = this.index.search(term, this.has(term) ? {} : { prefix: term.length > 2 || term === wanted.at(-1), fuzzy: term.length > 4 && FUZZINESS });
    const relatedTerms = RELATED_TERMS.filter((group) => group.includes(term)).flat().filter((other) => !wanted.includes(other));
    const related = this.index.search({ queries: relatedTerms });
    // The name of a setting is followed by its parts, which together count as one term.
    const partCount = wanted.map((other) => terms(other).slice(1)).find((parts) => parts.includes(term))?.length ?? 1;
    const weighted = (hits: SearchResult[], weight: number) => hits.map((hit): [number, Match] => (
      [hit.id as number, { terms: hit.terms, weight: weight / partCount, share: hit.score / hits[0].score }]
    ));
    return new Map([
      ...weighted(related, RELATED_WEIGHT * termWeight(term, Math.max(exact.length, related.length), this.entries.length)),
      ...weighted(exact, termWeight(term, exact.length, this.entries.length)),
    ]);
  }

  /** The entries that share most with a longer text. A repeated word counts each time. Captions tell a story as a post does, so they count most. */
  related(text: string): Entry[] {
    const found = terms(text.slice(0, QUERY_LENGTH_MAX));
    const boostTerm = (term: string) => found.filter((other) => other === term).length;
    const options = { boost: { title: 0.5, summary: 0.5, keywords: 0.5 }, bm25: { k: 3, b: 0.7, d: 0 }, boostTerm };
    return this.index.search({ queries: [...new Set(found)] }, options).map(({ id }) => this.entries[id as number]);
  }

  search(query: string): Result[] {
    const isKnown = (word: string) => terms(word).every((term) => this.has(term));
    const isKnownError = (name: string) => this.index.search(terms(name)[0], { prefix: true, fuzzy: FUZZINESS }).length > 0;
    const wanted = queryTerms(splitUnknownErrors(correctTypos(query.slice(0, QUERY_LENGTH_MAX), isKnown), isKnownError));
    const matchesByTerm = wanted.map((term) => this.matches(term, wanted));
    const found = this.entries.flatMap((entry, id) => {
      const matches = matchesByTerm.flatMap((byId) => byId.get(id) ?? []);
      return matches.length > 0 ? { entry, matches, score: scoreOf(entry, this.headlines[id], matches) } : [];
    }).sort((first, second) => second.score - first.score);
    // A definition is short, so the many scenarios about its term would outrank it.
    const definitionRank = found.findIndex(({ entry }) => defines(entry, wanted));
    if (definitionRank > 1) found.splice(1, 0, ...found.splice(definitionRank, 1));
    const sectionCounts = new Map<string, number>();
    const isWorthShowing = ({ entry: { kind, address }, score }: { entry: Entry; score: number }) => {
      const [page] = address.split("#");
      const count = (sectionCounts.get(page) ?? 0) + 1;
      sectionCounts.set(page, count);
      return score >= found[0].score * SCORE_SHARE_MIN && (kind !== "manual" || count <= SECTIONS_MAX);
    };
    return found.filter(isWorthShowing).slice(0, RESULTS_MAX).map(({ entry, matches }) => (
      { entry, excerpt: entry.summary || bestSentence(entry.text, matches.flatMap((match) => match.terms)) }
    ));
  }
}
