// Loads share.js on first use. It is a classic script, which other sites can load without CORS.

import { loadScript } from "../../elements/figure/dom.ts";
import type { Page, Subject } from "./subject.ts";

let loading: Promise<unknown> | undefined;

export async function openShare(subject: Subject, page: Page): Promise<void> {
  if (!window.highwaterShare) {
    loading ??= loadScript(`${page.base}share.js?${BUILD_ID}`).finally(() => (loading = undefined));
    await loading;
  }
  window.highwaterShare?.(subject, page);
}
