// The notice on a figure whose module could not be loaded or started.

import { isOutdated } from "./assets.ts";
import { button, element } from "./dom.ts";
import { MESSAGES } from "./messages.ts";
import { scriptUrl } from "./site.ts";

/** A reload alone would take the script from the cache again. */
async function reloadWithNewScript(): Promise<void> {
  await fetch(scriptUrl, { cache: "reload", mode: "no-cors", credentials: "include" }).then((response) => response.blob()).catch(() => undefined);
  location.reload();
}

export async function unavailableNotice(lang: "ko" | "en", retry: () => void): Promise<HTMLElement> {
  const messages = MESSAGES[lang];
  const content = (await isOutdated())
    ? [element("span", {}, messages.updated), button(messages.reload, reloadWithNewScript)]
    : [element("span", {}, messages.unavailable), button(messages.retry, retry)];
  return element("p", { class: "unavailable", role: "alert" }, ...content);
}
