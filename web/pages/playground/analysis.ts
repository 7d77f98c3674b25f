// Downloads the module for answers, searches and Share's pictures when one of them is first used.

import init, { installCatalog, Player } from "wasm:analysis";

import en from "../../../crates/catalog/download/en.json";
import ko from "../../../crates/catalog/download/ko.json";
import { button, element } from "../../elements/figure/dom.ts";
import type { Lang } from "../../publish/share/subject.ts";
import { fetchCatalog, moduleOptions } from "../worker/assets.ts";

let download: Promise<WebAssembly.Module> | undefined;
let receivedBytes = 0;
/** Each function resumes a feature whose download has failed. */
const waiting: (() => void)[] = [];
const bars = new Set<HTMLProgressElement>();

async function fetchModule(): Promise<WebAssembly.Module> {
  receivedBytes = 0;
  const response = await fetch(moduleOptions("analysis").module_or_path);
  if (!response.ok || !response.body) throw new Error(`${response.url}: ${response.status}`);
  const counter = new TransformStream<Uint8Array>({
    transform(chunk, output) {
      receivedBytes += chunk.length;
      for (const bar of bars) bar.value = receivedBytes;
      output.enqueue(chunk);
    },
  });
  return WebAssembly.compile(await new Response(response.body.pipeThrough(counter)).arrayBuffer());
}

function compiledModule(): Promise<WebAssembly.Module> {
  return (download ??= fetchModule().catch((error: unknown) => {
    download = undefined;
    throw error;
  }));
}

function retryAll(): void {
  for (const retry of waiting.splice(0)) retry();
}

/** Shows the progress of `load` in `status`. After a failure, a button runs `load` again. */
async function withProgress<Result>(status: HTMLElement, lang: () => Lang, load: () => Promise<Result>): Promise<Result> {
  const labels = (): typeof en => ({ en, ko })[lang()];
  const bar = element("progress", { max: String(ANALYSIS_BYTES), value: "0", "aria-label": labels().downloading });
  status.replaceChildren(labels().downloading, " ", bar);
  bars.add(bar);
  try {
    const result = await load().finally(() => bars.delete(bar));
    retryAll();
    return result;
  } catch {
    status.replaceChildren(labels().failed, " ", button(labels().retry, retryAll));
    await new Promise<void>((retry) => waiting.push(retry));
    return withProgress(status, lang, load);
  }
}

let forWorkers: Promise<WebAssembly.Module> | undefined;

/** Called by `web/wasm/src/worker.rs`. A worker's requests wait until the module has arrived. */
export function highwaterAnalysisModule(): Promise<WebAssembly.Module> {
  if (forWorkers) return forWorkers;
  const status = element("p", { class: "download", role: "status" });
  document.body.prepend(status);
  const lang = () => (document.documentElement.lang === "ko" ? "ko" : "en");
  // Another attempt writes the status in the new language.
  new MutationObserver((changes) => {
    if (changes.some(({ oldValue }) => oldValue !== lang())) retryAll();
  }).observe(document.documentElement, { attributeFilter: ["lang"], attributeOldValue: true });
  return (forWorkers = withProgress(status, lang, compiledModule).finally(() => status.remove()));
}

let instance: Promise<unknown> | undefined;
const catalogs = new Set<Lang>();

export function loadPlayer(status: HTMLElement, lang: Lang): Promise<typeof Player> {
  return withProgress(status, () => lang, async () => {
    const module = await compiledModule();
    await (instance ??= init({ module_or_path: module }));
    if (!catalogs.has(lang)) installCatalog(lang, await fetchCatalog(lang));
    catalogs.add(lang);
    return Player;
  });
}
