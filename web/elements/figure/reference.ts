// A block that names a figure of the library instead of containing a script.

export interface LibraryReference {
  name: string;
  /** Replaces the controls of the library's text. */
  controls?: string;
  /** The side on which it opens, as the word of `show`. */
  side?: string;
}

/** Reads `scenario NAME` with an optional `controls` and `show`, as `block::Reference` does. Pages need the name before the module has loaded. */
export function libraryReference(text: string): LibraryReference | undefined {
  const [first, ...others] = text.split(/[\r\n]/).map((line) => line.replace(/#.*/, "").trim()).filter(Boolean);
  const match = /^scenario[ \t]+([a-z0-9-]+)(?:\ncontrols[ \t]+(\S.*))?(?:\nshow[ \t]+(first-side|second-side))?$/.exec([first, ...others.sort()].join("\n"));
  return match ? { name: match[1], controls: match.at(2)?.split(/[\s,]+/).join(), side: match.at(3) } : undefined;
}
