// Removes the comments of a scenario. No preview shows them, so they are not published.

/** A quoted text, a word or a comment, as `parse/lexer.rs` divides a line. A `#` within a text or a word starts no comment. */
const TOKEN = /"(?:\\.|[^"\\])*"|[“”](?:\\.|[^“”\\])*[“”]|(#.*)|[^\s=<>,"“”]+/gs;

/** The parser reads this line as the statement `user-actions`. */
const USER_ACTIONS = "# User actions";

export function statementsOf(scenario: string): string {
  return scenario.split(/\r\n?|\n/).flatMap((line) => {
    const comment = [...line.matchAll(TOKEN)].find((token) => token[1]);
    if (!comment || line === USER_ACTIONS) return line;
    return line.slice(0, comment.index).trimEnd() || [];
  }).join("\n");
}
