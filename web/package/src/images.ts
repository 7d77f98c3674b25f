// Puts a note's local images into its HTML.

import { readFileSync, statSync } from "node:fs";
import { dirname, extname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { messageOf } from "./error.ts";
import type { Problem } from "./types.ts";
import { findAttachment, vaultOf } from "./vault.ts";

const TYPES = new Map(Object.entries({
  ".avif": "avif", ".bmp": "bmp", ".gif": "gif", ".jpeg": "jpeg", ".jpg": "jpeg", ".png": "png", ".svg": "svg+xml", ".webp": "webp",
}));

const MAX_MEGABYTES = 50;

export const isImage = (path: string): boolean => TYPES.has(extname(path).toLowerCase());

function decoded(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return address;
  }
}

export class Images {
  readonly problems: Problem[] = [];
  readonly warnings: Problem[] = [];
  private bytes = 0;

  constructor(private readonly note: string) {}

  /** The address that takes the place of `src`, which is in this line of the note. */
  embed(src: string, line: number): string {
    if (/^data:/i.test(src)) return src;
    if (/^(https?:)?\/\//i.test(src)) {
      this.warnings.push({ line, message: `warning: ${src} is not included, so it needs a network` });
      return src.replace(/^\/\//, "https://");
    }
    try {
      return this.read(/^file:/i.test(src) ? fileURLToPath(src) : decoded(src.replace(/[?#].*/, "")));
    } catch (error) {
      this.problems.push({ line, message: `image ${decoded(src)}: ${messageOf(error)}` });
      return src;
    }
  }

  private read(name: string): string {
    const path = this.find(name.replaceAll("\\", "/"));
    if (!isImage(path)) throw new Error(`expected one of ${[...TYPES.keys()].join(", ")}`);
    this.bytes += statSync(path).size;
    if (this.bytes > MAX_MEGABYTES * 1e6) throw new Error(`the note's images have more than ${MAX_MEGABYTES} MB together`);
    return `data:image/${TYPES.get(extname(path).toLowerCase())};base64,${readFileSync(path).toString("base64")}`;
  }

  /** A blog's `/images/a.png` is below the current folder. macOS saves Korean file names decomposed. */
  private find(name: string): string {
    const vault = vaultOf(this.note);
    const paths = [name, name.normalize("NFC"), name.normalize("NFD")]
      .flatMap((it) => [resolve(dirname(this.note), it), ...(it.startsWith("/") ? [join(".", it)] : []), ...(vault ? [join(vault, it)] : [])]);
    const found = paths.find((path) => statSync(path, { throwIfNoEntry: false })?.isFile()) ?? (vault && findAttachment(vault, name));
    if (!found) throw new Error(`no such file: ${paths[0]}`);
    return found;
  }
}
