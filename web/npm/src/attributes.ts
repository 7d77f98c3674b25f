// A figure's attributes, written after the language of a fence: ```hw scene=3 controls=rf,min

import { OPTIONS } from "../../elements/figure/options.ts";
import { present } from "../../publish/export/markup.ts";
import { checkNames, ordinal } from "./options.ts";
import type { RenderOptions } from "./types.ts";

/** Options of site generators' own code blocks. Those without a value or in braces are ignored too. */
const IGNORED = ["title", "filename", "linenums", "hl_lines", "showLineNumbers", ":line-numbers"];

const WORD = /\{[^}]*\}|\[[^\]]*\]|([^\s=]+)(?:\s*=(?:"([^"]*)"|'([^']*)'|(\S*)))?/g;

export type Attributes = Partial<Record<(typeof OPTIONS)[number], string>>;

export function parseAttributes(meta: string): Attributes {
  const pairs = [...meta.matchAll(WORD)].map(([, name, doubleQuoted, quoted, plain]) => [name, doubleQuoted ?? quoted ?? plain] as const);
  const attributes: Attributes = Object.fromEntries(pairs.filter(([name, value]) => value !== undefined && !IGNORED.includes(name)));
  checkNames(attributes, [...OPTIONS]);
  return attributes;
}

/** `meta` with other values for some attributes. An undefined value removes its attribute. */
export function withAttributes(meta: string, changed: Attributes): string {
  const kept = meta.replace(WORD, (word, name: string) => (Object.hasOwn(changed, name) ? "" : word));
  return [kept.trim(), ...present(changed).map(([name, value]) => `${name}=${/^\S+$/.test(value) ? value : `"${value}"`}`)].join(" ").trim();
}

/** `render` validates the language and the theme. */
export function toRenderOptions({ scene, moment, side, settings, before, lang, theme }: Attributes): RenderOptions {
  return { scene: ordinal("scene", scene), moment: ordinal("moment", moment), side: ordinal("side", side), settings, before, lang, theme } as RenderOptions;
}
