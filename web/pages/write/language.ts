// CodeMirror extensions for the scenario language. Everything that they know comes from the parser.

import { autocompletion, type Completion, type CompletionContext, type CompletionResult, pickedCompletion, startCompletion } from "@codemirror/autocomplete";
import { type EditorState, type Extension, Facet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, hoverTooltip } from "@codemirror/view";
import type { complete, tokens } from "wasm:editor";

import { element } from "../../elements/figure/dom.ts";
import { withCode } from "../../publish/share/text.ts";
import { helpFor } from "./messages.ts";

const EMPTY_TEXT = '""';

export interface LanguageService {
  tokens: typeof tokens;
  complete: typeof complete;
}

const service = Facet.define<LanguageService, LanguageService>({ combine: ([first]) => first });

/** Highlights what was typed with an input method. */
export const rehighlight = StateEffect.define();

function highlight(state: EditorState): DecorationSet {
  return Decoration.set(state.facet(service).tokens(state.sliceDoc()).map(({ from, to, category }) => Decoration.mark({ class: `hw-${category}` }).range(from, to)));
}

const highlighting = StateField.define<DecorationSet>({
  create: highlight,
  update(marks, transaction) {
    // Replacing the elements around a syllable that is being composed would end its composition.
    if (transaction.isUserEvent("input.type.compose")) return marks.map(transaction.changes);
    return transaction.docChanged || transaction.effects.some((effect) => effect.is(rehighlight)) ? highlight(transaction.state) : marks;
  },
  provide: (field) => EditorView.decorations.from(field),
});

const helpView = (help: string) => element("div", { class: "hw-help" }, ...withCode(help));

/** What has to follow a word at the end of a line: an equals sign, a space before an argument, or nothing. */
function separator({ complete }: LanguageService, before: string, after: string): string {
  const next = /^[ \t]*(\n|$)/.test(after) ? complete(`${before} ${after}`, before.length + 1) : undefined;
  if (!next?.required) return "";
  return next.options.length === 1 && next.options[0].label === "=" ? "=" : " ";
}

function apply(view: EditorView, completion: Completion, from: number, cursor: number): void {
  const { state } = view;
  const { label } = completion;
  const to = state.facet(service).complete(state.sliceDoc(), cursor)?.to ?? cursor;
  const insert = label + separator(state.facet(service), state.sliceDoc(0, from) + label, state.sliceDoc(to));
  view.dispatch({
    changes: { from, to, insert },
    selection: { anchor: from + (label === EMPTY_TEXT ? 1 : insert.length) },
    annotations: pickedCompletion.of(completion),
    userEvent: "input.complete",
  });
  if (insert !== label) startCompletion(view);
}

function completions({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const found = state.facet(service).complete(state.sliceDoc(), pos);
  if (!found) return null;
  const typed = state.sliceDoc(found.from, pos);
  // Enter has to end a finished line, so the list opens by itself only where something is missing.
  const isUnfinished = typed ? found.options.every(({ label }) => label !== typed) : found.required;
  if (!explicit && !isUnfinished) return null;
  const matching = found.options.filter(({ label }) => label.startsWith(typed) || (typed.length > 2 && label.includes(`.${typed}`)));
  const options = matching.map(({ label, help: keys }): Completion => {
    const help = helpFor(keys);
    return { label, apply, info: help && (() => helpView(help)) };
  });
  return { from: found.from, options, filter: false };
}

const hoverHelp = hoverTooltip(({ state }, pos) => {
  const found = state.facet(service).complete(state.sliceDoc(), pos);
  const word = found?.options.find(({ label }) => label === state.sliceDoc(found.from, found.to));
  const help = word && helpFor(word.help);
  return found && help ? { pos: found.from, end: found.to, above: true, create: () => ({ dom: helpView(help) }) } : null;
}, { hideOnChange: true });

export const scenarioLanguage = (provider: LanguageService): Extension =>
  [service.of(provider), highlighting, hoverHelp, autocompletion({ override: [completions], icons: false })];
