// Renders a note from the file system. The command loads this module only for Markdown.

import { basename, extname } from "node:path";

import words from "../../../crates/catalog/note/en.json" with { type: "json" };
import { cleanDataUrls } from "../../publish/note/image-metadata.ts";
import { describeProblem } from "../../publish/note/problems.ts";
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
  for (const problem of errorsFirst) {
    const isError = problem.severity === "error";
    const message = (isError ? "" : "warning: ") + describeProblem(problem, words.problems);
    report(new ScenarioError([{ line: problem.line, message }], path), isError ? EXIT.badInput : 0);
  }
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
