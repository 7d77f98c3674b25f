// The texts that a figure shows without its module.

import en from "../../../crates/phrase/words/menu/en.json";
import ko from "../../../crates/phrase/words/menu/ko.json";

export const MESSAGES: Record<"ko" | "en", typeof en> = { ko, en };
