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

/** The reason with a button to try again, or else the advice to load the site's newer script. */
export async function retryOffer(lang: "ko" | "en", reason: string, retry: () => void): Promise<HTMLElement[]> {
  const messages = MESSAGES[lang];
  if (await isOutdated()) return [element("span", {}, messages.updated), button(messages.reload, reloadWithNewScript)];
  return [element("span", {}, reason), button(messages.retry, retry)];
}

export async function unavailableNotice(lang: "ko" | "en", retry: () => void): Promise<HTMLElement> {
  const content = await retryOffer(lang, MESSAGES[lang].unavailable, retry);
  return element("p", { class: "unavailable", role: "alert" }, ...content);
}
