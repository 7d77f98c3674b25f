import type { Problem } from "./types.ts";

/** A wrong scenario. The message has a `FILE:LINE:COLUMN: cause` line for each problem. */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";

  constructor(readonly problems: Problem[], readonly file?: string) {
    super(problems.map(({ line, column, message }) => `${[file, line, column].filter(Boolean).join(":")}: ${message}`).join("\n"));
  }
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
