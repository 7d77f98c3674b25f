// Text and file helpers of the Share dialog and the Write page.

import { type Content, element } from "../../elements/figure/dom.ts";

/** Replaces each `{name}` of a message. */
export function format(message: string, values: Record<string, string | number>): string {
  return message.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
}

/** Shows the parts of a message between backticks as code. */
export function withCode(message: string): Content[] {
  return message.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? element("code", {}, part) : part));
}

/** A name for the files of a scenario, also if its text has errors. */
export function fileStem(text: string): string {
  return /^[ \t]*scenario[ \t]+([a-z0-9-]{1,64})/m.exec(text)?.[1] ?? "scenario";
}

export function download(content: Blob, name: string): void {
  const href = URL.createObjectURL(content);
  element("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

export const nameAndSize = (name: string, file: Blob): string => `${name} · ${Math.ceil(file.size / 1000)} kB`;
