// The site that `cargo xtask` is building.

import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const { HIGHWATER_STAGING, HIGHWATER_MODULES, HIGHWATER_PROFILE } = process.env;
if (!HIGHWATER_STAGING || !HIGHWATER_MODULES) throw new Error("this is a step of `cargo xtask build`: run that command");

export const staging = HIGHWATER_STAGING;
/** The folder with wasm-bindgen's output. */
export const modules = HIGHWATER_MODULES;
export const isRelease = HIGHWATER_PROFILE === "release";

export const read = (name: string): Buffer => readFileSync(join(staging, name));

export function write(name: string, content: string | Buffer): void {
  mkdirSync(dirname(join(staging, name)), { recursive: true });
  writeFileSync(join(staging, name), content);
}

export function hash(names: string[]): string {
  return names.reduce((sum, name) => sum.update(read(name)), createHash("sha256")).digest("hex").slice(0, 12);
}
