// The Obsidian vault that a note is in.

import { existsSync, readdirSync } from "node:fs";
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
export function findAttachment(vault: string, name: string): string | undefined {
  const found = filesIn(vault).filter((path) => path.replaceAll("\\", "/").normalize().endsWith(`/${name.normalize()}`));
  if (found.length > 1) throw new Error(`several files have this name: ${found.join(", ")}`);
  return found.at(0);
}
