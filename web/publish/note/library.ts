// Turns a block that names a library figure into that figure's text, so that a page needs no other file.

import { libraryReference } from "../../elements/figure/reference.ts";
import type { Attributes } from "../../npm/src/attributes.ts";

export interface FigureSource {
  text: string;
  attributes: Attributes;
}

/** A block with a script of its own, or with an unknown name, is returned as it is. */
export function resolveBlock(text: string, attributes: Attributes, library: Record<string, string>): FigureSource {
  const reference = libraryReference(text);
  if (!reference || !Object.hasOwn(library, reference.name)) return { text, attributes };
  const { name, controls } = reference;
  return { text: library[name], attributes: { ...(controls && { controls }), ...attributes } };
}
