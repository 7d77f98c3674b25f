import en from "../../../crates/catalog/share/en.json";
import ko from "../../../crates/catalog/share/ko.json";
import type { Lang } from "./subject.ts";

export type Messages = typeof en;

export const MESSAGES: Record<Lang, Messages> = { en, ko };
