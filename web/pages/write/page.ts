// Connects the editor with drafts, files, the address and the preview.

import { applySettings, asFigure, check, cleanFile, complete, editFigure, type FigureEdit, installCatalog, Player, type Report, tokens } from "wasm:editor";

import { button, element } from "../../elements/figure/dom.ts";
import { statementsOf } from "../../elements/figure/statements.ts";
import { normalizeLines, undecodedLine } from "../../publish/note/encoding.ts";
import { restoreBlocks, withPlainLetters } from "../../publish/note/stored-block.ts";
import { fenced, imageType, isMarkdown, looksLikeNote } from "../../publish/note/syntax.ts";
import { download, format, withCode } from "../../publish/share/text.ts";
import { loadArchiveBundle, loadNoteBundle } from "./bundles.ts";
import { type Conflict, type Draft, draftName, Drafts, NEW_NOTE, type NoteData } from "./drafts.ts";
import { Editor, MAX_LENGTH } from "./editor.ts";
import { FigureForm, sceneOptions } from "./form.ts";
import type { LanguageService } from "./language.ts";
import { LibraryLoader } from "./library.ts";
import { lang, messages } from "./messages.ts";
import type { NoteView } from "./note/view.ts";
import { Preview } from "./preview.ts";
import { Problems } from "./problems.ts";
import { SaveStatus } from "./save-status.ts";
import { startChoices } from "./start.ts";
import { TEMPLATES } from "./templates.ts";
import { Toolbar } from "./toolbar.ts";

const TOO_LONG = format(messages.tooLong, { limit: MAX_LENGTH.toLocaleString(lang) });

/** No encoding that is accepted needs more bytes for a character. */
const MAX_FILE_BYTES = 4 * MAX_LENGTH;

/** Unlike `File.text`, a `FileReader` honours a byte order mark. */
function readAsText(file: File): Promise<string> {
  return new Promise((resolve, onerror) => {
    const reader = Object.assign(new FileReader(), { onerror, onload: () => resolve(reader.result as string) });
    reader.readAsText(file);
  });
}

export class WritePage {
  private readonly notice = element("p", { class: "banner", role: "status", "data-testid": "notice" });
  private readonly storageWarning = element("p", { class: "banner", role: "alert" });
  private readonly preview = new Preview({
    edit: (edit) => this.editFigure(edit),
    typed: (edit) => this.saveTyped(edit),
    flush: () => this.editor.flush(),
    replaceText: (shown, text) => {
      const isCurrent = this.editor.text === shown;
      if (isCurrent) this.editor.replaceText(text);
      else this.notify(messages.fixBeforeEditing);
      return isCurrent;
    },
    libraryText: (text) => this.library.textNamedBy(text),
  });
  private readonly start = startChoices(() => this.newNote(), () => this.openDraft(null));
  private readonly panes = element("div", { class: "panes" });
  private readonly problems = new Problems();
  private readonly drafts = new Drafts((conflict) => this.draftsChanged(conflict));
  private readonly status = new SaveStatus(() => {
    this.saveFile();
    return this.noteView?.saveImages();
  });
  /** Texts that leaving the page can't lose: templates, and what is in a file. */
  private readonly recoverable = new Set(TEMPLATES.map(({ text }) => text));
  private readonly editor: Editor;
  private readonly library = new LibraryLoader(() => this.editor.check());
  private noteView?: NoteView;
  private noteViewLoaded?: Promise<void>;
  /** Until its view has loaded, a note is edited as plain text. */
  private readonly noteLanguage: LanguageService = {
    tokens: (text) => this.noteView?.language.tokens(text) ?? [],
    complete: (text, offset) => this.noteView?.language.complete(text, offset),
  };
  private readonly toolbar = new Toolbar({
    openDraft: (id) => this.openDraft(id),
    openTemplate: (text) => {
      this.openText(text);
      this.editor.focus();
    },
    newNote: () => this.newNote(),
    openFiles: (files) => this.openFiles(files),
    saveFile: () => this.saveFile(),
    deleteDraft: () => this.deleteDraft(),
    openPlayground: () => this.openPlayground(),
    addToNote: (id) => this.addToNote(id),
    share: () => this.share(),
  }, this.status.root);

  constructor(main: HTMLElement) {
    const host = element("div", { class: "editor" });
    this.panes.append(element("div", { class: "source" }, host, this.problems.root), this.preview.root);
    main.replaceChildren(element("h1", { class: "out-of-sight" }, messages.title), this.toolbar.root, this.storageWarning, this.notice, this.start, this.panes);
    this.editor = new Editor(host, {
      change: (text) => this.drafts.save(text),
      check: (text) => this.check(text),
      pastedNote: (text, html) => this.openPasted(text, html),
      pastedProse: (text, html) => this.notify(messages.pastedProse, button(messages.openAsNote, () => this.openPasted(text, html), { class: "primary" }), button(messages.pasteHere, () => {
        this.notice.replaceChildren();
        this.editor.insert(text);
      })),
      pastedFormatted: (text, html) => this.pasteFormatted(text, html),
      pastedFiles: (files) => this.openFiles(files),
      cursor: (line) => (this.drafts.current.note ? this.noteView : this.preview)?.follow(line),
      tooLong: () => this.notify(TOO_LONG),
    });
    this.listen();
    if (location.hash || this.drafts.list().length > 0) this.openAddress();
    if (this.drafts.hasUnreadable && !this.notice.hasChildNodes()) this.notify(messages.unreadableDrafts);
  }

  private listen(): void {
    addEventListener("hashchange", () => this.openAddress());
    addEventListener("beforeunload", (event) => {
      if (this.status.isSaving || this.drafts.unsavedTexts.some((text) => !this.recoverable.has(text))) event.preventDefault();
    });
    addEventListener("keydown", (event) => {
      // With a Korean layout, the S key is ㄴ.
      if (!(event.ctrlKey || event.metaKey) || event.altKey || !["s", "ㄴ"].includes(event.key)) return;
      event.preventDefault();
      this.saveFile();
    });
    addEventListener("dragover", (event) => event.dataTransfer?.types.includes("Files") && event.preventDefault());
    addEventListener("drop", (event) => {
      if (!event.dataTransfer?.files.length) return;
      event.preventDefault();
      void this.openFiles([...event.dataTransfer.files]);
    });
  }

  private notify(message: string, ...actions: HTMLElement[]): void {
    const dismiss = button("✕", () => this.notice.replaceChildren(), { "aria-label": messages.dismiss });
    this.notice.replaceChildren(element("span", {}, ...withCode(message)), ...actions, dismiss);
  }

  private draftsChanged(conflict?: Conflict): void {
    const { state, current } = this.drafts;
    this.toolbar.update(this.drafts);
    this.updateStatus();
    const warning = state === "saved" ? "" : messages[state];
    if (this.storageWarning.textContent !== warning) this.storageWarning.textContent = warning;
    if (conflict === "changedElsewhere") {
      this.editor.replaceText(current.text);
      this.editor.check();
    }
    if (conflict) this.notify(messages[conflict]);
    // Each tab finds its own draft again after a reload.
    const hash = `#draft=${current.id}`;
    if (state === "saved" && location.hash !== hash) history.replaceState(null, "", hash);
  }

  private updateStatus(): void {
    const { state, current } = this.drafts;
    const isOwnWork = current.text !== "" && !TEMPLATES.some(({ text }) => text === current.text);
    this.status.update(state === "saved" && !this.noteView?.hasUnstoredImages, isOwnWork);
  }

  private open(draft: Draft): void {
    this.start.remove();
    this.notice.replaceChildren();
    this.panes.classList.remove("figure-first");
    this.drafts.open(draft);
    this.preview.clear();
    this.showView();
    this.editor.open(draft.text, draft.note ? this.noteLanguage : { tokens, complete }, draft.note !== undefined);
    if (draft.note) this.noteViewLoaded ??= this.loadNoteView();
  }

  private async loadNoteView(): Promise<void> {
    try {
      const { createNoteView } = await loadNoteBundle();
      const engine = { check, complete, installCatalog, Player, tokens };
      const { editor, drafts, status } = this;
      const page = { engine, editor, drafts, status, createForm: () => new FigureForm(() => editor.flush()), sceneOptions, notify: this.notify.bind(this), imagesChanged: () => this.updateStatus() };
      this.noteView = createNoteView(page, await this.library.load());
    } catch (error) {
      this.noteViewLoaded = undefined;
      return this.notify(format(messages.notLoaded, { reason: String(error) }));
    }
    this.showView();
    this.editor.check();
  }

  /** Inserting the frame reloads it, so each note starts with an empty preview. */
  private showView(): void {
    const isNote = this.drafts.current.note !== undefined;
    this.preview.root.hidden = isNote;
    this.noteView?.tools.remove();
    for (const pane of this.noteView?.panes ?? []) pane.remove();
    if (!isNote || !this.noteView) return;
    this.toolbar.root.after(this.noteView.tools);
    this.preview.root.after(...this.noteView.panes);
  }

  private check(text: string): Report | undefined {
    const isNote = this.drafts.current.note !== undefined;
    const report = isNote ? this.noteView?.check() : this.checkScenario(text);
    this.problems.show(report, this.editor, isNote);
    return report;
  }

  private checkScenario(text: string): Report | undefined {
    const report = text.trim() ? check(text, lang, this.library.textNamedBy(text)) : undefined;
    this.preview.show(text, report, this.editor.cursorLine);
    return report;
  }

  /** Never replaces the current draft. */
  private openText(text: string, note?: NoteData): void {
    this.open(this.drafts.withText(text, note));
  }

  private newNote(): void {
    this.openText("", NEW_NOTE);
    this.editor.focus();
  }

  private openPasted(text: string, html?: string): void {
    this.openText(html ? "" : restoreBlocks(text), NEW_NOTE);
    this.notify(messages.openedAsNote);
    if (html) void this.pasteFormatted(text, html);
  }

  private pasteFormatted(text: string, html: string): Promise<unknown> {
    const { id } = this.drafts.current;
    return this.status.during(Promise.resolve(this.noteViewLoaded).then(() => this.noteView?.paste(text, html, id)));
  }

  /** Opens a draft, else the latest one, else the first template. */
  private openDraft(id: string | null): void {
    const drafts = this.drafts.list();
    const wanted = drafts.find((draft) => draft.id === id);
    this.open(wanted ?? drafts.at(0) ?? this.drafts.withText(TEMPLATES[0].text));
    if (id && !wanted) this.notify(messages.unknownDraft);
  }

  private openAddress(): void {
    const parameters = new URLSearchParams(location.hash.slice(1));
    const [text, settings] = [parameters.get("text"), parameters.get("settings")];
    if (text === null || text.length > MAX_LENGTH) {
      this.openDraft(parameters.get("draft"));
      if (text) this.notify(TOO_LONG);
      return;
    }
    const applied = applySettings(text, settings ?? "", parameters.get("before"), parameters.get("controls"));
    const figure = parameters.has("figure") && applied ? asFigure(applied.text) : undefined;
    this.openText(figure ?? applied?.text ?? text);
    this.panes.classList.toggle("figure-first", figure !== undefined);
    const notices = applied?.lacksComparison ? [messages.comparisonNotKept] : [];
    if (figure) {
      notices.push(messages.figureMade);
    } else if (settings && applied?.isRewritten !== false) {
      notices.unshift(format(applied ? messages.settingsApplied : messages.settingsNotApplied, { settings: settings.replaceAll("&", ", ") }));
    }
    if (notices.length > 0) this.notify(notices.join(" "));
  }

  /** Images go to the notes that are opened with them, or else to the current note. */
  private async openFiles(chosen: File[]): Promise<void> {
    const files = (await Promise.all(chosen.map((file) => this.unpacked(file)))).flat();
    const images = files.filter(({ name, type }) => imageType(name) ?? type.startsWith("image/"));
    if (images.length === files.length) return this.addImages(images, "files");
    for (const file of files.filter((file) => !images.includes(file))) await this.openFile(file, images, !chosen.includes(file));
  }

  /** The files of an archive, or else the file itself. */
  private async unpacked(file: File): Promise<File[]> {
    if (!/\.zip$/i.test(file.name)) return [file];
    try {
      return await (await loadArchiveBundle()).unpack(file);
    } catch (error) {
      this.notify(`${file.name}: ${error instanceof Error ? error.message : String(error)}`);
      return [];
    }
  }

  private async addImages(images: File[], origin: "files" | "note"): Promise<void> {
    if (images.length === 0) return;
    if (!this.drafts.current.note) return this.notify(messages.imagesNeedNote);
    await this.status.during(Promise.resolve(this.noteViewLoaded).then(() => this.drafts.current.note && this.noteView?.addImages(images, origin)));
  }

  private async openFile(file: File, images: File[], isFromArchive: boolean): Promise<void> {
    const refuse = (reason: string) => this.notify(`${file.name}: ${reason}`);
    if (file.size > MAX_FILE_BYTES) return refuse(TOO_LONG);
    const read = await Promise.all([readAsText(file), file.arrayBuffer()]).catch(() => undefined);
    if (!read) return refuse(messages.unreadableFile);
    const [decoded, scenario] = [normalizeLines(read[0]), cleanFile(read[0])];
    const isNote = isMarkdown(file.name) || (!/\.hw$/i.test(file.name) && looksLikeNote("Ok" in scenario ? scenario.Ok : decoded));
    const line = isNote ? undecodedLine(decoded, read[1]) : "Err" in scenario && scenario.Err;
    if (line) return refuse(format(messages.badEncoding, { line }));
    const text = isNote || "Err" in scenario ? restoreBlocks(isFromArchive ? withPlainLetters(decoded) : decoded) : scenario.Ok;
    if (text.length > MAX_LENGTH) return refuse(TOO_LONG);
    this.recoverable.add(text);
    const name = file.name.normalize().replace(/\.\w+$/, "");
    // An archive is an export, so the draft that it was made from is usually here too.
    this.openText(text, isNote ? { ...NEW_NOTE, name: isFromArchive ? this.drafts.unusedName(name) : name } : undefined);
    await this.addImages(images, "note");
  }

  private saveFile(): void {
    const { text } = this.editor;
    const { current } = this.drafts;
    // Some browsers append `.txt` to the name of a `text/plain` file.
    download(new Blob([text], { type: "application/octet-stream" }), `${draftName(current)}.${current.note ? "md" : "hw"}`);
    this.recoverable.add(text);
  }

  private deleteDraft(): void {
    const deleted = this.drafts.current;
    this.drafts.deleteCurrent();
    this.noteView?.deleteImages(deleted);
    this.open(this.drafts.list().at(0) ?? this.drafts.withText(""));
    this.notify(format(messages.deleted, { name: draftName(deleted) }), button(messages.undo, () => this.openText(deleted.text, deleted.note)));
  }

  private openPlayground(): void {
    this.editor.flush();
    const { text } = this.editor;
    location.assign(`workbench.html?lang=${lang}#own-text?text=${encodeURIComponent(statementsOf(this.library.textNamedBy(text) ?? text))}`);
  }

  /** Stores a caption or a title while it is typed. The editor gets it when its field is left. */
  private saveTyped(edit?: FigureEdit): void {
    const { text } = this.editor;
    const edited = edit ? editFigure(text, this.library.textNamedBy(text), edit, lang) : text;
    if (edited === undefined) this.notify(messages.fixBeforeEditing);
    else this.drafts.save(edited);
  }

  private editFigure(edit: FigureEdit): boolean {
    const { editor } = this;
    const edited = editFigure(editor.text, this.library.textNamedBy(editor.text), edit, lang);
    if (edited === undefined) {
      this.notify(messages.fixBeforeEditing);
      return false;
    }
    editor.replaceText(edited);
    if ("hide" in edit) {
      this.notify(messages.sceneDropped, button(messages.undo, () => {
        this.notice.replaceChildren();
        editor.undo();
      }));
    } else if (this.notice.textContent.startsWith(messages.sceneDropped)) {
      // Its button would now undo this edit.
      this.notice.replaceChildren();
    }
    return true;
  }

  private addToNote(id?: string): void {
    const block = fenced("hw", this.editor.text).trimEnd();
    if (id) this.openDraft(id);
    else this.openText("", NEW_NOTE);
    this.editor.insertBlock(block);
  }

  private async share(): Promise<void> {
    this.editor.flush();
    if (await this.preview.share()) this.notice.replaceChildren();
    else this.notify(messages.fixBeforeSharing);
  }
}
