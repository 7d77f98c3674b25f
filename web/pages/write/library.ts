// The library's figures, which the page loads once a note is opened or a text names one of them.

import { libraryReference } from "../../elements/figure/reference.ts";
import { textNamedBy } from "../../publish/note/library.ts";
import type { Library } from "./note/picker.ts";

async function fetchLibrary(): Promise<Library> {
  const response = await fetch(new URL(`note-library.json?${BUILD_ID}`, import.meta.url));
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  return await response.json() as Library;
}

export class LibraryLoader {
  private library?: Library;

  /** `onLoad` is called when `textNamedBy` has a new answer. */
  constructor(private readonly onLoad: () => void) {}

  async load(): Promise<Library> {
    return (this.library ??= await fetchLibrary());
  }

  /** Until the library has loaded, a text that names a figure counts as an incomplete scenario. */
  textNamedBy(text: string): string | undefined {
    if (!libraryReference(text)) return undefined;
    if (!this.library) this.load().then(this.onLoad, () => undefined);
    return this.library && textNamedBy(text, this.library.texts);
  }
}
