// The entry point of workbench.js. It is a file of its own, because a Content Security Policy would block an inline script.

import init, { mount } from "wasm:web";

import { present } from "../../publish/export/markup.ts";
import { openShare } from "../../publish/share/open.ts";
import type { SharedRun } from "../../publish/share/subject.ts";
import { highwaterAnalysisModule, loadPlayer } from "./analysis.ts";
import { playFilm } from "./film.ts";

/** Moves the focus from the loading screen's last pressed button to the one that replaces it. */
function keepFocus(screen: HTMLElement): void {
  let successor: string | undefined;
  screen.addEventListener("click", ({ target }) => {
    const pressed = (target as Element).closest("button");
    if (pressed?.id === "early-next") successor = ".next";
    else if (pressed?.dataset.replacedBy) successor = `[data-testid=${pressed.dataset.replacedBy}]`;
  });
  new MutationObserver((_, observer) => {
    if (!document.querySelector("[data-testid=play]")) return;
    observer.disconnect();
    if (successor) document.querySelector<HTMLElement>(successor)?.focus();
  }).observe(document.body, { childList: true, subtree: true });
}

const loading = document.getElementById("loading");
if (loading) keepFocus(loading);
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
