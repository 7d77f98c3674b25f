// Checks and draws one block, for the plugins and the command.

import { gunzipSync } from "node:zlib";

import { type Attributes, parseAttributes, toRenderOptions } from "./attributes.ts";
import type { Block } from "./blocks.ts";
import { check, checkControls, loadSync, render } from "./engine.ts";
import { messageOf } from "./error.ts";
import type { Picture, Problem } from "./types.ts";

export interface CompileOptions {
  /** Used where the fence has no such attribute. */
  defaults?: Attributes;
  /** Used even where it has. */
  overrides?: Attributes;
  animated?: boolean;
}

export type Compiled =
  | { picture: Picture; attributes: Attributes }
  /** `isInvalid` tells input that can't be read from a run that failed. */
  | { problems: Problem[]; isInvalid: boolean };

export function compile({ text, meta }: Block, { defaults, overrides, animated }: CompileOptions): Compiled {
  loadSync(gunzipSync);
  try {
    const attributes = { ...defaults, ...parseAttributes(meta), ...overrides };
    if (attributes.controls) checkControls(attributes.controls);
    const options = { ...toRenderOptions(attributes), ...(animated && { animated, scene: undefined }) };
    const problems = check(text, options.settings);
    if (problems.length > 0) return { problems, isInvalid: problems.some(({ column }) => column !== undefined) };
    return { picture: render(text, options), attributes };
  } catch (error) {
    return { problems: [{ line: 0, message: messageOf(error) }], isInvalid: true };
  }
}
