// The texts for notes, in the page's language.

import en from "../../../../crates/phrase/words/note/en.json";
import ko from "../../../../crates/phrase/words/note/ko.json";

export const lang = document.documentElement.lang === "ko" ? "ko" : "en";

export const messages: typeof en = { ko, en }[lang];
