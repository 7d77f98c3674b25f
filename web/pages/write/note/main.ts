// The entry point of note.js, which the Write page loads when it first opens a note.

import { styleSheet } from "../../../elements/figure/dom.ts";
import css from "./note.css";
import type { Library } from "./picker.ts";
import { NoteView, type Page } from "./view.ts";

export function createNoteView(page: Page, library: Library): NoteView {
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, styleSheet(css)];
  return new NoteView(page, library);
}
