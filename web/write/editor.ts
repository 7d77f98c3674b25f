// The CodeMirror view, and the check that follows each pause in typing.

import { acceptCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { type Diagnostic, lintGutter, nextDiagnostic, setDiagnostics } from "@codemirror/lint";
import { searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers, placeholder, type ViewUpdate } from "@codemirror/view";
import { check, type Problem, type Report } from "wasm:player";

import { element, styleSheet } from "../figure/dom.ts";
import { format, withCode } from "../share/text.ts";
import css from "./editor.css";
import { rehighlight, scenarioLanguage } from "./language.ts";
import { helpFor, lang, messages } from "./messages.ts";

const CHECK_DELAY_MS = 300;

/** A block as Share gives it, with its script tag. Only the scenario in it is pasted. */
const MARKDOWN_BLOCK = /^\s*(`{3,})hw.*\r?\n([^]*?)\r?\n\1\s*(<script.*<\/script>\s*)?$/;

/** In UTF-16 code units. The text is parsed after every key. */
export const MAX_LENGTH = 250_000;

interface Listeners {
  change: (text: string) => void;
  /** There is no report for a blank text. */
  checked: (text: string, report?: Report) => void;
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
  open(doc: string): void {
    const extensions = [
      lineNumbers(),
      lintGutter(),
      history(),
      highlightActiveLine(),
      highlightSpecialChars(),
      placeholder(messages.placeholder),
      scenarioLanguage,
      keymap.of([{ key: "Tab", run: acceptCompletion }, { key: "F8", run: nextDiagnostic }, ...defaultKeymap, ...historyKeymap, ...searchKeymap]),
      EditorState.languageData.of(() => [{ commentTokens: { line: "#" } }]),
      EditorState.phrases.of(messages.codeMirror),
      EditorState.changeFilter.of(({ newDoc }) => {
        if (newDoc.length > MAX_LENGTH) this.listeners.tooLong();
        return newDoc.length <= MAX_LENGTH;
      }),
      EditorView.clipboardInputFilter.of((pasted) => MARKDOWN_BLOCK.exec(pasted)?.[2] ?? pasted),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": messages.editor, "data-testid": "editor", tabindex: "0" }),
      EditorView.updateListener.of((update) => this.updated(update)),
      // The page opens a dropped file, and decodes it.
      EditorView.domEventHandlers({ drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length) }),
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

  private check(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const { text, view } = this;
    const report = text.trim() ? check(text, lang) : undefined;
    this.listeners.checked(text, report);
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
