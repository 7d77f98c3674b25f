// The text of a library figure as it goes into a note, once the author edits that figure.

import { statementsOf } from "../../../elements/figure/statements.ts";

const without = (text: string, statement: RegExp) => text.split("\n").filter((line) => !statement.test(line)).join("\n").replace(/\n{3,}/g, "\n\n").trim();

/**
 * Leaves out the comments, the texts that only the library's pages show, and those of the other language.
 * A picture has rows for what any caption speaks of, so the other language stays if `draw` needs it.
 */
export function forNote(libraryText: string, noteLanguage: string, draw: (text: string) => string[]): string {
  const inBoth = without(statementsOf(libraryText), /^(?:about|lesson|question|prevention|recovery) /);
  const inOne = without(inBoth, noteLanguage.startsWith("ko") ? /^\s*(?:title|say) en / : /^\s*(?:title|say) ko /);
  return draw(inOne).join() === draw(inBoth).join() ? inOne : inBoth;
}
