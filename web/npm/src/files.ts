// Finds and decodes authors' files.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";

import { normalizeLines, undecodedLine } from "../../publish/note/encoding.ts";
import { isMarkdown } from "../../publish/note/syntax.ts";

const MAX_MEGABYTES = 16;

/** The files that were read. An inode is the same under every link and spelling of a path. */
const inputs = new Set<string>();

function identityOf(path: string): string {
  const { dev, ino } = statSync(path, { bigint: true });
  return `${dev}:${ino}`;
}

export const isInput = (path: string): boolean => inputs.has(identityOf(path));

/** Reads a file, which `writeFiles` will then not replace. */
export function readInput(path: string): Buffer {
  inputs.add(identityOf(path));
  return readFileSync(path);
}

/** The text of a file with `\n` between lines. Unless all of it is used, invalid bytes are left to the reader of its statements. */
export function readText(path: string, isAllUsed = false): string {
  if (statSync(path).size > MAX_MEGABYTES * 1e6) throw new Error(`${path}: larger than ${MAX_MEGABYTES} MB`);
  const bytes = readInput(path);
  const text = normalizeLines(legacyHookDecode(bytes));
  // No block would be found in UTF-16 without a byte order mark, which has a NUL beside each ASCII character.
  const line = isAllUsed || text.includes("\0") ? undecodedLine(text, bytes) : 0;
  if (line) throw new Error(`${path}:${line}: not UTF-8, or UTF-16 with a byte order mark; save the file as UTF-8`);
  return text;
}

/** The scenarios and Markdown files in a folder, without hidden files, dependencies and copies of Highwater's own assets. */
export function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.name.startsWith(".") || entry.name === "node_modules") return [];
    if (entry.isDirectory()) return existsSync(join(path, "player_bg.wasm")) ? [] : filesIn(path);
    return isMarkdown(path) || /\.hw$/i.test(path) ? [path] : [];
  }).sort();
}
