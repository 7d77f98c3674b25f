// Renders a note from the file system. The command loads this module only for Markdown.

import { basename, extname } from "node:path";

import { Player } from "wasm:api";

import words from "../../../crates/catalog/note/en.json" with { type: "json" };
import { usePlayer } from "../../elements/figure/open.ts";
import { checkLinks, type Targets, targetsOf } from "../../publish/note/figure-links.ts";
import { cleanDataUrls } from "../../publish/note/image-metadata.ts";
import type { FigureSource } from "../../publish/note/library.ts";
import { describeProblem, type NoteProblem } from "../../publish/note/problems.ts";
import { type Note, publicLines, renderNote } from "../../publish/note/render.ts";
import { restoreBlocks } from "../../publish/note/stored-block.ts";
import type { Block } from "./blocks.ts";
import { ScenarioError } from "./error.ts";
import { readText } from "./files.ts";
import { dataUrl, type ImageAddress, imageFinder } from "./images.ts";
import { EXIT, report } from "./output.ts";
import { keepsLineBreaks, vaultOf } from "./vault.ts";

export interface NoteChoices {
  breaks?: boolean;
  /** Whether a note that is marked as unpublished is exported. */
  unpublished?: boolean;
}

function reportProblem(problem: NoteProblem, path: string): void {
  const isError = problem.severity === "error";
  const message = (isError ? "" : "warning: ") + describeProblem(problem, words.problems);
  report(new ScenarioError([{ line: problem.line, message }], path), isError ? EXIT.badInput : 0);
}

/** Warns about the links to what a figure doesn't have. `figures` has one for each block. */
export function reportLinks({ figureLinks }: Note, figures: FigureSource[], path: string): void {
  const targets: Targets[] = [];
  const problems = checkLinks(figureLinks, (index) => (targets[index] ??= usePlayer(Player, figures[index].text, figures[index].attributes, "en", targetsOf)));
  for (const problem of problems) reportProblem(problem, path);
}

/** Reports the note's problems. Undefined if the file can't be read. */
export function readNote(path: string, { breaks, unpublished }: NoteChoices, address: ImageAddress = dataUrl): Note | undefined {
  let note;
  try {
    const vault = vaultOf(path);
    note = renderNote(restoreBlocks(readText(path, true), true), {
      name: basename(path, extname(path)).normalize(),
      isInVault: vault !== undefined,
      breaks: breaks ?? (vault ? keepsLineBreaks(vault) : undefined),
      findImage: imageFinder(path, vault, address),
      cleanDataUrl: cleanDataUrls,
    });
  } catch (error) {
    return void report(error, EXIT.badInput);
  }
  const errorsFirst = ["error", "warning"].flatMap((wanted) => note.problems.filter(({ severity }) => severity === wanted));
  for (const problem of errorsFirst) reportProblem(problem, path);
  if (!unpublished && note.problems.some(({ kind }) => kind === "draft")) report(`${path}: not exported, because it is marked as unpublished; export it with --unpublished`, EXIT.badInput);
  return note;
}

/** The blocks that are not within a comment. If the end of a comment is not certain, no block may be published, but all can be checked. */
export function publicBlocks(blocks: Block[], source: string, path: string, isPublished: boolean): Block[] {
  const { lines, errors } = publicLines(source);
  if (errors.length === 0) return blocks.filter(({ line }) => lines.has(line));
  if (isPublished) throw new ScenarioError(errors.map((error) => ({ line: error.line, message: describeProblem(error, words.problems) })), path);
  return blocks;
}
