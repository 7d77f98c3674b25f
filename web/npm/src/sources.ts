// Turns the command's arguments into scenarios.

import { statSync } from "node:fs";
import { basename, extname, relative } from "node:path";
import { gunzipSync } from "node:zlib";

import { restoreBlocks } from "../../publish/note/stored-block.ts";
import { isMarkdown } from "../../publish/note/syntax.ts";
import { type Block, findBlocks } from "./blocks.ts";
import { library, libraryFigures, loadSync } from "./engine.ts";
import { filesIn, readText } from "./files.ts";

export interface Source extends Block {
  file: string;
  /** The path of its picture within the output folder. */
  output: string;
}

async function fromFile(file: string, name: string, isPublished: boolean): Promise<Source[]> {
  const text = readText(file);
  const stem = name.slice(0, name.length - extname(name).length);
  if (!isMarkdown(file)) return [{ text, meta: "", line: 0, file, output: `${stem}.svg` }];
  const source = restoreBlocks(text, true);
  const blocks = findBlocks(source, file);
  if (blocks.length === 0) return [];
  const { publicBlocks } = await import("./note.ts");
  return publicBlocks(blocks, source, file, isPublished).map((block, index) => ({ ...block, file, output: `${stem}-${index + 1}.svg` }));
}

function fromLibrary(name: string): Source[] {
  loadSync(gunzipSync);
  const texts = library();
  if (!Object.hasOwn(texts, name)) throw new Error(`${name}: no such file, folder or library scenario`);
  return [{ text: name in libraryFigures ? `scenario ${name}` : texts[name], meta: "", line: 0, file: name, output: `${name}.svg` }];
}

/** Reports each unreadable file to `onError`, and continues with the others. */
export async function readSources(names: string[], isPublished: boolean, onError: (error: unknown) => void): Promise<Source[]> {
  const sources: Source[] = [];
  const attempt = async (read: () => Promise<Source[]>) => {
    try {
      for (const source of await read()) sources.push(source);
    } catch (error) {
      onError(error);
    }
  };
  for (const name of names) {
    await attempt(async () => {
      const entry = statSync(name, { throwIfNoEntry: false });
      if (!entry) return fromLibrary(name);
      if (!entry.isDirectory()) return fromFile(name, basename(name), isPublished);
      for (const file of filesIn(name)) await attempt(() => fromFile(file, relative(name, file), isPublished));
      return [];
    });
  }
  return sources;
}
