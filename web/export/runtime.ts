// The runtime is the inline script of a page that is one file: the figure element, Share, the engine and the catalogs.

export const RUNTIME_ID = "highwater-runtime";

/** A classic script with its text, since pages on other sites can't fetch a file. */
export const RUNTIME_ASSET = "figure/runtime.js";

/** What precedes the text, a JSON string, in that script. */
export const RUNTIME_PREFIX = "self.highwaterRuntime = ";

declare global {
  interface Window {
    highwaterRuntime?: string;
  }
}
