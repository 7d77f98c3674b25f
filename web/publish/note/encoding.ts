// The encodings and line endings of authors' files.

export function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  return "utf-8";
}

export const normalizeLines = (text: string): string => text.replace(/\r\n?/g, "\n");
