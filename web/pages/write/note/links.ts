// Keeps the links of a note on their scenes, brokers and records when the form changes their figure.

import { josa, numberToHangul } from "es-hangul";

import { decoded, type NoteLink } from "../../../publish/note/addresses.ts";
import type { FormChange } from "../form.ts";

/** A link with its label and the letters that follow it, a link's definition, or an `href`. */
const LINK = /(\[([^[\]]*)\]\(|^ *\[[^\]]+\]: *|href=["'])#([^\s)"']+)(?:\)([가-힣]*))?/g;

const PARTICLES = ["이/가", "을/를", "은/는", "와/과", "으로/로", "이나/나", "이라/라", "이랑/랑"] as const;

/** What may follow a particle within the same word. */
const ENDING = /^(?:는|도|의|만|고|부터|서)?$/;

/** The letters after a name, with the form of their Korean particle that the name's last sound takes. */
function afterName(name: string, letters: string): string {
  const spoken = name.replace(/\d{1,15}$/, (number) => numberToHangul(Number(number))).replace(/.*(?=[A-Z]$)/, "");
  for (const pair of PARTICLES) {
    const particle = pair.split("/").find((form) => letters.startsWith(form) && ENDING.test(letters.slice(form.length)));
    if (particle) return josa(spoken, pair).slice(spoken.length) + letters.slice(particle.length);
  }
  return letters;
}

function newValue({ kind, value }: NoteLink, { addedScene = Infinity, renamed }: FormChange): string {
  if (kind === "scene") return Number(value) >= addedScene ? String(Number(value) + 1) : value;
  if (!renamed || (kind !== "broker" && kind !== "record")) return value;
  const [from, to] = [renamed.from, renamed.to].map((names) => names[`${kind}s`]);
  if (from.includes(value)) return to[from.indexOf(value)];
  // A batch numbers its records.
  const batch = kind === "record" ? from.findIndex((name) => value.startsWith(name) && /^(?:-?\d+)+$/.test(value.slice(name.length))) : -1;
  return batch < 0 ? value : to[batch] + value.slice(from[batch].length);
}

/** `links` are those of the figure that has changed. A label follows too, where it has the former name or number. */
export function withLinksFollowing(lines: string[], links: NoteLink[], change: FormChange): string[] {
  return lines.map((line, index) => line.replace(LINK, (source, start: string, label: string | undefined, anchor: string, letters?: string) => {
    const isDefinition = start.trimEnd().endsWith(":");
    const link = links.find((other) => other.anchor === decoded(anchor) && (isDefinition || other.line === index + 1));
    const value = link && newValue(link, change);
    if (!link || !value || value === link.value) return source;
    // The form writes a space in a name as `_`.
    const name = new RegExp(`(?<![\\w-])${link.value.replace(/[^\p{L}\d_]/gu, "[$&]").replaceAll("_", "[_ ]")}(?![\\w-])`);
    const renamed = label?.replace(name, () => value);
    const end = letters === undefined ? "" : `)${renamed !== label && renamed?.endsWith(value) ? afterName(value, letters) : letters}`;
    return `${renamed === undefined ? start : `[${renamed}](`}#${link.kind}-${value}${link.isAbove ? "-above" : ""}${end}`;
  }));
}
