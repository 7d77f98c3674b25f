// In Markdown with pictures, a link to a figure is plain text. A comment at the end has a row for each: the text before it, its label and its anchor.
//
//   <!-- highwater: links
//   ["1. The leader is ","broker A","broker-A"]
//   -->

const STORED_LINKS = /\n<!-- highwater: links\n((?:\[.*\]\n)*)-->[ \t]*(?:\n|$)/;

/** So many characters tell the place of a link. */
const CONTEXT = 24;

/** The label that the form writes. No picture shows that number. */
const SCENE_NUMBER = /^\((?:scene|장면) \d+\)$/;

/** Unicode reserves these for a program's own use. */
export const LINK_START = "\ufdd0";
export const linkEnd = (anchor: string): string => `\ufdd1${anchor}\ufdd2`;

type Row = [before: string, label: string, anchor: string];

/** Takes the marks of its links out of a text, and adds the comment. */
export function storeLinks(marked: string): string {
  const [start, ...parts] = marked.split(/\ufdd0([^]*?)\ufdd1(.*?)\ufdd2/);
  const rows: Row[] = [];
  let plain = start;
  for (let index = 0; index < parts.length; index += 3) {
    const [label, anchor, after] = parts.slice(index, index + 3);
    // Without its only text, a line would end its paragraph or its list item.
    const isHidden = SCENE_NUMBER.test(label) && /\p{L}.* $/u.test(plain.slice(plain.lastIndexOf("\n") + 1));
    if (isHidden) plain = plain.slice(0, -1);
    rows.push([plain.slice(-CONTEXT), isHidden ? ` ${label}` : label, anchor]);
    plain += (isHidden ? "" : label) + after;
  }
  const lines = rows.map((row) => JSON.stringify(row).replace(/[<>]|-(?=-)/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`));
  return rows.length > 0 ? `${plain}\n<!-- highwater: links\n${lines.join("\n")}\n-->\n` : plain;
}

function readRow(line: string): Row[] {
  try {
    const row: unknown = JSON.parse(line);
    return Array.isArray(row) && row.length === 3 && row.every((part) => typeof part === "string") ? [row as Row] : [];
  } catch {
    return [];
  }
}

/** Makes the links again. The comment stays, with the rows whose text has been edited since. */
export function restoreLinks(markdown: string): string {
  const stored = STORED_LINKS.exec(markdown);
  if (!stored) return markdown;
  const plain = markdown.slice(0, stored.index);
  let [restored, copied] = ["", 0];
  const unplaced = stored[1].split("\n").filter(Boolean).filter((line) => !readRow(line).some(([before, label, anchor]) => {
    const isHidden = label.startsWith(" ") && SCENE_NUMBER.test(label.trim());
    const shown = isHidden ? "" : label;
    const found = plain.indexOf(before + shown, copied - before.length);
    if (found < 0) return false;
    restored += `${plain.slice(copied, found + before.length)}${isHidden ? ` [${label.trim()}]` : `[${label}]`}(#${anchor})`;
    copied = found + before.length + shown.length;
    return true;
  }));
  const rest = unplaced.length > 0 ? `\n<!-- highwater: links\n${unplaced.join("\n")}\n-->\n` : "";
  return restored + plain.slice(copied) + rest + markdown.slice(stored.index + stored[0].length);
}
