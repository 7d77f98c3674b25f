// What the renderer tells an author. The command and the Write page word it in their own language.

import type en from "../../../crates/catalog/note/en.json";

export type ProblemKind = keyof typeof en.problems;

export interface NoteProblem {
  /** The line of the author's file, from 1. */
  line: number;
  /** A note with an error is not published. */
  severity: "error" | "warning";
  kind: ProblemKind;
  /** The value of `{text}` in the message. */
  text: string;
}

export type Reporter = (line: number, kind: ProblemKind, text?: string) => void;

export type Reporters = Record<"warn" | "fail", Reporter>;

/** Ends the rendering of a note that is past a limit. */
export class NoteError extends Error {
  constructor(readonly line: number, readonly kind: ProblemKind, readonly text = "") {
    super(kind);
  }
}

export const describeProblem = ({ kind, text }: NoteProblem, messages: typeof en.problems): string => messages[kind].replace("{text}", () => text);

export const countLineBreaks = (text: string): number => text.split("\n").length - 1;

/** Returns a function that gives the line of an offset in `text`. Its offsets must not decrease. */
export function lineCounter(text: string, firstLine: number): (offset: number) => number {
  let [line, counted] = [firstLine, 0];
  return (offset) => {
    for (; counted < offset; counted += 1) if (text[counted] === "\n") line += 1;
    return line;
  };
}
