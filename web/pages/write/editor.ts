// The CodeMirror view, and the check that follows each pause in typing.

import { acceptCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, isolateHistory, undo } from "@codemirror/commands";
import { type Diagnostic, lintGutter, nextDiagnostic, setDiagnostics } from "@codemirror/lint";
import { searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers, placeholder, type ViewUpdate } from "@codemirror/view";
import type { Problem, Report } from "wasm:editor";

import { element, styleSheet } from "../../elements/figure/dom.ts";
import { normalizeLines } from "../../publish/note/encoding.ts";
import { restoreBlocks } from "../../publish/note/stored-block.ts";
import { frontMatterOf, looksLikeNote } from "../../publish/note/syntax.ts";
import { format, withCode } from "../../publish/share/text.ts";
import { formattedText } from "./clipboard.ts";
import css from "./editor.css";
import { type LanguageService, rehighlight, scenarioLanguage } from "./language.ts";
import { helpFor, messages } from "./messages.ts";
import { looksLikeProse } from "./prose.ts";

const CHECK_DELAY_MS = 300;

/** A block as Share gives it, with its script tag. Only the scenario in it is pasted. */
const MARKDOWN_BLOCK = /^\s*(`{3,})hw.*\r?\n((?:(?!\n\1)[^])*?)\r?\n\1\s*(<script.*<\/script>\s*)?$/;

const FENCED_BLOCK = /^[ \t>]*(`{3,}|~{3,})[^`\n]*$[^]*?^[ \t>]*\1/gm;

/** In UTF-16 code units. The text is parsed after every key. */
export const MAX_LENGTH = 250_000;

interface Listeners {
  change: (text: string) => void;
  /** There is no report for a blank scenario. */
  check: (text: string) => Report | undefined;
  /** Markdown was pasted into a scenario. `html` is the same text with its formatting. */
  pastedNote: (text: string, html?: string) => void;
  /** Other text was pasted into a scenario, and is not inserted yet. */
  pastedProse: (text: string, html?: string) => void;
  /** Formatted text was pasted into a note, and is not inserted yet. */
  pastedFormatted: (text: string, html: string) => unknown;
  pastedFiles: (files: File[]) => unknown;
  cursor: (line: number) => void;
  tooLong: () => void;
}

/** A valid line like the wrong one. An entry of the reference ends with its example. */
function exampleLine({ example }: Problem): string {
  const code = example && /`([^`]+)`$/.exec(helpFor([example.key]) ?? "")?.[1];
  return code ? ` ${format(messages.example, { line: example.prefix + code })}` : "";
}

export function describe(problem: Problem): HTMLElement {
  return element("span", {}, problem.side ? element("b", {}, `${problem.side} · `) : "", ...withCode(problem.message), ...withCode(exampleLine(problem)));
}

export class Editor {
  private readonly view: EditorView;
  /** Set while the latest report is out of date. */
  private timer?: number;

  constructor(host: HTMLElement, private readonly listeners: Listeners) {
    // In a shadow root CodeMirror uses constructed style sheets, which a Content Security Policy allows.
    const root = host.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [styleSheet(css)];
    this.view = new EditorView({ root, parent: root });
  }

  get text(): string {
    return this.view.state.sliceDoc();
  }

  get cursorLine(): number {
    return this.lineAt(this.view.state.selection.main.head);
  }

  lineAt(offset: number): number {
    return this.view.state.doc.lineAt(offset).number;
  }

  /** Shows another text, with an undo history of its own. */
  open(doc: string, language: LanguageService, isNote: boolean): void {
    const extensions = [
      lineNumbers(),
      lintGutter(),
      history(),
      highlightActiveLine(),
      highlightSpecialChars(),
      placeholder(isNote ? messages.notePlaceholder : messages.placeholder),
      scenarioLanguage(language),
      keymap.of([{ key: "Tab", run: acceptCompletion }, { key: "F8", run: nextDiagnostic }, ...defaultKeymap, ...historyKeymap, ...searchKeymap]),
      EditorState.languageData.of(() => [{ commentTokens: isNote ? { block: { open: "<!--", close: "-->" } } : { line: "#" } }]),
      EditorState.phrases.of(messages.codeMirror),
      EditorState.changeFilter.of(({ newDoc }) => {
        if (newDoc.length > MAX_LENGTH) this.listeners.tooLong();
        return newDoc.length <= MAX_LENGTH;
      }),
      EditorView.clipboardInputFilter.of((pasted) => (isNote ? restoreBlocks(normalizeLines(pasted)) : MARKDOWN_BLOCK.exec(pasted)?.[2] ?? pasted)),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": isNote ? messages.noteEditor : messages.editor, "data-testid": "editor", tabindex: "0" }),
      EditorView.updateListener.of((update) => this.updated(update)),
      // The page opens a dropped file, and decodes it.
      EditorView.domEventHandlers({ drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length) }),
      EditorView.domEventHandlers({ paste: ({ clipboardData }) => clipboardData !== null && this.forwardPaste(clipboardData, isNote) }),
    ];
    this.view.setState(EditorState.create({ doc, extensions }));
    this.view.scrollDOM.scrollTop = 0;
    this.check();
  }

  focus(): void {
    this.view.focus();
  }

  /** Runs a pending check now, and returns whether there was one. */
  flush(): boolean {
    const isPending = this.timer !== undefined;
    if (isPending) this.check();
    return isPending;
  }

  select({ from, to }: Problem): void {
    if (!this.flush()) this.view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
    this.focus();
  }

  applyFix({ from, to, fix }: Problem): void {
    if (!this.flush()) this.view.dispatch({ changes: { from, to, insert: fix } });
    this.flush();
    this.focus();
  }

  insert(text: string): void {
    this.view.dispatch(this.view.state.replaceSelection(text), { scrollIntoView: true });
    this.focus();
  }

  /** Replaces the selection. Several lines get blank lines around them, so that their first and last block stay apart from the text. */
  insertMarkdown(markdown: string): void {
    const { from, to } = this.view.state.selection.main;
    const gap = (side: string, end: RegExp) => (markdown.includes("\n") && side.trim() ? "\n\n".slice(end.exec(side)?.[0].length) : "");
    this.insert(gap(this.text.slice(0, from), /\n{0,2}$/) + markdown + gap(this.text.slice(to), /^\n{0,2}/));
  }

  /** Changes only what differs, so that the cursor stays in its place, unless it goes to the end of `cursorLine`. It is one step for undo. */
  replaceText(text: string, cursorLine?: number): void {
    const old = this.text;
    let [from, kept] = [0, 0];
    const shorter = Math.min(old.length, text.length);
    while (from < shorter && old[from] === text[from]) from += 1;
    while (from + kept < shorter && old.at(-1 - kept) === text.at(-1 - kept)) kept += 1;
    const selection = cursorLine === undefined ? undefined : { anchor: text.split("\n", cursorLine).join("\n").length };
    this.view.dispatch({ changes: { from, to: old.length - kept, insert: text.slice(from, text.length - kept) }, selection, annotations: isolateHistory.of("full") });
  }

  undo(): void {
    undo(this.view);
    this.flush();
  }

  /** Inserts a Markdown block after the cursor's line, or after the code block that the cursor is in. `endOf` can name a later line. At the very start, it appends. */
  insertBlock(block: string, endOf = (_: string[], index: number) => index): void {
    const { doc, selection } = this.view.state;
    const cursor = Math.max(selection.main.head || doc.length, frontMatterOf(this.text).length);
    const fence = this.fences.find(({ from, to }) => from <= cursor && cursor <= to);
    const end = fence ? doc.lineAt(fence.to) : doc.line(endOf(this.text.split("\n"), doc.lineAt(cursor).number - 1) + 1);
    const insert = `${end.length > 0 ? "\n" : ""}${doc.length > 0 ? "\n" : ""}${block}\n`;
    this.view.dispatch({ changes: { from: end.to, insert }, selection: { anchor: end.to + insert.length }, scrollIntoView: true });
    this.focus();
  }

  private get fences(): { from: number; to: number }[] {
    return [...this.text.matchAll(FENCED_BLOCK)].map(({ index, 0: fence }) => ({ from: index, to: index + fence.length }));
  }

  /** Returns whether the page has taken what was pasted. */
  private forwardPaste(clipboard: DataTransfer, isNote: boolean): boolean {
    const text = clipboard.getData("text/plain");
    const cursor = this.view.state.selection.main.from;
    const isInCode = isNote && this.fences.some(({ from, to }) => from < cursor && cursor < to);
    const html = isInCode ? undefined : formattedText(clipboard.getData("text/html"));
    // Office programs also offer copied text as a picture.
    if (clipboard.files.length > 0 && (!text || text.includes(clipboard.files[0].name))) this.listeners.pastedFiles([...clipboard.files]);
    else if (text.length > MAX_LENGTH) this.listeners.tooLong();
    else if (isNote && html) this.listeners.pastedFormatted(normalizeLines(text), html);
    else if (isNote || MARKDOWN_BLOCK.test(text)) return false;
    else if (looksLikeNote(text)) this.listeners.pastedNote(normalizeLines(text), html);
    else if (looksLikeProse(normalizeLines(text))) this.listeners.pastedProse(normalizeLines(text), html);
    else return false;
    return true;
  }

  private updated({ docChanged, selectionSet }: ViewUpdate): void {
    if (docChanged) {
      this.listeners.change(this.text);
      this.scheduleCheck();
    } else if (selectionSet && this.timer === undefined) {
      this.listeners.cursor(this.cursorLine);
    }
  }

  private scheduleCheck(): void {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.check(), CHECK_DELAY_MS);
  }

  check(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const { text, view } = this;
    const report = this.listeners.check(text);
    this.mark(report?.diagnostics ?? [], view.state);
  }

  /** Waits while an input method is composing, as a Korean one is after every syllable. */
  private mark(problems: Problem[], checked: EditorState): void {
    const { view } = this;
    if (view.state.doc !== checked.doc) return;
    if (view.composing) setTimeout(() => this.mark(problems, checked), CHECK_DELAY_MS);
    else view.dispatch(setDiagnostics(view.state, problems.map((problem) => this.diagnostic(problem))), { effects: rehighlight.of(null) });
  }

  private diagnostic(problem: Problem): Diagnostic {
    const actions = problem.fix ? [{ name: format(messages.fix, { fix: problem.fix }), apply: () => this.applyFix(problem) }] : [];
    return { ...problem, actions, renderMessage: () => describe(problem) };
  }
}
