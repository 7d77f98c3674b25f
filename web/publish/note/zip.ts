// Packs Markdown with pictures.

import { zipSync } from "fflate";

const UNIX = 3;
const REGULAR_FILE = 0o100644;

/** Pictures are compressed already. `unzip` reads a name as UTF-8 only if its entry was made on Unix. */
export const zip = (files: Map<string, Uint8Array>): Uint8Array<ArrayBuffer> => zipSync(Object.fromEntries(files), { level: 0, os: UNIX, attrs: REGULAR_FILE << 16 });
