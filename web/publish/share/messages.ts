import en from "../../../crates/phrase/words/share/en.json";
import ko from "../../../crates/phrase/words/share/ko.json";
import type { Lang } from "./subject.ts";

export type Messages = typeof en;

export const MESSAGES: Record<Lang, Messages> = { en, ko };
