// The texts for notes, in the page's language.

import en from "../../../../crates/catalog/note/en.json";
import ko from "../../../../crates/catalog/note/ko.json";

export const lang = document.documentElement.lang === "ko" ? "ko" : "en";

export const messages: typeof en = { ko, en }[lang];
