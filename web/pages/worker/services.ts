// The services that run in a worker, or on the page's thread where no worker can start.

import type { AnswerService, installCatalog } from "wasm:analysis";
import type { ClusterService } from "wasm:cluster";

import { fetchCatalog, fetchClusterCatalog } from "./assets.ts";

export interface Service {
  /** Returns the response or a promise of it. A Rust `Err` is thrown. */
  handle: (request: unknown, onProgress?: (progress: unknown) => void) => unknown;
  /** Frees what the service holds, where there is no worker to terminate. */
  cancel?: () => void;
}

/** Fetches the catalog that a request needs before the service handles it. */
function withCatalog(service: AnswerService | ClusterService, install: typeof installCatalog, download: typeof fetchCatalog): Service {
  return {
    async handle(request, onProgress) {
      const lang = service.missingCatalog(request);
      if (lang) install(lang, await download(lang));
      return service.handle(request, onProgress);
    },
    cancel: () => service.free(),
  };
}

/** On the page's thread, several services share one instance of each module. */
const instances = new Map<unknown, Promise<unknown>>();

/** Returns a module's script once its instance exists. A worker downloads only the script that it needs. */
async function instantiate<T extends { default: (options: { module_or_path: WebAssembly.Module }) => Promise<unknown> }>(
  download: Promise<T>,
  module: WebAssembly.Module,
): Promise<T> {
  const script = await download;
  if (!instances.has(script)) instances.set(script, script.default({ module_or_path: module }));
  await instances.get(script);
  return script;
}

export async function load(name: string, module: WebAssembly.Module): Promise<Service> {
  switch (name) {
    case "answers": {
      const analysis = await instantiate(import("wasm:analysis"), module);
      return withCatalog(new analysis.AnswerService(), analysis.installCatalog, fetchCatalog);
    }
    case "explorer": {
      const service = new (await instantiate(import("wasm:analysis"), module)).SearchService();
      return { handle: (request) => service.handle(request), cancel: () => service.free() };
    }
    case "grid":
      return { handle: (await instantiate(import("wasm:web"), module)).sweep };
    case "stress":
      return { handle: (await instantiate(import("wasm:web"), module)).playIncidents };
    case "cluster": {
      const cluster = await instantiate(import("wasm:cluster"), module);
      return withCatalog(new cluster.ClusterService(), cluster.installCatalog, fetchClusterCatalog);
    }
    default:
      throw new Error(`unknown service: ${name}`);
  }
}
