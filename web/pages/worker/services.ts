// The services that run in a worker, or on the page's thread where no worker can start.

import initAnalysis, { AnswerService, installCatalog, SearchService } from "wasm:analysis";
import initCluster, { ClusterService, installCatalog as installClusterCatalog } from "wasm:cluster";
import initWeb, { playIncidents, sweep } from "wasm:web";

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

export async function load(name: string, module: WebAssembly.Module): Promise<Service> {
  const init = name === "cluster" ? initCluster : ["answers", "explorer"].includes(name) ? initAnalysis : initWeb;
  if (!instances.has(init)) instances.set(init, init({ module_or_path: module }));
  await instances.get(init);
  switch (name) {
    case "answers":
      return withCatalog(new AnswerService(), installCatalog, fetchCatalog);
    case "explorer": {
      const service = new SearchService();
      return { handle: (request) => service.handle(request), cancel: () => service.free() };
    }
    case "grid":
      return { handle: sweep };
    case "stress":
      return { handle: playIncidents };
    case "cluster":
      return withCatalog(new ClusterService(), installClusterCatalog, fetchClusterCatalog);
    default:
      throw new Error(`unknown service: ${name}`);
  }
}
