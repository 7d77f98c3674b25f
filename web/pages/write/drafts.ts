// Drafts in localStorage, one entry each. A tab writes only what its user has changed, and never over a text that it has not seen.

import { fileStem } from "../../publish/share/text.ts";

const PREFIX = "highwater.draft.";
const SCENARIO_VERSION = 1;
const NOTE_VERSION = 2;

export interface NoteData {
  /** The name of the opened file without its extension, or empty. */
  name: string;
  breaks: boolean;
  /** The id of a stored image for each path in the text. */
  images: Record<string, string>;
}

export const NEW_NOTE: NoteData = { name: "", breaks: true, images: {} };

export interface Draft {
  id: string;
  text: string;
  /** In ms since 1970. */
  updated: number;
  /** Set if the text is Markdown. */
  note?: NoteData;
}

export type SaveState = "saved" | "storageFull" | "storageBlocked" | "deletedElsewhere";

/** What another tab's change of the current draft led to: this tab shows that version, or it keeps its own as a new draft. */
export type Conflict = "changedElsewhere" | "forked";

export const newId = (): string => [...crypto.getRandomValues(new Uint32Array(2))].map((part) => part.toString(36)).join("");

const newDraft = (text: string, note?: NoteData): Draft => ({ id: newId(), text, note, updated: Date.now() });

/** Two drafts are equal if this is. */
const contentOf = (draft?: Pick<Draft, "text" | "note">) => draft && JSON.stringify([draft.text, draft.note]);

/** A name for the list and for files. A note without a file is named after its title or its first heading. */
export function draftName({ text, note }: Draft): string {
  if (!note) return fileStem(text);
  // A heading after the start of a comment may be private.
  const [start] = text.split(/%%|<!--|\{|```/, 1);
  return note.name || /^(?:title ?[:=]|#+ )(.{1,60})/mu.exec(start)?.[1].replace(/["'*/:<>?\\|`]/g, "").trim() || "note";
}

function isNoteData(value: unknown): value is NoteData {
  const { name, breaks, images } = Object(value) as Record<string, unknown>;
  return typeof name === "string" && typeof breaks === "boolean" && images instanceof Object;
}

function storedIds(): string[] {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length));
  } catch {
    return [];
  }
}

/** Undefined for an entry that is missing, damaged or of another version. */
function read(id: string): Draft | undefined {
  try {
    const { version, text, updated, note } = JSON.parse(localStorage.getItem(PREFIX + id) ?? "") as Record<string, unknown>;
    if (typeof text !== "string" || typeof updated !== "number") return undefined;
    if (version === NOTE_VERSION && isNoteData(note)) return { id, text, updated, note };
    return version === SCENARIO_VERSION ? { id, text, updated } : undefined;
  } catch {
    return undefined;
  }
}

function write({ id, text, updated, note }: Draft): SaveState {
  try {
    localStorage.setItem(PREFIX + id, JSON.stringify({ version: note ? NOTE_VERSION : SCENARIO_VERSION, text, updated, note }));
    return "saved";
  } catch (error) {
    return error instanceof DOMException && error.name === "QuotaExceededError" ? "storageFull" : "storageBlocked";
  }
}

export class Drafts {
  current = newDraft("");
  state: SaveState = "saved";
  /** The stored content of the current draft, as this tab last saw it. */
  private seen?: string;
  /** The drafts that could not be stored. They last as long as the page. */
  private readonly unsaved = new Map<string, Draft>();

  constructor(private readonly onChange: (conflict?: Conflict) => void) {
    addEventListener("storage", () => this.storageChanged());
    addEventListener("pageshow", ({ persisted }) => persisted && this.storageChanged());
  }

  get unsavedTexts(): string[] {
    return [...this.unsaved.values()].map(({ text }) => text);
  }

  get hasUnreadable(): boolean {
    return storedIds().some((id) => !read(id));
  }

  /** The latest first. */
  list(): Draft[] {
    const stored = storedIds().filter((id) => !this.unsaved.has(id)).flatMap((id) => read(id) ?? []);
    return [...stored, ...this.unsaved.values()].sort((a, b) => b.updated - a.updated);
  }

  /** The name, with a number if a draft has it already. */
  unusedName(name: string): string {
    const taken = this.list().map(draftName);
    let unused = name;
    for (let number = 2; taken.includes(unused); number += 1) unused = `${name} (${number})`;
    return unused;
  }

  /** The draft with this text, or a new one. */
  withText(text: string, note?: NoteData): Draft {
    return this.list().find((draft) => contentOf(draft) === contentOf({ text, note })) ?? newDraft(text, note);
  }

  open(draft: Draft): void {
    this.current = draft;
    this.seen = contentOf(read(draft.id));
    if (this.seen === contentOf(draft)) {
      this.state = "saved";
      this.onChange();
    } else {
      // Another tab may have changed the stored text since this one failed to replace it.
      this.seen = undefined;
      this.store(draft.text, draft.note);
    }
  }

  save(text: string, note = this.current.note): void {
    if (contentOf({ text, note }) !== contentOf(this.current)) this.store(text, note);
  }

  deleteCurrent(): void {
    const { id } = this.current;
    this.unsaved.delete(id);
    if (read(id) && !this.isChangedElsewhere()) localStorage.removeItem(PREFIX + id);
  }

  private store(text: string, note?: NoteData): void {
    const forked = this.isChangedElsewhere();
    this.unsaved.delete(this.current.id);
    this.current = forked ? newDraft(text, note) : { id: this.current.id, text, note, updated: Date.now() };
    this.state = write(this.current);
    if (this.state === "saved") this.seen = contentOf(this.current);
    else this.unsaved.set(this.current.id, this.current);
    this.onChange(forked && this.state === "saved" ? "forked" : undefined);
  }

  private isChangedElsewhere(): boolean {
    return storedIds().includes(this.current.id) && contentOf(read(this.current.id)) !== this.seen;
  }

  private storageChanged(): void {
    const stored = read(this.current.id);
    // Text that this tab could not store stays here. It becomes a new draft with the next edit.
    if (stored && this.state === "saved" && this.isChangedElsewhere()) {
      [this.current, this.seen] = [stored, contentOf(stored)];
      return this.onChange("changedElsewhere");
    }
    if (this.state === "saved" && !stored) {
      this.state = "deletedElsewhere";
      this.unsaved.set(this.current.id, this.current);
    }
    this.onChange();
  }
}
