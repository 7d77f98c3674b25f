// Where the site is, as seen from the page that loaded this script.

export const scriptUrl = (document.currentScript as HTMLScriptElement | null)?.src || location.href;

export const base = new URL(".", scriptUrl).href;

/** False on another site, in a sandboxed frame and on `file://`, where only classic scripts load without CORS. */
export const canFetch = /^https?:/.test(base) && new URL(base).origin === window.origin;

export const moduleUrl = `${base}player_bg.wasm?${BUILD_ID}`;

export const assetUrl = (name: string): string => `${base}figure/${name}.js?${BUILD_ID}`;
