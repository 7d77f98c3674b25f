// Renders a note from the file system. The command loads this module only for `html` and `markdown`.

import { basename, extname } from "node:path";

import words from "../../../crates/catalog/note/en.json" with { type: "json" };
import { cleanDataUrls } from "../../publish/note/image-metadata.ts";
import { describeProblem } from "../../publish/note/problems.ts";
import { type Note, renderNote } from "../../publish/note/render.ts";
import { restoreBlocks } from "../../publish/note/stored-block.ts";
import { ScenarioError } from "./error.ts";
import { readText } from "./files.ts";
import { dataUrl, type ImageAddress, imageFinder } from "./images.ts";
import { EXIT, report } from "./output.ts";
import { keepsLineBreaks, vaultOf } from "./vault.ts";

export interface NoteChoices {
  breaks?: boolean;
  /** Whether a note that is marked as unpublished is exported. */
  force?: boolean;
}

/** Reports the note's problems. Undefined if the file can't be read. */
export function readNote(path: string, { breaks, force }: NoteChoices, address: ImageAddress = dataUrl): Note | undefined {
  let note;
  try {
    const vault = vaultOf(path);
    note = renderNote(restoreBlocks(readText(path), true), {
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
  if (!force && note.problems.some(({ kind }) => kind === "draft")) report(`${path}: not exported, because it is marked as unpublished; export it with --force`, EXIT.badInput);
  return note;
}
