// What the search can find. The build writes the entries of each language to search/LANG.json.

export interface Entry {
  kind: "scenario" | "term" | "chapter" | "manual" | "page";
  /** From the top of the site. */
  address: string;
  title: string;
  /** The title of the manual's page, for one of its sections. */
  page?: string;
  /** Set if another page has a section with this title. A result then begins with the page's title. */
  hasSharedTitle?: boolean;
  /** Shown in a result. Without one, a line of `text` is. */
  summary: string;
  /** Not shown, and weighted above `text`. */
  keywords: string;
  text: string;
  /** Set for the scenarios of Learn's first part. */
  isIntroduction?: boolean;
  /** Set for the top of a tutorial or a guide of the manual, whose keywords are the questions that it answers. */
  isGuide?: boolean;
  /** Set for the sections of an English page in the Korean manual. */
  isUntranslated?: boolean;
  /** Set for the sections of a page about testing or measuring Highwater itself. */
  isForContributors?: boolean;
}
