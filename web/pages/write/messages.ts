// The page's language and its texts.

import referenceEn from "../../../crates/catalog/reference/en.json";
import referenceKo from "../../../crates/catalog/reference/ko.json";
import en from "../../../crates/catalog/write/en.json";
import ko from "../../../crates/catalog/write/ko.json";
import { preferredLanguage } from "../shared/language.ts";

export const lang = (new URLSearchParams(location.search).get("lang") ?? preferredLanguage()) === "ko" ? "ko" : "en";

export const messages: typeof en = { ko, en }[lang];

const reference: Record<string, string | undefined> = { ko: referenceKo, en: referenceEn }[lang] satisfies typeof referenceEn;

/** The first of these entries of the reference that exists. */
export const helpFor = (keys: string[]): string | undefined => keys.map((key) => reference[key]).find(Boolean);
