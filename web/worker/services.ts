// The services that run in a worker, or on the page's thread where no worker can start.

import initAnswers, { answer, cancelSearch, explore, installCatalog, missingCatalog, playIncidents, sweep } from "wasm:answers";
import initForesee, * as foresee from "wasm:foresee";

import { fetchCatalog, moduleOptions } from "./assets.ts";

export interface Service {
  /** Returns the response or a promise of it. A Rust `Err` is thrown. */
  handle: (request: unknown, onProgress?: (progress: unknown) => void) => unknown;
  /** Frees what the service holds, where there is no worker to terminate. */
  cancel?: () => void;
}

let answersModule: Promise<unknown> | undefined;

/** On the page's thread several services share this module's instance. */
function loadAnswers(): Promise<unknown> {
  answersModule ??= initAnswers(moduleOptions("answers"));
  answersModule.catch(() => (answersModule = undefined));
  return answersModule;
}

async function answerWithCatalog(request: unknown): Promise<unknown> {
  const lang = missingCatalog(request);
  if (lang) installCatalog(lang, await fetchCatalog(lang));
  return answer(request);
}

async function assessWithCatalog(request: unknown, onProgress?: (progress: unknown) => void): Promise<unknown> {
  const lang = foresee.missingCatalog(request);
  if (lang) foresee.installCatalog(lang, await fetchCatalog(lang));
  return foresee.assess(request, onProgress);
}

export async function load(name: string): Promise<Service> {
  switch (name) {
    case "answers":
      await loadAnswers();
      return { handle: answerWithCatalog };
    case "explorer":
      await loadAnswers();
      return { handle: explore, cancel: cancelSearch };
    case "grid":
      await loadAnswers();
      return { handle: sweep };
    case "stress":
      await loadAnswers();
      return { handle: playIncidents };
    case "foresee":
      await initForesee(moduleOptions("foresee"));
      return { handle: assessWithCatalog };
    default:
      throw new Error(`unknown service: ${name}`);
  }
}
