// The texts that a figure shows without its module.

import en from "../../../crates/catalog/menu/en.json";
import ko from "../../../crates/catalog/menu/ko.json";

export const MESSAGES: Record<"ko" | "en", typeof en> = { ko, en };
