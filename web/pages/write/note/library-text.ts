// The text of a library figure as it goes into a note, once the author edits that figure.

import { statementsOf } from "../../../elements/figure/statements.ts";

/** Leaves out the comments, the texts in the other language, and those that only the library's pages show. */
export function forNote(libraryText: string, noteLanguage: string): string {
  const unused = new RegExp(`^\\s*(?:about|lesson|question|prevention|recovery|(?:title|say) ${noteLanguage.startsWith("ko") ? "en" : "ko"}) `);
  return statementsOf(libraryText).split("\n").filter((line) => !unused.test(line)).join("\n").replace(/\n{3,}/g, "\n\n").trim();
}
