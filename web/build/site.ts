// The site that trunk is building.

import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import type { Entry } from "../search/entry.ts";
import type { Lang } from "../share/subject.ts";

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

/** Replaces each `{{NAME}}`. Those of `trunk serve` begin with an underscore, and stay. */
export function fill(template: string, values: Record<string, string>): string {
  return template.replace(/\{\{([A-Z]\w*)\}\}/g, (_, name: string) => {
    if (!(name in values)) throw new Error(`no value for {{${name}}}`);
    return values[name];
  });
}

/** Written by `crates/site/src/data.rs`. */
export const data = JSON.parse(read("site-data.json").toString()) as {
  catalogVersion: string;
  beforeTexts: Record<string, string>;
  writeNavigation: string;
  manualPage: Record<Lang, string>;
  searchEntries: Record<Lang, Entry[]>;
  labels: typeof FIGURE_LABELS;
  scenarios: { slug: string; titleHtml: string; text: string }[];
};
