// The site that trunk is building.

import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

if (!process.env.TRUNK_STAGING_DIR) throw new Error("this is a hook of trunk: run `trunk build`");

export const staging = process.env.TRUNK_STAGING_DIR;
export const isRelease = process.env.TRUNK_PROFILE === "release";

export const read = (name: string): Buffer => readFileSync(join(staging, name));

export function write(name: string, content: string | Buffer): void {
  mkdirSync(dirname(join(staging, name)), { recursive: true });
  writeFileSync(join(staging, name), content);
}

export function hash(names: string[]): string {
  return names.reduce((sum, name) => sum.update(read(name)), createHash("sha256")).digest("hex").slice(0, 12);
}
