// The entry point of search.js, which a page loads when its search field is first used.

import type { Entry } from "./entry.ts";
import { Index } from "./index.ts";

export async function loadIndex(url: URL): Promise<Index> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url.href}: ${response.status}`);
  return new Index((await response.json()) as Entry[]);
}
