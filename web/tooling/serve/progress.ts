// The page that stands in for one that is not built yet.

import type { IncomingMessage } from "node:http";

import en from "../../../crates/catalog/serve/en.json" with { type: "json" };
import ko from "../../../crates/catalog/serve/ko.json" with { type: "json" };
import { liquid } from "../build/liquid.ts";

export type Step = keyof typeof en.steps;

export function progressPage({ url = "", headers }: IncomingMessage, step: Step, hasPreview: boolean): string {
  const lang = (/(?:lang=|\/)(ko|en)\b/.exec(url) ?? /\b(ko|en)\b/.exec(headers["accept-language"] ?? ""))?.[1] ?? "en";
  const texts: typeof en = lang === "ko" ? ko : en;
  const seconds = Math.floor(process.uptime());
  const elapsed = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  const values = { lang, texts, elapsed, hasPreview, steps: Object.values(texts.steps), current: Object.keys(texts.steps).indexOf(step) };
  return liquid.renderFileSync("progress", values) as string;
}
