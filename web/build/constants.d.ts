// What bundle.ts provides to the browser code.

/** A hash of the modules and catalogs, added to their URLs so that a cache can't serve those of another build. */
declare const BUILD_ID: string;

/** The query of a catalog's URL, as the workbench's module requests it. */
declare const CATALOG_VERSION: string;

/** The labels of `highwater_figure::words::LABELS`, by language. */
declare const FIGURE_LABELS: Record<"ko" | "en", Record<FigureLabel, string>>;

type FigureLabel =
  | `Figure${"Next" | "Back" | "Again" | "More" | "TakeOver" | "Table" | "Picture" | "Sides" | "Lost" | "Stuck"}`
  | `Copy${"For" | "Block" | "Picture" | "Frame" | "CodePen" | "Link" | "Mermaid"}`
  | "SavePicture"
  | "Copied";

declare module "*.css" {
  const text: string;
  export default text;
}
