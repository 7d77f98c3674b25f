// Where the site is, as seen from the page that loaded this script.

import { RUNTIME_ID } from "../../publish/export/runtime.ts";

export const scriptUrl = (document.currentScript as HTMLScriptElement | null)?.src || location.href;

/** A page that is one file can be a frame's `srcdoc` or a `blob:`, which have no folder. */
export const base = /^(about|blob|data):/.test(scriptUrl) ? "" : new URL(".", scriptUrl).href;

/** False on another site, in a sandboxed frame and on `file://`, where only classic scripts load without CORS. */
export const canFetch = /^https?:/.test(base) && new URL(base).origin === window.origin;

export const moduleUrl = `${base}${FIGURE_MODULE}_bg.wasm?${BUILD_ID}`;

export const assetUrl = (name: string): string => `${base}figure/${name}.js?${BUILD_ID}`;

const isSingleFile = document.currentScript?.id === RUNTIME_ID || BLOG_LANG !== undefined;

/** Where the playground and the editor are. A single file has them only if its page names a site. */
export const siteUrl = (): string | undefined => (isSingleFile ? document.documentElement.dataset.site : base);
