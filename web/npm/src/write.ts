// Writes files. Every command goes through `writeFiles`.

import { accessSync, chmodSync, constants, lstatSync, mkdirSync, readFileSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { messageOf } from "./error.ts";
import { isInput } from "./files.ts";

export class WriteError extends Error {}

/** Whether an existing file may be replaced. A function decides by the file's text. */
export type MayReplace = boolean | ((existing: string) => boolean);

interface Write {
  path: string;
  content: string | Uint8Array;
  /** The file that `path` leads to. A symbolic link stays a link. */
  target: string;
  /** The permissions of the file that is replaced. */
  mode?: number;
}

function attempt<Result>(path: string, action: () => Result): Result {
  try {
    return action();
  } catch (cause) {
    throw new WriteError(`${path}: not written: ${messageOf(cause)}`, { cause });
  }
}

function plan(path: string, content: Write["content"], mayReplace: MayReplace): Write {
  if (!attempt(path, () => lstatSync(path, { throwIfNoEntry: false }))) return { path, content, target: path };
  const target = attempt(path, () => realpathSync(path));
  if (isInput(target)) throw new Error(`${path} is an input of this command; choose another place with --output`);
  return attempt(path, () => {
    const entry = statSync(target);
    if (!entry.isFile()) throw new Error("it is not a regular file");
    if (mayReplace === false) throw new Error("it exists; choose another place, or replace it with --force");
    if (mayReplace !== true && !mayReplace(readFileSync(target, "utf8"))) throw new Error("it exists, and Highwater did not write it; choose another place, or replace it with --force");
    accessSync(target, constants.W_OK);
    return { path, content, target, mode: entry.mode };
  });
}

/**
 * Replaces each file atomically, and never one that the command has read.
 * All contents are written before the first file is replaced, so a refusal or a full disk changes nothing.
 */
export function writeFiles(files: Map<string, Write["content"]>, mayReplace: MayReplace): void {
  const writes = [...files].map(([path, content]) => plan(path, content, mayReplace));
  const temporaries = writes.map(({ target }, index) => join(dirname(target), `.highwater-${process.pid}-${index}.tmp`));
  const created: string[] = [];
  try {
    writes.forEach(({ path, content, target, mode }, index) => attempt(path, () => {
      const folder = mkdirSync(dirname(target), { recursive: true });
      created.push(folder ?? temporaries[index]);
      writeFileSync(temporaries[index], content, { flush: mode !== undefined });
      if (mode !== undefined) chmodSync(temporaries[index], mode);
    }));
    writes.forEach(({ path, target }, index) => attempt(path, () => renameSync(temporaries[index], target)));
  } catch (error) {
    for (const path of created) rmSync(path, { recursive: true, force: true });
    throw error;
  }
}
