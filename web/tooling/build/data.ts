// What `crates/site-data/src/data.rs` has computed for the pages.

import type { Entry } from "../../pages/search/entry.ts";
import type { Lang } from "../../publish/share/subject.ts";
import { read } from "./site.ts";

interface Card {
  address: string;
  title: string;
  summary: string;
  variants: Card[];
}

/** Only the fields that scripts read are listed. A template fails if it prints one that is missing. */
interface Localized {
  scenarios: Record<string, { title: string; controls: string; sides: string[] }>;
  groups: { cards: Card[] }[];
  searchEntries: Entry[];
}

export const data = JSON.parse(read("site-data.json").toString()) as Record<Lang, Localized> & {
  scenarios: { slug: string; text: string; isListed: boolean }[];
  recordings: { name: string }[];
};
