// Checks and draws one block, for the plugins and the command.

import { gunzipSync } from "node:zlib";

import { type FigureSource, resolveBlock } from "../../publish/note/library.ts";
import { type Attributes, parseAttributes, toRenderOptions } from "./attributes.ts";
import type { Block } from "./blocks.ts";
import { check, checkControls, cleanText, draw, libraryFigures, loadSync, warnings } from "./engine.ts";
import { messageOf } from "./error.ts";
import type { Picture, Problem } from "./types.ts";

export interface CompileOptions {
  /** Used where the fence has no such attribute. */
  defaults?: Attributes;
  /** Used even where it has. */
  overrides?: Attributes;
  animated?: boolean;
  narrow?: boolean;
  /** Gets the problems that don't fail a block. Without it, the controls are not played. */
  onWarnings?: (warnings: Problem[]) => void;
}

export interface CompiledFigure extends FigureSource {
  picture: Picture;
}

export type Compiled =
  | CompiledFigure
  /** `isInvalid` tells input that can't be read from a run that failed. */
  | { problems: Problem[]; isInvalid: boolean };

export function compile(block: Block, { defaults, overrides, animated, narrow, onWarnings }: CompileOptions): Compiled {
  loadSync(gunzipSync);
  try {
    const own = parseAttributes(block.meta);
    // A figure prefers `moment`, which would hide the scene that is asked for.
    if (overrides?.scene) delete own.moment;
    // A figure parses its text as it is.
    const written = cleanText(block.text);
    const { text, attributes } = resolveBlock(written, { ...defaults, ...own, ...overrides }, libraryFigures);
    if (attributes.controls) checkControls(attributes.controls);
    const options = { ...toRenderOptions(attributes), narrow, ...(animated && { animated, scene: undefined, moment: undefined }) };
    // The lines of a library figure are not in the author's file.
    const problems = check(text, options.settings).map((problem) => (text === written ? problem : { ...problem, line: 1 }));
    const isInvalid = problems.some(({ column }) => column !== undefined);
    if (!isInvalid) onWarnings?.(warnings(text, written, attributes.settings, attributes.controls));
    if (problems.length > 0) return { problems, isInvalid };
    return { text, picture: draw(text, options), attributes };
  } catch (error) {
    // The error of `cleanText` begins with its place.
    const place = /^(\d+):(\d+): (.*)/.exec(messageOf(error));
    const problem = place ? { line: Number(place[1]), column: Number(place[2]), message: place[3] } : { line: 0, message: messageOf(error) };
    return { problems: [problem], isInvalid: true };
  }
}
