// The entry point of note-archive.js: what the page needs to export a note, and to open a ZIP file of Markdown with pictures.

import { unzipSync } from "fflate";

import { gif, png, TooManySteps } from "../../../publish/export/pictures.ts";
import { MAX_IMAGE_MEGABYTES } from "../../../publish/note/addresses.ts";
import { imageType, isMarkdown } from "../../../publish/note/syntax.ts";
import type { Painter } from "../../../publish/note/with-pictures.ts";
import { zip } from "../../../publish/note/zip.ts";
import { format } from "../../../publish/share/text.ts";
import { messages } from "./messages.ts";

export { cleanDataUrls } from "../../../publish/note/image-metadata.ts";
export { NoteWithPictures } from "../../../publish/note/with-pictures.ts";

/** The author's images and the figures' pictures. */
const MAX_MEGABYTES = 2 * MAX_IMAGE_MEGABYTES;

const bytesOf = async (file: Blob) => new Uint8Array(await file.arrayBuffer());

export const painter: Painter = {
  png: async (player, scene) => bytesOf(await png(player, scene, { theme: "light" })),
  gif: (player) => gif(player, { theme: "light" }).then(bytesOf, (error: unknown) => {
    if (error instanceof TooManySteps) return undefined;
    throw error;
  }),
};

export const pack = (files: Map<string, Uint8Array>): Blob => new Blob([zip(files)], { type: "application/zip" });

/** The notes and images of an archive. Each has its path as its name. */
export async function unpack(archive: File): Promise<File[]> {
  let bytes = 0;
  const count = (size: number) => {
    bytes += size;
    if (Math.max(bytes, archive.size) > MAX_MEGABYTES * 1e6) throw new Error(format(messages.archiveTooLarge, { limit: MAX_MEGABYTES }));
    return true;
  };
  count(0);
  const entries = unzipSync(await bytesOf(archive), {
    // macOS adds a hidden copy of each file's attributes.
    filter: ({ name, originalSize }) => !/(^|\/)\./.test(name) && (isMarkdown(name) || imageType(name) !== undefined) && count(originalSize),
  });
  const files = Object.entries(entries).map(([name, content]) => new File([content], isMarkdown(name) ? name.replace(/.*\//, "") : name));
  if (!files.some(({ name }) => isMarkdown(name))) throw new Error(messages.archiveWithoutNote);
  return files;
}
