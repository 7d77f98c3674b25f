// The entry point of workbench.js. It is a file of its own, because a Content Security Policy would block an inline script.

import init, { mount } from "wasm:web";

import { present } from "../../publish/export/markup.ts";
import { openShare } from "../../publish/share/open.ts";
import type { SharedRun } from "../../publish/share/subject.ts";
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
  let successor: string | undefined;
  document.getElementById("loading")?.addEventListener("click", ({ target }) => {
    const pressed = (target as Element).closest("button");
    if (pressed?.id === "early-next") successor = ".next";
    else if (pressed?.dataset.replacedBy) successor = `[data-testid=${pressed.dataset.replacedBy}]`;
  });
  new MutationObserver((_, observer) => {
    const step = document.querySelector<HTMLElement>("[data-testid=step]");
    if (!step) return;
    observer.disconnect();
    if (successor) document.querySelector<HTMLElement>(successor)?.focus();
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

/** Called by `web/wasm/src/app/share.rs`. */
function highwaterShareRun(run: Omit<SharedRun, "kind" | "loadPlayer">): Promise<void> {
  const dark = getComputedStyle(document.documentElement).colorScheme === "dark";
  const base = new URL(".", import.meta.url).href;
  const { lang, text, settings, before } = run;
  const editorUrl = text && `${base}write.html?lang=${lang}#${new URLSearchParams(present({ settings, before, text })).toString()}`;
  return openShare({ kind: "run", loadPlayer, editorUrl, ...run }, { base, dark });
}
Object.assign(window, { highwaterAnalysisModule, highwaterShareRun });

// boot.js reports a failure, and listens for the event.
void init({ module_or_path: new URL(`web_bg.wasm?${BUILD_ID}`, import.meta.url) })
  .finally(() => arrival.abort())
  .then(mount)
  .then(() => dispatchEvent(new Event("TrunkApplicationStarted")));
