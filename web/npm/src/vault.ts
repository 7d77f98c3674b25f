// The Obsidian vault that a note is in.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";

export function vaultOf(path: string): string | undefined {
  const folder = dirname(resolve(path));
  if (existsSync(join(folder, ".obsidian"))) return folder;
  return folder === resolve(path) ? undefined : vaultOf(folder);
}

function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith(".") && name !== "node_modules")
    .flatMap((entry) => (entry.isDirectory() ? filesIn(join(folder, entry.name)) : [join(folder, entry.name)]));
}

/** A link needs only the end of a path, if no other file ends so. */
export function attachmentFinder(vault: string): (name: string) => string | undefined {
  let files: { path: string; normalized: string }[] | undefined;
  return (name) => {
    files ??= filesIn(vault).map((path) => ({ path, normalized: path.replaceAll("\\", "/").normalize() }));
    const ending = `/${name.normalize()}`;
    const found = files.filter(({ normalized }) => normalized.endsWith(ending)).map(({ path }) => path);
    if (found.length > 1) throw new Error(`several files have this name: ${found.join(", ")}`);
    return found.at(0);
  };
}

/** Obsidian keeps line breaks unless its setting "Strict line breaks" is on. */
export function keepsLineBreaks(vault: string): boolean {
  try {
    return !(JSON.parse(readFileSync(join(vault, ".obsidian/app.json"), "utf8")) as { strictLineBreaks?: boolean }).strictLineBreaks;
  } catch {
    return true;
  }
}
