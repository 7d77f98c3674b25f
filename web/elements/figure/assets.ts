// Loads the module, catalogs, scenarios and stored scenes. Each exists as a classic script that calls `highwater.give`.

import init, { installCatalog } from "wasm:player";

import { loadScript, whenParsed } from "./dom.ts";
import { assetUrl, base, canFetch, moduleUrl } from "./site.ts";

/** Text, or gzip in base64. */
export type Asset = string | { gzip: string };

const received = new Map<string, Asset>();

export function give(name: string, asset: Asset): void {
  received.set(name, asset);
}

export const hasInlineModule = (): boolean => received.has("engine");

/** Shares one call per key between all figures of a page. A call that failed is retried on the next use. */
function memoize<Key = void>(load: (key: Key) => Promise<unknown>): (key: Key) => Promise<unknown> {
  const calls = new Map<Key, Promise<unknown>>();
  return (key) => {
    const call = calls.get(key) ?? load(key);
    calls.set(key, call);
    call.catch(() => calls.delete(key));
    return call;
  };
}

const runScript = memoize(loadScript);

function gunzip(base64: string): ReadableStream {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index += 1) bytes[index] = binary.charCodeAt(index);
  return new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
}

export const gunzipText = (base64: string): Promise<string> => new Response(gunzip(base64)).text();

async function loadAsset(name: string): Promise<string | ReadableStream> {
  // offline.html has its scenarios in a later script.
  if (!received.has(name) && hasInlineModule()) await new Promise<void>(whenParsed);
  if (!received.has(name)) await runScript(assetUrl(name));
  const asset = received.get(name);
  if (asset === undefined) throw new Error(`${assetUrl(name)} is not a Highwater asset`);
  return typeof asset === "string" ? asset : gunzip(asset.gzip);
}

export async function loadText(name: string): Promise<string> {
  const content = await loadAsset(name);
  return typeof content === "string" ? content : new Response(content).text();
}

async function fetchModule(): Promise<Response> {
  if (canFetch && !hasInlineModule()) {
    // A policy can allow scripts and still forbid fetch.
    const response = await fetch(moduleUrl).catch(() => undefined);
    if (response?.ok) return response;
  }
  return new Response(await loadAsset("engine"), { headers: { "content-type": "application/wasm" } });
}

export const loadModule = memoize(async () => init({ module_or_path: await fetchModule() }));

const usableLanguages = new Set<string>();

export const isPlayerLoaded = (lang: string): boolean => usableLanguages.has(lang);

/** Makes `Player` usable in a language. */
export const loadPlayer = memoize(async (lang: string) => {
  const [catalog] = await Promise.all([loadText(lang), loadModule()]);
  installCatalog(lang, catalog);
  usableLanguages.add(lang);
});

/** Whether the site now has another build than this script's, as when a cache has kept the script across a deployment. */
export async function isOutdated(): Promise<boolean> {
  // The figures that fail together share one request.
  await runScript(`${base}figure/build.js?${Math.floor(Date.now() / 1000)}`).catch(() => undefined);
  return (received.get("build") ?? BUILD_ID) !== BUILD_ID;
}
