// The files in stored-data/.

import { readFileSync } from "node:fs";

export const RELEASES = ["fdaeafd", "588ab220", "06841c04", "e6668579", "d00cf315", "ede79da1", "d0932af8"];

export const releasedBytes = (release, name) => readFileSync(new URL(`../../../stored-data/${release}/${name}`, import.meta.url));

export const released = (release, name) => releasedBytes(release, name).toString().trim();

/** The path of every key in a JSON value, such as `.positions[].outcome.lost`. */
export function keysOf(value, path = "") {
  if (Array.isArray(value)) return value.flatMap((item) => keysOf(item, `${path}[]`));
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => [`${path}.${key}`, ...keysOf(child, `${path}.${key}`)]);
}

/** The released items that are gone. New ones are allowed. */
export function missing(releasedItems, items) {
  const present = new Set(items);
  return releasedItems.filter((item) => !present.has(item));
}
