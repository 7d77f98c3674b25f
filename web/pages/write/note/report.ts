// Words the problems of a note and of its figures, and places them in the editor's text.

import type { Problem, Report } from "wasm:editor";

import { describeProblem, type NoteProblem } from "../../../publish/note/problems.ts";
import type { Note } from "../../../publish/note/render.ts";
import type { Block } from "../../../npm/src/blocks.ts";
import { format } from "../../../publish/share/text.ts";
import type { CheckedBlock } from "./figures.ts";
import { messages } from "./messages.ts";
import type { Omission } from "./paste.ts";

const EXAMPLES_MAX = 3;

/** A sentence for each kind of thing that a paste has left out. */
export function describeOmissions(omissions: Omission[]): string {
  return [...new Set(omissions.map(({ kind }) => kind))].map((kind) => {
    const all = omissions.filter((omission) => omission.kind === kind);
    const examples = all.flatMap(({ text }) => (text ? `“${text}”` : [])).slice(0, EXAMPLES_MAX).join(", ");
    return format(messages.omitted[kind], { count: all.length }) + (examples ? ` (${examples}).` : ".");
  }).join(" ");
}

export function toReport(text: string, note: Note, checked: CheckedBlock[], linkProblems: NoteProblem[] = []): Report {
  const starts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1), text.length + 1];
  const wholeLine = (line: number) => ({ from: starts[line - 1], to: starts[line] - 1 });
  const inNote = (block: Block, offset: number) => {
    const before = block.text.slice(0, offset).split("\n");
    const index = before.length - 1;
    return Math.min(text.length, starts[block.line + index] + (block.indents?.[index] ?? 0) + before[index].length);
  };
  const diagnostics = [...note.problems, ...linkProblems].map((problem): Problem => ({ ...wholeLine(problem.line), severity: problem.severity, message: describeProblem(problem, messages.problems) }));
  note.blocks.forEach((block, index) => {
    const { problems, optionsError } = checked[index];
    if (optionsError) diagnostics.push({ ...wholeLine(block.line), severity: "error", message: optionsError });
    for (const problem of problems) diagnostics.push({ ...problem, from: inNote(block, problem.from), to: inNote(block, problem.to) });
  });
  diagnostics.sort((first, second) => first.from - second.from);
  const [errors, warnings] = ["error", "warning"].map((wanted) => diagnostics.filter(({ severity }) => severity === wanted));
  const summary = diagnostics.length === 0 ? messages.noProblems : format(messages.summary, { errors: errors.length, warnings: warnings.length });
  return { summary, diagnostics: [...errors, ...warnings], sides: [] };
}
