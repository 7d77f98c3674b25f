// `highwater markdown`: a note as Markdown with pictures. The command loads this module only for that.

import { basename, extname, join } from "node:path";

import { cleanText, Player } from "wasm:api";

import { NoteWithPictures } from "../../publish/note/with-pictures.ts";
import { zip } from "../../publish/note/zip.ts";
import type { Block } from "./blocks.ts";
import type { CompiledFigure } from "./compile.ts";
import { type NoteChoices, readNote, reportLinks } from "./note.ts";
import { save } from "./output.ts";
import { createPainter } from "./painter.ts";

interface Options extends NoteChoices {
  output?: string;
  lang?: string;
  narrow?: boolean;
  force?: boolean;
}

/** `compile` reports the problems of a block, and returns its figure if it has no errors. */
export async function writeMarkdown(file: string, { output, lang, narrow = false, breaks, unpublished, force = false }: Options, compile: (block: Block, lang: string) => CompiledFigure | undefined): Promise<void> {
  const name = basename(file, extname(file));
  const place = output ?? `${file.slice(0, -extname(file).length)}-with-pictures`;
  const exported = new NoteWithPictures(name, Player, await createPainter(narrow));
  const note = readNote(file, { breaks, unpublished }, (path, content) => exported.addImage(path, content));
  if (!note) return;
  const language = lang ?? (note.lang.startsWith("ko") ? "ko" : "en");
  const figures = note.blocks.flatMap((block) => compile(block, language) ?? []);
  if (process.exitCode) return;
  reportLinks(note, figures, file);
  await exported.addNote({ ...note, blocks: note.blocks.map((block) => ({ ...block, text: cleanText(block.text) })) }, figures, language);
  // An author goes on editing the Markdown, so an earlier export is not replaced unasked.
  save(new Map(/\.zip$/i.test(place) ? [[place, zip(exported.files)]] : [...exported.files].map(([path, content]) => [join(place, path), content])), force);
}
