// Tells pasted prose from a part of a scenario.

import { tokens } from "wasm:editor";

/** Fewer lines or characters can be a caption or a mistyped statement. */
const LINES_MIN = 3;
const LENGTH_MIN = 400;
/** The beginning decides, since parsing a long text is slow. */
const SAMPLE_LENGTH = 20_000;

/** Whether at most one line in four begins with a statement. */
export function looksLikeProse(text: string): boolean {
  const lines = text.slice(0, SAMPLE_LENGTH).split("\n").filter((line) => /^\s*[^#\s]/.test(line));
  if (lines.length < LINES_MIN && lines.join("").length < LENGTH_MIN) return false;
  return tokens(lines.join("\n")).filter(({ category }) => category === "statement").length * 4 <= lines.length;
}
