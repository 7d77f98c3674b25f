// Connects a note draft with its images, its preview and the buttons that only a note has.

import type { Report } from "wasm:editor";

import { singleFile } from "../../export/html.ts";
import { loadRuntime } from "../../export/runtime.ts";
import { button, element } from "../../figure/dom.ts";
import { MAX_IMAGE_MEGABYTES } from "../../note/addresses.ts";
import type { FigureSource } from "../../note/library.ts";
import { type Note, renderNote } from "../../note/render.ts";
import { NOTE_CSS } from "../../note/style.ts";
import { imageExtensions, imageType } from "../../note/syntax.ts";
import { NoteWithPictures } from "../../note/with-pictures.ts";
import { download, format, nameAndSize } from "../../share/text.ts";
import { loadArchiveBundle } from "../bundles.ts";
import { type Draft, type Drafts, draftName, NEW_NOTE, type NoteData } from "../drafts.ts";
import type { Editor } from "../editor.ts";
import { filePicker } from "../file-picker.ts";
import type { LanguageService } from "../language.ts";
import { sceneAt } from "../scenes.ts";
import { type CheckedBlock, type Engine, Figures, previewHtml } from "./figures.ts";
import { fileNameOf, matchFiles, unusedName } from "./image-files.ts";
import { ImageStore } from "./image-store.ts";
import { withinBlocks } from "./language.ts";
import { lang, messages } from "./messages.ts";
import { type Library, pickFigure } from "./picker.ts";
import { NotePreview, type Place } from "./preview.ts";
import { toReport } from "./report.ts";

export interface Page {
  engine: Engine;
  editor: Editor;
  drafts: Drafts;
  notify: (message: string) => void;
}

const imageIds = ({ note }: Draft) => Object.values(note?.images ?? {});

export class NoteView {
  readonly tools: HTMLElement;
  readonly preview = new NotePreview();
  readonly language: LanguageService;
  private readonly figures: Figures;
  private readonly images = new ImageStore();
  /** The ids of the images that are in a saved file. */
  private readonly downloaded = new Set<string>();
  private readonly breaks = element("input", { type: "checkbox" });
  private readonly storageWarning = element("p", { class: "banner", role: "alert" });
  private readonly folderPicker = filePicker((files) => this.addImages(files, "folder"), { webkitdirectory: "" });
  private readonly folderButton = button(messages.addFolder, () => this.folderPicker.click());
  private readonly saveImagesButton = button(messages.saveImages, () => this.attempt(() => this.saveImages()));
  /** What the preview shows. */
  private shown?: { note: Note; checked: CheckedBlock[] };

  constructor(private readonly page: Page, library: Library) {
    this.language = withinBlocks(page.engine);
    this.figures = new Figures(page.engine, library.texts);
    const imagePicker = filePicker((files) => this.addImages(files, "files"), { accept: "image/*" });
    const toolbar = element(
      "div",
      { class: "toolbar" },
      button(messages.insertFigure, () => pickFigure(library, (name, controls) => this.insertFigure(name, controls)), { "aria-haspopup": "dialog", "data-testid": "insert-figure" }),
      button(messages.addImages, () => imagePicker.click()),
      element("label", {}, this.breaks, messages.breaks),
      this.folderButton,
      this.saveImagesButton,
      button(messages.savePictures, () => this.attempt(() => this.saveWithPictures()), { class: "with-pictures", title: messages.savePicturesHint }),
      button(messages.saveHtml, () => this.attempt(() => this.saveHtml()), { class: "primary", "data-testid": "save-html" }),
    );
    this.tools = element("div", { class: "note-tools" }, toolbar, imagePicker, this.folderPicker, this.storageWarning);
    this.breaks.addEventListener("change", () => this.update({ breaks: this.breaks.checked }));
    addEventListener("beforeunload", (event) => {
      if ([...this.images.unstored].some((id) => !this.downloaded.has(id))) event.preventDefault();
    });
  }

  /** Renders the current draft into the preview, and returns its problems. */
  check(): Report {
    const { editor } = this.page;
    const { note, used, missing } = this.render();
    const checked = this.figures.check(note.blocks);
    this.shown = { note, checked };
    this.preview.show({ lang: note.lang, html: note.toHtml(checked.map(previewHtml), true), images: used });
    this.follow(editor.cursorLine);
    this.breaks.checked = this.data.breaks;
    this.folderButton.hidden = missing.length === 0;
    this.saveImagesButton.hidden = used.size === 0;
    void this.storeImages();
    return toReport(editor.text, note, checked);
  }

  /** Shows the part of the note that has this line. Within a figure, or just after it, that is the line's scene. */
  follow(line: number): void {
    if (!this.shown) return;
    const { note: { blocks, partLines }, checked } = this.shown;
    const place: Place = { part: partLines.filter((start) => start <= line).length - 1 };
    const index = blocks.findIndex((block) => block.line <= line && line <= block.line + block.text.split("\n").length + 1);
    if (index >= 0) place.figure = { index, scenes: checked[index].sides?.map((side) => sceneAt(side, line - blocks[index].line)) };
    this.preview.reveal(place);
  }

  /** Files supply the images that the note lacks. Other images are inserted at the cursor, unless they came with a folder or a note. */
  addImages(files: File[], origin: "files" | "folder" | "note"): Promise<void> {
    return this.attempt(async () => {
      const { drafts, editor, notify } = this.page;
      const draftId = drafts.current.id;
      const { used, missing } = this.render();
      const { matches, ambiguous, others } = matchFiles(missing, files.filter(({ name }) => imageType(name)));
      const inserted = (origin === "files" ? others : []).map((file) => {
        const name = unusedName(file, [...Object.keys(this.data.images), ...missing, ...matches.keys()]);
        matches.set(name, file);
        return `![](${name})`;
      });
      const sizes = [...[...used.keys()].map((id) => this.images.bytes(id)), ...[...matches.values()].map(({ size }) => size)];
      if (sizes.reduce((sum, size) => sum + size, 0) > MAX_IMAGE_MEGABYTES * 1e6) return notify(format(messages.imagesTooLarge, { limit: MAX_IMAGE_MEGABYTES }));

      const added: NoteData["images"] = {};
      for (const [path, file] of matches) added[path] = await this.images.add(new Blob([file], { type: imageType(file.name) }));
      if (drafts.current.id !== draftId) return;
      if (inserted.length > 0) editor.insertBlock(inserted.join("\n\n"));
      this.update({ images: { ...this.data.images, ...added } });

      const refused = origin !== "folder" && files.find(({ name }) => !imageType(name));
      if (refused) notify(format(messages.notAnImage, { name: refused.name, types: imageExtensions() }));
      else if (ambiguous.length > 0) notify(format(messages.ambiguousImages, { names: ambiguous.join(", ") }));
      else if (origin === "folder" && matches.size === 0) notify(messages.noImagesFound);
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

  private update(change: Partial<NoteData>): void {
    const { drafts, editor } = this.page;
    drafts.save(editor.text, { ...this.data, ...change });
    editor.check();
  }

  /** `address` gives an image its address. The preview gets ids in place of data URLs, so that typing copies no image. */
  private render(address: (image: { id: string; url: string; path: string }) => string = ({ id }) => id) {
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
    const note = renderNote(this.page.editor.text, { name: this.data.name || "note", defaultLang: lang, breaks: this.data.breaks, findImage });
    return { note, used, missing: [...missing] };
  }

  private async storeImages(): Promise<void> {
    const { drafts, editor } = this.page;
    if (await this.images.synchronize(imageIds(drafts.current))) editor.check();
    const warning = imageIds(drafts.current).some((id) => this.images.unstored.has(id)) ? messages.imagesNotStored : "";
    if (this.storageWarning.textContent !== warning) this.storageWarning.textContent = warning;
  }

  private insertFigure(name: string, controls: string): void {
    this.page.editor.insertBlock(this.figures.blockFor(name, controls));
    this.page.editor.flush();
  }

  private async attempt(action: () => Promise<void>): Promise<void> {
    await action().catch((error: unknown) => this.page.notify(format(messages.failed, { reason: String(error) })));
  }

  private async saveImages(): Promise<void> {
    const { used } = this.render();
    for (const [path, id] of Object.entries(this.data.images).filter(([, id]) => used.has(id))) {
      download(this.images.blob(id), fileNameOf(path));
      this.downloaded.add(id);
      // Chromium drops downloads beyond ten a second.
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
  }

  /** The figures of a note that can be published. */
  private async publishable(note: Note): Promise<FigureSource[] | undefined> {
    const sources = this.figures.check(note.blocks).flatMap(({ figure }) => figure ?? []);
    if (sources.length < note.blocks.length || note.problems.some(({ severity }) => severity === "error")) return void this.page.notify(messages.fixBeforeSaving);
    const figures = [];
    for (const source of sources) figures.push(await this.figures.inLanguage(source, note.lang));
    return figures;
  }

  private save(file: Blob, name: string, usedImages: Iterable<string>, message: string): void {
    download(file, name);
    for (const id of usedImages) this.downloaded.add(id);
    this.page.notify(format(message, { file: nameAndSize(name, file) }));
  }

  private async saveHtml(): Promise<void> {
    const { note, used } = this.render(({ url }) => url);
    const name = `${draftName(this.page.drafts.current)}.html`;
    const figures = await this.publishable(note);
    if (!figures) return;
    this.page.notify(messages.saving);
    const runtime = await loadRuntime(new URL(".", import.meta.url).href);
    const body = note.toHtml(figures.map((figure) => this.figures.withPoster(figure)));
    this.save(new Blob([singleFile({ lang: note.lang, title: note.title, body, css: NOTE_CSS, runtime })], { type: "text/html" }), name, used.keys(), messages.saved);
  }

  private async saveWithPictures(): Promise<void> {
    const name = draftName(this.page.drafts.current);
    const { pack, painter } = await loadArchiveBundle();
    const exported = new NoteWithPictures(name, this.page.engine.Player, painter);
    const { note, used } = this.render(({ id, path }) => exported.addImage(path, this.images.content(id)));
    const figures = await this.publishable(note);
    if (!figures) return;
    this.page.notify(messages.drawing);
    await exported.addNote(note, figures, lang);
    this.save(pack(exported.files), `${name}.zip`, used.keys(), messages.savedWithPictures);
  }
}
