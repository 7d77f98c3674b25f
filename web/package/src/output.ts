// What the command prints and writes.

import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

import { messageOf } from "./error.ts";

export const EXIT = { failed: 1, badInput: 2, notWritten: 3 };

/** Escapes the characters that a terminal would interpret. */
export function printable(text: string): string {
  return text.replace(/(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

export function report(error: unknown, code: number): void {
  console.error(printable(messageOf(error)));
  process.exitCode = Math.max(Number(process.exitCode ?? 0), code);
}

/** An existing file stays whole if the write fails, as on a full disk. */
export function replace(path: string, content: string | Uint8Array): void {
  const temporary = `${path}.${process.pid}.tmp`;
  mkdirSync(dirname(path), { recursive: true });
  try {
    writeFileSync(temporary, content);
    renameSync(temporary, path);
  } finally {
    rmSync(temporary, { force: true });
  }
  console.log(printable(path));
}

/** Writes all files, or none if one of them exists and may not be replaced. */
export function writeNew(files: Map<string, Uint8Array>, mayReplace = false): void {
  const existing = mayReplace ? undefined : [...files.keys()].find((path) => existsSync(path));
  if (existing) return report(`${existing} exists; choose another place with --output, or replace it with --force`, EXIT.notWritten);
  for (const [path, content] of files) replace(path, content);
}
