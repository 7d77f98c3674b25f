// The encodings and line endings of authors' files.

export const normalizeLines = (text: string): string => text.replace(/\r\n?/g, "\n");

/** The first line of a note that could not be decoded from its bytes, or 0. Valid UTF-8 may contain U+FFFD. */
export function undecodedLine(text: string, bytes: ArrayBuffer | Uint8Array): number {
  const lineOf = (character: string) => text.split("\n").findIndex((line) => line.includes(character)) + 1;
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return lineOf("\0");
  } catch {
    return lineOf("\0") || lineOf("\ufffd");
  }
}
