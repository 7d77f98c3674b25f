// The entry point of workbench.js. It replaces trunk's inline loader, which a Content Security Policy would block.

import init, { mount } from "wasm:web";

import { openShare } from "../share/open.ts";
import type { SharedRun } from "../share/subject.ts";
import { highwaterAnalysisModule, loadPlayer } from "./analysis.ts";
import { playFilm } from "./film.ts";

/** Counts presses of the loading screen's "step" button, and repeats them on the real one when it appears. The focus follows. */
function keepEarlyPresses(early: HTMLElement): void {
  let presses = 0;
  early.hidden = false;
  early.addEventListener("click", () => {
    presses += 1;
    early.setAttribute("aria-busy", "true");
  });
  let hasPressedNext = false;
  document.getElementById("early-next")?.addEventListener("click", () => (hasPressedNext = true));
  new MutationObserver((_, observer) => {
    const step = document.querySelector<HTMLElement>("[data-testid=step]");
    if (!step) return;
    observer.disconnect();
    if (hasPressedNext) document.querySelector<HTMLElement>(".next")?.focus();
    if (presses > 0) step.focus();
    for (let press = 0; press < presses; press += 1) step.click();
  }).observe(document.body, { childList: true, subtree: true });
}

const early = document.getElementById("early-step");
if (early) keepEarlyPresses(early);
const loading = document.getElementById("loading");
const arrival = new AbortController();
if (loading) void playFilm(loading, arrival.signal);

// <highwater-play> passes on the theme of the page around it.
addEventListener("message", ({ source, data }: MessageEvent<{ type?: string; theme: string } | null>) => {
  if (source !== parent || data?.type !== "highwater-theme" || !["light", "dark"].includes(data.theme)) return;
  document.documentElement.dataset.theme = data.theme;
});

/** Called by `web/src/app/share.rs`. */
function highwaterShareRun(run: Omit<SharedRun, "kind" | "loadPlayer">): Promise<void> {
  const dark = getComputedStyle(document.documentElement).colorScheme === "dark";
  return openShare({ kind: "run", loadPlayer, ...run }, { base: new URL(".", import.meta.url).href, dark });
}
Object.assign(window, { highwaterAnalysisModule, highwaterShareRun });

// boot.js reports a failure, and listens for the event.
void init({ module_or_path: new URL(`web_bg.wasm?${BUILD_ID}`, import.meta.url) })
  .finally(() => arrival.abort())
  .then(mount)
  .then(() => dispatchEvent(new Event("TrunkApplicationStarted")));
