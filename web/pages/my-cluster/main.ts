// The entry point of before.js. It is a classic script in the head, so that the first paint is in the reader's language.

import init, { installCatalog, mount } from "wasm:cluster";

import { whenParsed } from "../../elements/figure/dom.ts";
import { preferredLanguage } from "../shared/language.ts";
import { fetchClusterCatalog } from "../worker/assets.ts";

const lang = /^(ko|en)/.exec(new URLSearchParams(location.search).get("lang") ?? "")?.[0] ?? preferredLanguage();
document.documentElement.lang = lang;

/** Replaces the static form, keeping what was entered or pressed in it. */
async function start(): Promise<void> {
  let wantsExample = false;
  const parsed = new Promise<void>(whenParsed).then(() => {
    document.getElementById("example")?.addEventListener("click", () => (wantsExample = true));
  });
  const [catalog] = await Promise.all([fetchClusterCatalog(lang, location.href), init({ module_or_path: `cluster_bg.wasm?${BUILD_ID}` }), parsed]);
  // A press that begins on the static form would be lost if it ended on the new one.
  while (document.querySelector("#example:active")) await new Promise(requestAnimationFrame);
  const focused = document.activeElement?.id;
  installCatalog(lang, catalog);
  mount(lang, document.querySelector("textarea")?.value ?? "", wantsExample);
  // A paste can arrive before the next frame.
  if (focused) document.getElementById(focused)?.focus();
}

start().catch((error: unknown) => whenParsed(() => {
  document.getElementById("loading")?.remove();
  const notice = document.getElementById("not-loaded");
  notice?.append(` (${String(error)})`);
  notice?.removeAttribute("hidden");
}));
