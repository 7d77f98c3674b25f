// Matches the files that an author chooses with the paths in a note.

import { decoded, localPath } from "../../../publish/note/addresses.ts";
import { imageType } from "../../../publish/note/syntax.ts";

const segments = (path: string) => path.normalize().split("/").filter((name) => !["", ".", ".."].includes(name)).reverse();

export const fileNameOf = (path: string): string => segments(path).at(0) ?? "";

/** The address in `![[a.png]]`, or after `](`, `]:` or `src=`. */
const ADDRESS = /!\[\[([^[\]|#\\\n]+)|(?:\]\(|\]:|\bsrc=)\s*(?:[<"']([^<>"'\n]+)|((?:[^\s()<>]|\([^\s()]*\))+))/g;

/** Every path that a text names, also in its comments and unused footnotes. */
export function pathsIn(text: string): string[] {
  return [...new Set([...text.matchAll(ADDRESS)].map(([, wikiLink, quoted, plain]) => wikiLink?.trim() ?? localPath(quoted ?? plain)))];
}

/** How many names at the end of a path are those of the file. */
function similarity(path: string, file: File): number {
  const [wanted, actual] = [segments(path), segments(file.webkitRelativePath || file.name)];
  const difference = wanted.findIndex((name, index) => name !== actual[index]);
  if (difference < 0) return wanted.length;
  // Only the chosen folder itself may have another name than in the path.
  return difference < actual.length - 1 ? 0 : difference;
}

/** A path gets a file only if each is the single best match of the other: `1.png` could be `a/1.png` or `b/1.png`. */
export function matchFiles(paths: string[], files: File[]): { matches: Map<string, File>; ambiguous: string[]; others: File[] } {
  const pairs = paths.flatMap((path) => files.map((file) => ({ path, file, score: similarity(path, file) })).filter(({ score }) => score > 0));
  const certain = pairs.filter((pair) => pairs.every((other) => {
    const isSamePath = segments(other.path).join() === segments(pair.path).join();
    const isRival = isSamePath !== (other.file === pair.file);
    return !isRival || other.score < pair.score;
  }));
  const matches = new Map(certain.map(({ path, file }) => [path, file]));
  return {
    matches,
    ambiguous: [...new Set(pairs.filter(({ path }) => !matches.has(path)).map(({ file }) => file.name))],
    others: files.filter((file) => !pairs.some((pair) => pair.file === file)),
  };
}

/** The image of a `data:` URL, if a note can have it. */
export function fileOf(dataUrl: string): File | undefined {
  const [, subtype, isBase64, data] = /^data:image\/(\w+)[^,]*?(;base64)?,([^]*)/.exec(dataUrl) ?? [];
  const name = `image.${subtype}`;
  if (!imageType(name) || (isBase64 && !/^[\w+/\s]+=*$/.test(decoded(data)))) return undefined;
  return new File([isBase64 ? Uint8Array.from(atob(decoded(data)), (character) => character.charCodeAt(0)) : decoded(data)], name);
}

/** A name that needs no escaping in Markdown. Every pasted screenshot is called `image.png`, so later ones get a number. */
export function unusedName(file: File, taken: string[]): string {
  const plain = file.name.normalize().replace(/[^\p{L}\d._-]+/gu, "-");
  let name = plain;
  for (let number = 2; taken.includes(name); number += 1) name = plain.replace(/\.\w+$/, `-${number}$&`);
  return name;
}
