// What bundle.ts provides to the browser code.

/** A hash of the modules and catalogs, added to their URLs so that a cache can't serve those of another build. */
declare const BUILD_ID: string;

/** A hash of the catalogs, which is the query of their URLs. */
declare const CATALOG_VERSION: string;

/** The size of the `analysis` module before compression. */
declare const ANALYSIS_BYTES: number;

/** The WebAssembly module that plays the figures. */
declare const FIGURE_MODULE: "player" | "editor";

/** Set in the script for a blog's skin, which has one language and loads no other file. */
declare const BLOG_LANG: "ko" | "en" | undefined;

/** A figure's labels, by language. */
declare const FIGURE_LABELS: Record<"ko" | "en", Record<FigureLabel, string>>;

type FigureLabel = (typeof import("../../elements/figure/labels.ts").LABEL_KEYS)[number];

/** The files of `scenarios/playground`, by name. */
declare const FAILURE_TEXTS: Record<string, string>;

declare module "*.css" {
  const text: string;
  export default text;
}
