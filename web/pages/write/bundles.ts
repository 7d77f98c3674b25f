// The scripts that the Write page loads on first use.

/** The page's query is the version of its scripts. */
const load = (name: string): Promise<unknown> => import(new URL(name + new URL(import.meta.url).search, import.meta.url).href);

export const loadNoteBundle = () => load("note.js") as Promise<typeof import("./note/main.ts")>;

export const loadArchiveBundle = () => load("note-archive.js") as Promise<typeof import("./note/archive.ts")>;

export const loadPasteBundle = () => load("note-paste.js") as Promise<typeof import("./note/paste.ts")>;

export const loadSearchBundle = () => load("search.js") as Promise<typeof import("../search/main.ts")>;
