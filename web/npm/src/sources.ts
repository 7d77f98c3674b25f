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

function fromFile(file: string, name: string): Source[] {
  const text = readText(file);
  const stem = name.slice(0, name.length - extname(name).length);
  if (!isMarkdown(file)) return [{ text, meta: "", line: 0, file, output: `${stem}.svg` }];
  return findBlocks(restoreBlocks(text, true), file).map((block, index) => ({ ...block, file, output: `${stem}-${index + 1}.svg` }));
}

function fromLibrary(name: string): Source[] {
  loadSync(gunzipSync);
  const texts = library();
  if (!Object.hasOwn(texts, name)) throw new Error(`${name}: no such file, folder or library scenario`);
  return [{ text: name in libraryFigures ? `scenario ${name}` : texts[name], meta: "", line: 0, file: name, output: `${name}.svg` }];
}

/** Reports each unreadable file to `onError`, and continues with the others. */
export function readSources(names: string[], onError: (error: unknown) => void): Source[] {
  const attempt = (read: () => Source[]) => {
    try {
      return read();
    } catch (error) {
      onError(error);
      return [];
    }
  };
  return names.flatMap((name) => attempt(() => {
    const entry = statSync(name, { throwIfNoEntry: false });
    if (!entry) return fromLibrary(name);
    if (!entry.isDirectory()) return fromFile(name, basename(name));
    return filesIn(name).flatMap((file) => attempt(() => fromFile(file, relative(name, file))));
  }));
}
