// Copies the files that the elements load into a site's static folder.

import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { readInput } from "./files.ts";
import { writeFiles } from "./write.ts";

/** Marks a folder as an earlier copy. */
const VERSION_FILE = "highwater-version.txt";

const source = fileURLToPath(new URL("../assets", import.meta.url));

/** An author may have put a page of their own, such as `index.html`, in place of one that was copied. */
const isAsset = (text: string) => !/^\s*<(?:!doctype )?html/i.test(text) || /<title>(?:[^<]* — )?Highwater(?: — [^<]*)?<\/title>/.test(text);

/** Creates `folder` or updates an earlier copy. Without `force`, it refuses any other folder with files, and a page that it did not write. */
export function copyAssets(folder: string | URL, { force = false }: { force?: boolean } = {}): void {
  const path = folder instanceof URL ? fileURLToPath(folder) : folder;
  if (!path) throw new TypeError("expected a folder, such as public/highwater");
  const present = existsSync(path) ? readdirSync(path).filter((name) => !name.startsWith(".")) : [];
  if (!force && present.length > 0 && !present.includes(VERSION_FILE)) {
    throw new Error(`${path} has other files; name a new folder, such as ${join(path, "highwater")}`);
  }
  // The version comes first, so that an interrupted copy can be repeated.
  const names = [VERSION_FILE, ...readdirSync(source, { recursive: true, encoding: "utf8" })].filter((name) => statSync(join(source, name)).isFile());
  writeFiles(new Map(names.map((name) => [join(path, name), readInput(join(source, name))])), force || isAsset);
}
