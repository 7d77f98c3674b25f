// The runtime is the inline script of a page that is one file: the figure element, Share, the engine and the catalogs.

import { loadScript } from "../../elements/figure/dom.ts";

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

export async function loadRuntime(base?: string): Promise<string> {
  window.highwaterRuntime ??= document.getElementById(RUNTIME_ID)?.textContent;
  if (!window.highwaterRuntime) await loadScript(`${base}${RUNTIME_ASSET}?${BUILD_ID}`);
  if (!window.highwaterRuntime) throw new Error(`${RUNTIME_ASSET} is not a Highwater asset`);
  return window.highwaterRuntime;
}
