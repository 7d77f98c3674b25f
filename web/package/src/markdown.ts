// `highwater markdown`: a note as Markdown with pictures. The command loads this module only for that.

import { existsSync, realpathSync } from "node:fs";
import { basename, extname, join } from "node:path";

import { zipSync } from "fflate";
import { Player } from "wasm:api";

import { NoteWithPictures } from "../../note/with-pictures.ts";
import type { Block } from "./blocks.ts";
import type { CompiledFigure } from "./compile.ts";
import { readNote } from "./note.ts";
import { writeNew } from "./output.ts";
import { createPainter } from "./painter.ts";

interface Options {
  output?: string;
  lang?: string;
  narrow?: boolean;
  force?: boolean;
}

/** `compile` reports the problems of a block, and returns its figure if it has no errors. */
export async function writeMarkdown(file: string, { output, lang, narrow = false, force }: Options, compile: (block: Block, lang: string) => CompiledFigure | undefined): Promise<void> {
  const name = basename(file, extname(file));
  const place = output ?? `${file.slice(0, -extname(file).length)}-with-pictures`;
  const target = join(place, `${name}.md`);
  // Its private comments would be lost.
  if (existsSync(target) && realpathSync(target) === realpathSync(file)) throw new Error(`${target} is the note itself; choose another folder`);
  const exported = new NoteWithPictures(name, Player, await createPainter(narrow));
  const note = readNote(file, false, (path, content) => exported.addImage(path, content));
  if (!note) return;
  const language = lang ?? (note.lang.startsWith("ko") ? "ko" : "en");
  const figures = note.blocks.flatMap((block) => compile(block, language) ?? []);
  if (process.exitCode) return;
  await exported.addNote(note, figures, language);
  if (/\.zip$/i.test(place)) writeNew(new Map([[place, zipSync(Object.fromEntries(exported.files), { level: 0 })]]), force);
  else writeNew(new Map([...exported.files].map(([path, content]) => [join(place, path), content])), force);
}
