// Highlights and completes the scenario language within the `hw` blocks of a note.

import type { LanguageService } from "../language.ts";

/** This runs after every key, so it approximates the Markdown parser. */
const BLOCK = /^([ \t]*(`{3,}|~{3,})hw\b.*\n)([^]*?)(?=^[ \t]*\2|(?![^]))/gm;

const blocksIn = (text: string) => [...text.matchAll(BLOCK)].map(({ index, 1: fence, 3: code }) => ({ start: index + fence.length, code }));

const shifted = <Range extends { from: number; to: number }>(range: Range, offset: number) => ({ ...range, from: range.from + offset, to: range.to + offset });

export function withinBlocks({ tokens, complete }: LanguageService): LanguageService {
  return {
    tokens: (text) => blocksIn(text).flatMap(({ start, code }) => tokens(code).map((token) => shifted(token, start))),
    complete(text, offset) {
      const block = blocksIn(text).find(({ start, code }) => start <= offset && offset < start + code.length);
      const found = block && complete(block.code, offset - block.start);
      return found && shifted(found, block.start);
    },
  };
}
