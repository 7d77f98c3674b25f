// Copies the files that the elements load into a site's static folder.

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { readInput } from "./files.ts";
import { writeFiles } from "./write.ts";

/** Marks a folder as an earlier copy. Below the version, it has a checksum of each file that was copied. */
const VERSION_FILE = "highwater-version.txt";

const source = fileURLToPath(new URL("../assets", import.meta.url));

/** Git may have converted the line endings. */
const checksum = (text: string) => createHash("sha256").update(text.replaceAll("\r\n", "\n")).digest("hex");

/** Whether a file of an earlier copy is as Highwater wrote it. An unpacked embed archive has no checksums, so only its pages can be recognized. */
function isCopied(text: string, version: string): boolean {
  if (version.trim().includes("\n")) return text === version || version.includes(checksum(text));
  return !/^\s*(?:---|<(?!svg|\?xml))/i.test(text) || /<title>(?:[^<]* — )?Highwater(?: — [^<]*)?<\/title>/.test(text);
}

/** Creates `folder` or updates an earlier copy. Without `force`, it refuses any other folder with files, and a file that it did not write. */
export function copyAssets(folder: string | URL, { force = false }: { force?: boolean } = {}): void {
  const path = folder instanceof URL ? fileURLToPath(folder) : folder;
  if (!path) throw new TypeError("expected a folder, such as public/highwater");
  const present = existsSync(path) ? readdirSync(path).filter((name) => !name.startsWith(".")) : [];
  if (!force && present.length > 0 && !present.includes(VERSION_FILE)) {
    throw new Error(`${path} has other files; name a new folder, such as ${join(path, "highwater")}`);
  }
  const earlier = present.includes(VERSION_FILE) ? readFileSync(join(path, VERSION_FILE), "utf8") : "";
  const names = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((name) => name !== VERSION_FILE && statSync(join(source, name)).isFile());
  const files = names.map((name) => [join(path, name), readInput(join(source, name))] as const);
  const version = [readInput(join(source, VERSION_FILE)).toString().trim(), ...files.map(([, content]) => checksum(content.toString())), ""].join("\n");
  // The version comes first, so that an interrupted copy can be repeated.
  writeFiles(new Map<string, string | Uint8Array>([[join(path, VERSION_FILE), version], ...files]), force || ((text) => isCopied(text, earlier)));
}
