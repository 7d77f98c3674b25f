// Finds and decodes authors' files.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

import { encodingOf, normalizeLines } from "../../publish/note/encoding.ts";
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

/** The text of a UTF-8 or UTF-16 file, without a byte order mark and with `\n` between lines. */
export function readText(path: string): string {
  if (statSync(path).size > MAX_MEGABYTES * 1e6) throw new Error(`${path}: larger than ${MAX_MEGABYTES} MB`);
  const bytes = readInput(path);
  const encoding = encodingOf(bytes);
  const text = normalizeLines(new TextDecoder(encoding).decode(bytes));
  // UTF-32 decodes as UTF-16 with NULs, in which no block would be found.
  if (isValid(bytes, encoding) && !text.includes("\0")) return text;
  const line = text.split("\n").findIndex((line) => line.includes("\ufffd") || line.includes("\0")) + 1;
  throw new Error(`${path}:${line}: not UTF-8 or UTF-16 text; save the file as UTF-8`);
}

function isValid(bytes: Uint8Array, encoding: string): boolean {
  try {
    new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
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
