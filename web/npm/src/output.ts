// What the command prints and writes.

import { messageOf } from "./error.ts";
import { type MayReplace, writeFiles } from "./write.ts";

export const EXIT = { failed: 1, badInput: 2, notWritten: 3 };

/** Escapes the characters that a terminal would interpret. */
export function printable(text: string): string {
  return text.replace(/(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

export function report(error: unknown, code: number): void {
  console.error(printable(messageOf(error)));
  process.exitCode = Math.max(Number(process.exitCode ?? 0), code);
}

/** Writes the files, and lists them. */
export function save(files: Map<string, string | Uint8Array>, mayReplace: MayReplace): void {
  writeFiles(files, mayReplace);
  for (const path of files.keys()) console.log(printable(path));
}
