// Turns a block that names a library figure into that figure's text, so that a page needs no other file.

import { libraryReference } from "../../elements/figure/reference.ts";
import type { Attributes } from "../../npm/src/attributes.ts";

export interface FigureSource {
  text: string;
  attributes: Attributes;
}

/** A block with a script of its own, or without the text of the figure that it names, is returned as it is. */
export function resolveReference(text: string, attributes: Attributes, libraryText?: string): FigureSource {
  const reference = libraryReference(text);
  if (!reference || libraryText === undefined) return { text, attributes };
  const { controls, side } = reference;
  return { text: side ? libraryText.replace(/^(?=cluster\b)/m, `show ${side}\n`) : libraryText, attributes: { ...(controls && { controls }), ...attributes } };
}

export function textNamedBy(text: string, library: Record<string, string>): string | undefined {
  const name = libraryReference(text)?.name;
  return name !== undefined && Object.hasOwn(library, name) ? library[name] : undefined;
}

export const resolveBlock = (text: string, attributes: Attributes, library: Record<string, string>): FigureSource => resolveReference(text, attributes, textNamedBy(text, library));
