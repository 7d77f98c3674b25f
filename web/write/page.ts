// Connects the editor with drafts, files, the address and the preview.

import { applySettings, decode } from "wasm:player";

import { button, element } from "../figure/dom.ts";
import { download, fileStem, format } from "../share/text.ts";
import { type Draft, Drafts } from "./drafts.ts";
import { Editor, MAX_LENGTH } from "./editor.ts";
import { lang, messages } from "./messages.ts";
import { Preview } from "./preview.ts";
import { Problems } from "./problems.ts";
import { TEMPLATES } from "./templates.ts";
import { Toolbar } from "./toolbar.ts";

const TOO_LONG = format(messages.tooLong, { limit: MAX_LENGTH.toLocaleString(lang) });

/** No encoding that is accepted needs more bytes for a character. */
const MAX_FILE_BYTES = 4 * MAX_LENGTH;

export class WritePage {
  private readonly notice = element("p", { class: "banner", role: "status", "data-testid": "notice" });
  private readonly storageWarning = element("p", { class: "banner", role: "alert" });
  private readonly preview = new Preview();
  private readonly problems = new Problems();
  private readonly drafts = new Drafts((forked) => this.draftsChanged(forked));
  /** Texts that leaving the page can't lose: templates, and what is in a file. */
  private readonly recoverable = new Set(TEMPLATES.map(({ text }) => text));
  private readonly editor: Editor;
  private readonly toolbar = new Toolbar({
    openDraft: (id) => this.openDraft(id),
    openTemplate: (text) => {
      this.openText(text);
      this.editor.focus();
    },
    openFile: (file) => this.openFile(file),
    saveFile: () => this.saveFile(),
    deleteDraft: () => this.deleteDraft(),
    openPlayground: () => this.openPlayground(),
    share: () => this.share(),
  });

  constructor(main: HTMLElement) {
    const host = element("div", { class: "editor" });
    const panes = element("div", { class: "panes" }, element("div", { class: "source" }, host, this.problems.root), this.preview.root);
    main.replaceChildren(element("h1", { class: "out-of-sight" }, messages.title), this.toolbar.root, this.storageWarning, this.notice, panes);
    this.editor = new Editor(host, {
      change: (text) => this.drafts.save(text),
      checked: (text, report) => {
        this.problems.show(report, this.editor);
        this.preview.show(text, report, this.editor.cursorLine);
      },
      cursor: (line) => this.preview.follow(line),
      tooLong: () => this.notify(TOO_LONG),
    });
    this.listen();
    this.openAddress();
    if (this.drafts.hasUnreadable && !this.notice.hasChildNodes()) this.notify(messages.unreadableDrafts);
  }

  private listen(): void {
    addEventListener("hashchange", () => this.openAddress());
    addEventListener("beforeunload", (event) => {
      if (this.drafts.unsavedTexts.some((text) => !this.recoverable.has(text))) event.preventDefault();
    });
    addEventListener("keydown", (event) => {
      // With a Korean layout, the S key is ㄴ.
      if (!(event.ctrlKey || event.metaKey) || event.altKey || !["s", "ㄴ"].includes(event.key)) return;
      event.preventDefault();
      this.saveFile();
    });
    addEventListener("dragover", (event) => event.dataTransfer?.types.includes("Files") && event.preventDefault());
    addEventListener("drop", (event) => {
      for (const file of event.dataTransfer?.files ?? []) {
        event.preventDefault();
        void this.openFile(file);
      }
    });
  }

  private notify(message: string, ...actions: HTMLElement[]): void {
    const dismiss = button("✕", () => this.notice.replaceChildren(), { "aria-label": messages.dismiss });
    this.notice.replaceChildren(element("span", {}, message), ...actions, dismiss);
  }

  private draftsChanged(forked: boolean): void {
    const { state, current } = this.drafts;
    this.toolbar.update(this.drafts);
    const warning = state === "saved" ? "" : messages[state];
    if (this.storageWarning.textContent !== warning) this.storageWarning.textContent = warning;
    if (forked) this.notify(messages.forked);
    // Each tab finds its own draft again after a reload.
    const hash = `#draft=${current.id}`;
    if (state === "saved" && location.hash !== hash) history.replaceState(null, "", hash);
  }

  private open(draft: Draft): void {
    this.notice.replaceChildren();
    this.drafts.open(draft);
    this.preview.clear();
    this.editor.open(draft.text);
  }

  /** Never replaces the current draft. */
  private openText(text: string): void {
    this.open(this.drafts.withText(text));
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
    const applied = settings ? applySettings(text, settings) : text;
    this.openText(applied ?? text);
    if (settings && applied !== text) {
      this.notify(format(applied ? messages.settingsApplied : messages.settingsNotApplied, { settings: settings.replaceAll("&", ", ") }));
    }
  }

  private async openFile(file: File): Promise<void> {
    const refuse = (reason: string) => this.notify(`${file.name}: ${reason}`);
    if (file.size > MAX_FILE_BYTES) return refuse(TOO_LONG);
    const bytes = await file.arrayBuffer().catch(() => undefined);
    if (!bytes) return refuse(messages.unreadableFile);
    const result = decode(new Uint8Array(bytes));
    if ("Err" in result) return refuse(format(messages.badEncoding, { line: result.Err }));
    if (result.Ok.length > MAX_LENGTH) return refuse(TOO_LONG);
    this.recoverable.add(result.Ok);
    this.openText(result.Ok);
  }

  private saveFile(): void {
    const { text } = this.editor;
    // Some browsers append `.txt` to the name of a `text/plain` file.
    download(new Blob([text], { type: "application/octet-stream" }), `${fileStem(text)}.hw`);
    this.recoverable.add(text);
  }

  private deleteDraft(): void {
    const { text } = this.editor;
    this.drafts.deleteCurrent();
    this.open(this.drafts.list().at(0) ?? this.drafts.withText(""));
    this.notify(format(messages.deleted, { name: fileStem(text) }), button(messages.undo, () => this.openText(text)));
  }

  private openPlayground(): void {
    this.editor.flush();
    location.assign(`workbench.html?lang=${lang}#own-text?text=${encodeURIComponent(this.editor.text)}`);
  }

  private async share(): Promise<void> {
    this.editor.flush();
    if (await this.preview.share()) this.notice.replaceChildren();
    else this.notify(messages.fixBeforeSharing);
  }
}
