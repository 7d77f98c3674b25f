// Writes a .gz and a .br beside each file, for hosts that serve precompressed files.

import { readdirSync } from "node:fs";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

import { read, staging, write } from "./site.ts";

async function compress(name: string): Promise<void> {
  const content = read(name);
  // The highest quality is too slow for the hundreds of generated pages and pictures, and tests don't need it.
  const quality = process.env.HIGHWATER_TESTS || /\.(html|svg)$/.test(name) ? 6 : constants.BROTLI_MAX_QUALITY;
  const [gz, br] = await Promise.all([
    promisify(gzip)(content, { level: 9 }),
    promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } }),
  ]);
  write(`${name}.gz`, gz);
  write(`${name}.br`, br);
}

export async function compressSite(): Promise<void> {
  for (const name of readdirSync(staging, { recursive: true, encoding: "utf8" })) {
    // No page loads api/ or a blog's script from the site, and stored scenes are compressed already.
    if (/^(api\b|highwater-\w+\.js$|figure.scenes\b)/.test(name)) continue;
    if (/\.(css|html|hw|js|json|svg|txt|wasm)$/.test(name)) await compress(name);
  }
}
