// Connects a note draft with its images, its preview and the buttons that only a note has.

import type { Report } from "wasm:editor";

import { codeBlock } from "../../../publish/export/blog.ts";
import { singleFile } from "../../../publish/export/html.ts";
import { loadRuntime } from "../../../publish/export/runtime.ts";
import { button, element } from "../../../elements/figure/dom.ts";
import { MAX_IMAGE_MEGABYTES } from "../../../publish/note/addresses.ts";
import type { FigureSource } from "../../../publish/note/library.ts";
import { type Note, type NoteOptions, renderNote } from "../../../publish/note/render.ts";
import { NOTE_CSS } from "../../../publish/note/style.ts";
import { fenced, imageExtensions, imageType } from "../../../publish/note/syntax.ts";
import { parseAttributes } from "../../../npm/src/attributes.ts";
import { download, format, nameAndSize } from "../../../publish/share/text.ts";
import { loadArchiveBundle, loadPasteBundle } from "../bundles.ts";
import { type Draft, type Drafts, draftName, NEW_NOTE, type NoteData } from "../drafts.ts";
import { filePicker } from "../file-picker.ts";
import type { LanguageService } from "../language.ts";
import type { SaveStatus } from "../save-status.ts";
import { sceneAt } from "../scenes.ts";
import { BlockForm, type FormPage } from "./block-form.ts";
import { type CheckedBlock, type Engine, Figures, previewHtml } from "./figures.ts";
import { fileNameOf, fileOf, matchFiles, pathsIn, unusedName } from "./image-files.ts";
import { ImageStore } from "./image-store.ts";
import { withinBlocks } from "./language.ts";
import { lang, messages } from "./messages.ts";
import { type Library, pickFigure } from "./picker.ts";
import { NotePreview, type Place, type Trial } from "./preview.ts";
import { lastLineOf, lastStepLine, paragraphAt } from "./prose.ts";
import { openPublishDialog } from "./publish.ts";
import { describeOmissions, toReport } from "./report.ts";
import { describeTrial, TrialBar } from "./trial-bar.ts";

export interface Page extends FormPage {
  engine: Engine;
  drafts: Drafts;
  status: SaveStatus;
  notify: (message: string, ...actions: HTMLElement[]) => void;
  /** Images were stored, or could not be. */
  imagesChanged: () => void;
}

const imageIds = ({ note }: Draft) => Object.values(note?.images ?? {});

export class NoteView {
  readonly tools: HTMLElement;
  /** The form of the figure at the cursor, and the preview. */
  readonly panes: HTMLElement[];
  readonly language: LanguageService;
  private readonly preview = new NotePreview((trial) => (trial?.isChosen ? this.keep(trial) : this.showTrial(trial)));
  private readonly trialBar = new TrialBar({ keep: (trial) => this.keep(trial), endTrial: () => this.preview.endTrial(), undo: () => this.page.editor.undo() });
  private readonly form: BlockForm;
  private readonly figures: Figures;
  private readonly images = new ImageStore();
  /** The ids of the images that are in a saved file. */
  private readonly downloaded = new Set<string>();
  private readonly breaks = element("input", { type: "checkbox" });
  /** Shown until the note begins with a heading or has front matter. */
  private readonly title = element("input", { placeholder: messages.noteTitle, "aria-label": messages.noteTitle });
  private readonly storageWarning = element("p", { class: "banner", role: "alert" });
  private readonly folderPicker = filePicker((files) => this.page.status.during(this.addImages(files, "folder")), { webkitdirectory: "" });
  private readonly folderButton = button(messages.addFolder, () => this.folderPicker.click());
  private readonly saveImagesButton = button(messages.saveImages, () => this.saveImages());
  /** The index of the block whose form is shown. */
  private formIndex = -1;
  /** What the preview shows. */
  private shown?: { note: Note; checked: CheckedBlock[] };

  constructor(private readonly page: Page, library: Library) {
    this.form = new BlockForm(page);
    this.panes = [this.form.root, element("div", { class: "note-preview" }, this.preview.root, this.trialBar.root)];
    this.language = withinBlocks(page.engine);
    this.figures = new Figures(page.engine, library.texts);
    const imagePicker = filePicker((files) => page.status.during(this.addImages(files, "files")), { accept: "image/*" });
    const toolbar = element(
      "div",
      { class: "toolbar" },
      button(messages.insertFigure, () => pickFigure(library, this.paragraph, (name) => this.insertFigure(name)), { "aria-haspopup": "dialog", "data-testid": "insert-figure" }),
      this.title,
      button(messages.addImages, () => imagePicker.click()),
      element("label", {}, this.breaks, messages.breaks),
      this.folderButton,
      this.saveImagesButton,
      button(messages.publish, () => this.attempt(() => this.publish()), { class: "primary publish", "aria-haspopup": "dialog", "data-testid": "publish" }),
    );
    this.tools = element("div", { class: "note-tools" }, toolbar, imagePicker, this.folderPicker, this.storageWarning);
    this.breaks.addEventListener("change", () => this.update({ breaks: this.breaks.checked }));
    this.title.addEventListener("change", () => this.addTitle());
    addEventListener("beforeunload", (event) => {
      if (page.drafts.list().flatMap(imageIds).some((id) => this.images.unstored.has(id) && !this.downloaded.has(id))) event.preventDefault();
    });
  }

  get hasUnstoredImages(): boolean {
    return imageIds(this.page.drafts.current).some((id) => this.images.unstored.has(id));
  }

  /** Renders the current draft into the preview, and returns its problems. */
  check(): Report {
    const { editor } = this.page;
    const { note, used, missing } = this.render();
    const checked = this.figures.check(note.blocks);
    this.shown = { note, checked };
    this.preview.show({ lang: note.lang, html: note.toHtml(checked.map(previewHtml), true), images: used });
    this.follow(editor.cursorLine);
    this.trialBar.textChanged(editor.text);
    this.breaks.checked = this.data.breaks;
    this.title.hidden = /^\s*(#|---|\+\+\+|$)/.test(editor.text);
    this.folderButton.hidden = missing.length === 0;
    this.saveImagesButton.hidden = this.namedImages(used).length === 0;
    void this.storeImages();
    return toReport(editor.text, note, checked, this.figures.checkLinks(note, checked));
  }

  /** Shows the part of the note that has this line. Within a figure, or just after it, that is the line's scene. */
  follow(line: number): void {
    if (!this.shown) return;
    const { note: { blocks, partLines }, checked } = this.shown;
    const place: Place = { part: partLines.filter((start) => start <= line).length - 1 };
    const index = this.blockAt(line);
    if (index >= 0) place.figure = { index, scenes: checked[index].sides?.map((side) => sceneAt(side, line - blocks[index].line)) };
    this.showForm(index);
    this.preview.reveal(place);
  }

  private blockAt(line: number): number {
    return this.shown?.note.blocks.findIndex((block) => block.line <= line && line <= lastLineOf(block) + 1) ?? -1;
  }

  private showForm(index: number): void {
    const { note, checked } = this.shown ?? {};
    const { figure, libraryText } = checked?.[index] ?? {};
    const links = note?.figureLinks.filter((link) => link.figure === index) ?? [];
    this.form.show(note && figure && {
      block: note.blocks[index],
      attributes: figure.attributes,
      libraryText: libraryText && this.figures.editable(libraryText, figure.attributes.lang ?? note.lang),
      links,
    });
    this.formIndex = index;
    this.showTrial(this.trialBar.trial);
  }

  /** The form is about the text, so it waits while the preview shows something else. */
  private showTrial(trial?: Trial): void {
    this.trialBar.showTrial(trial);
    this.form.root.inert = trial?.index === this.formIndex;
  }

  /** Writes the side and the settings that a figure of the preview shows into its block. */
  private keep(trial: Trial): void {
    const { editor } = this.page;
    const { index, source, attributes, scene } = trial;
    editor.flush();
    const figure = this.shown?.checked[index]?.figure;
    // An edit has replaced the figure since.
    if (!figure || encodeURIComponent(figure.text) !== source) return this.preview.endTrial();
    this.showTrial();
    this.showForm(index);
    const side = this.figures.ownSide({ text: figure.text, attributes });
    if (side === undefined) this.form.setOptions(attributes);
    else this.form.chooseSide(side);
    this.trialBar.showKept(trial, editor.text, this.shown?.note.figureLinks.some((link) => link.figure === index && link.kind === "scene") ?? false);
    this.preview.reveal({ part: -1, figure: { index, scenes: [scene, scene] } });
  }

  private get paragraph(): string {
    const { text, cursorLine } = this.page.editor;
    const lines = text.split("\n");
    return paragraphAt(lines, lastStepLine(lines, cursorLine - 1)).map((index) => lines[index]).join("\n");
  }

  /** Files supply the images that the note lacks. Other images are inserted at the cursor, unless they came with a folder or a note. */
  addImages(files: File[], origin: "files" | "folder" | "note"): Promise<void> {
    return this.attempt(async () => {
      const { drafts, editor, notify } = this.page;
      const draftId = drafts.current.id;
      const { used, missing } = this.render();
      const { matches, ambiguous, others } = matchFiles(missing, files.filter(({ name }) => imageType(name)));
      // The author may take an image out of its comment later.
      const commented = matchFiles(pathsIn(editor.text).filter((path) => !(path in this.data.images) && !missing.includes(path)), others);
      for (const [path, file] of commented.matches) matches.set(path, file);
      const inserted = (origin === "files" ? commented.others : []).map((file) => {
        const name = unusedName(file, [...Object.keys(this.data.images), ...missing, ...matches.keys()]);
        matches.set(name, file);
        return `![](${name})`;
      });
      const sizes = [...[...used.keys()].map((id) => this.images.bytes(id)), ...[...matches.values()].map(({ size }) => size)];
      if (sizes.reduce((sum, size) => sum + size, 0) > MAX_IMAGE_MEGABYTES * 1e6) return notify(format(messages.imagesTooLarge, { limit: MAX_IMAGE_MEGABYTES }));

      const added: NoteData["images"] = {};
      for (const [path, file] of matches) added[path] = await this.images.add(new Blob([file], { type: imageType(file.name) }));
      // The draft refers to an image only once that is stored, so that neither a reload nor another tab misses it.
      await this.images.synchronize(Object.values(added));
      if (drafts.current.id !== draftId) return notify(messages.imagesNotAdded);
      if (inserted.length > 0) editor.insertBlock(inserted.join("\n\n"));
      this.update({ images: { ...this.data.images, ...added } });

      const refused = origin !== "folder" && files.find(({ name }) => !imageType(name));
      if (refused) notify(format(messages.notAnImage, { name: refused.name, types: imageExtensions() }));
      else if (ambiguous.length > 0) notify(format(messages.ambiguousImages, { names: ambiguous.join(", ") }));
      else if (origin === "folder" && matches.size === 0) notify(messages.noImagesFound);
    });
  }

  /** Inserts formatted text as Markdown, with the images that it contains. `text` is the same without its formatting. */
  paste(text: string, html: string, draftId: string): Promise<void> {
    return this.attempt(async () => {
      const { drafts, editor, notify } = this.page;
      const { fromFormattedText } = await loadPasteBundle();
      if (drafts.current.id !== draftId) return notify(messages.notPasted);
      const images: File[] = [];
      const taken = [...Object.keys(this.data.images), ...pathsIn(editor.text)].map(fileNameOf);
      const { markdown, omissions } = fromFormattedText(html, (url) => {
        const file = fileOf(url);
        if (!file) return undefined;
        const name = unusedName(file, [...taken, ...images.map((image) => image.name)]);
        images.push(new File([file], name));
        return name;
      });
      notify(`${messages.pasted} ${describeOmissions(omissions)}`.trim());
      // The editor's notice about a text that is too long replaces that one.
      editor.insertMarkdown(markdown || text);
      if (images.length > 0) await this.addImages(images, "note");
    });
  }

  saveImages(): Promise<void> {
    return this.attempt(async () => {
      if (!this.page.drafts.current.note) return;
      for (const [path, id] of this.namedImages(this.render().used)) {
        download(this.images.blob(id), fileNameOf(path));
        this.downloaded.add(id);
        // Chromium drops downloads beyond ten a second.
        await new Promise((resolve) => setTimeout(resolve, 200));
      }
    });
  }

  /** Frees the images of a deleted draft that no other draft has. */
  deleteImages(deleted: Draft): void {
    const kept = this.page.drafts.list().flatMap(imageIds);
    // Blocked storage has nothing to free.
    this.images.delete(imageIds(deleted).filter((id) => !kept.includes(id))).catch(() => undefined);
  }

  private get data(): NoteData {
    return this.page.drafts.current.note ?? NEW_NOTE;
  }

  /** The path and id of each image that the text names, also in a comment. */
  private namedImages(used: Map<string, string>): [string, string][] {
    const paths = pathsIn(this.page.editor.text);
    return Object.entries(this.data.images).filter(([path, id]) => used.has(id) || (paths.includes(path) && this.images.urls.has(id)));
  }

  private update(change: Partial<NoteData>): void {
    const { drafts, editor } = this.page;
    drafts.save(editor.text, { ...this.data, ...change });
    editor.check();
  }

  /** `address` gives an image its address. The preview gets ids in place of data URLs, so that typing copies no image. */
  private render(address: (image: { id: string; url: string; path: string }) => string = ({ id }) => id, cleanDataUrl?: NoteOptions["cleanDataUrl"]) {
    const used = new Map<string, string>();
    const missing = new Set<string>();
    const findImage = (path: string) => {
      const id = this.data.images[path];
      const url = this.images.urls.get(id);
      if (!url) {
        missing.add(path);
        throw new Error(messages.missingImage);
      }
      used.set(id, url);
      return { url: address({ id, url, path }), bytes: this.images.bytes(id) };
    };
    const note = renderNote(this.page.editor.text, { name: this.data.name || "note", defaultLang: lang, breaks: this.data.breaks, findImage, cleanDataUrl });
    return { note, used, missing: [...missing] };
  }

  private async storeImages(): Promise<void> {
    const { drafts, editor } = this.page;
    if (await this.images.synchronize(imageIds(drafts.current))) editor.check();
    this.page.imagesChanged();
    const warning = this.hasUnstoredImages ? messages.imagesNotStored : "";
    if (this.storageWarning.textContent !== warning) this.storageWarning.textContent = warning;
  }

  private addTitle(): void {
    const { editor } = this.page;
    if (this.title.value.trim()) editor.replaceText(`# ${this.title.value.trim()}\n\n${editor.text}`);
    this.title.value = "";
    editor.flush();
  }

  private insertFigure(name: string): void {
    this.page.editor.insertBlock(fenced("hw", `scenario ${name}`).trimEnd(), lastStepLine);
    this.page.editor.flush();
  }

  private async attempt(action: () => Promise<void>): Promise<void> {
    await action().catch((error: unknown) => this.page.notify(format(messages.failed, { reason: String(error) })));
  }

  /** Asks for the destination, unless the note has an error or is marked as unpublished. */
  private async publish(isConfirmed = false): Promise<void> {
    const { editor, notify } = this.page;
    const { cleanDataUrls } = await loadArchiveBundle();
    const { note, used } = this.render(({ url }) => cleanDataUrls(url), cleanDataUrls);
    const checked = this.figures.check(note.blocks);
    const error = toReport(editor.text, note, checked).diagnostics.find(({ severity }) => severity === "error");
    if (error) return notify(format(messages.fixBeforeSaving, { line: editor.lineAt(error.from), reason: error.message }));
    if (!isConfirmed && note.problems.some(({ kind }) => kind === "draft")) return notify(messages.confirmDraft, button(messages.saveAnyway, () => this.attempt(() => this.publish(true))));
    const figures: FigureSource[] = [];
    const sources = checked.flatMap(({ figure }) => figure ?? []);
    for (const source of sources) figures.push(await this.figures.inLanguage(source, note.lang));
    const { trial } = this.trialBar;
    this.preview.endTrial();
    openPublishDialog({
      title: note.title,
      lang: note.lang.startsWith("ko") ? "ko" : "en",
      blogPost: () => note.toHtml(sources.map(({ text, attributes }) => codeBlock(text, attributes))),
      linesWithOptions: note.blocks.filter(({ meta }) => Object.keys(parseAttributes(meta)).length > 0).map(({ line }) => line),
      tried: trial && describeTrial(trial),
      saveHtml: () => this.attempt(() => this.saveHtml(note, figures, used.keys())),
      saveWithPictures: () => this.attempt(() => this.saveWithPictures(figures)),
    });
  }

  private save(file: Blob, name: string, usedImages: Iterable<string>, message: string): void {
    download(file, name);
    for (const id of usedImages) this.downloaded.add(id);
    this.page.notify(format(message, { file: nameAndSize(name, file) }));
  }

  private async saveHtml(note: Note, figures: FigureSource[], usedImages: Iterable<string>): Promise<void> {
    const name = `${draftName(this.page.drafts.current)}.html`;
    this.page.notify(messages.saving);
    const runtime = await loadRuntime(new URL(".", import.meta.url).href);
    const body = note.toHtml(figures.map((figure) => this.figures.withPoster(figure)));
    this.save(new Blob([singleFile({ lang: note.lang, title: note.title, body, css: NOTE_CSS, runtime })], { type: "text/html" }), name, usedImages, messages.saved);
  }

  private async saveWithPictures(figures: FigureSource[]): Promise<void> {
    const name = draftName(this.page.drafts.current);
    const { cleanDataUrls, NoteWithPictures, pack, painter } = await loadArchiveBundle();
    const exported = new NoteWithPictures(name, this.page.engine.Player, painter);
    const { note, used } = this.render(({ id, path }) => exported.addImage(path, this.images.content(id)), cleanDataUrls);
    this.page.notify(messages.drawing);
    await exported.addNote(note, figures, lang);
    this.save(pack(exported.files), `${name}.zip`, used.keys(), messages.savedWithPictures);
  }
}
