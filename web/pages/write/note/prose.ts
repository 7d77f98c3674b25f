// Finds the text that belongs to a figure, and writes the links by which it drives that figure.

import type { Names } from "wasm:editor";

import type { Block } from "../../../npm/src/blocks.ts";
import { format } from "../../../publish/share/text.ts";
import { messages } from "./messages.ts";

const ITEM = /^\s*(?:\d+[.)]|[-*+])\s+\S/;
const CIRCLED_STEP = /^[\s│-]*[①-⑳]\s*\S/;
/** A line that continues a step, or belongs to a box around the steps. */
const CONTINUATION = /^[\s│┌└]/;
const BOUNDARY = /^\s*(?:#{1,6}\s|```|~~~)/;
const SCENE_LINK = /\s*\[[^\]]*\]\(#scene-(\d+)(?:-above)?\)/;
/** So many other lines can stand between a figure and its list, and between two items. */
const GAPS_MAX = { first: 3, inner: 1 };
const PARAGRAPH_LINES_MAX = 10;

export interface ListItem {
  /** The index of its line. */
  index: number;
  text: string;
  /** Counted from 1. */
  scene?: number;
}

export const lastLineOf = (block: Block): number => block.line + block.text.split("\n").length + 1;

/** The indices of the lines with text from `start` on, up to a heading or a code block. */
function section(lines: string[], start: number, step: 1 | -1): number[] {
  const found = [];
  for (let index = start; index in lines && !BOUNDARY.test(lines[index]); index += step) if (lines[index].trim()) found.push(index);
  return found;
}

/** The items of the first list among these lines. */
function itemsIn(lines: string[], indices: number[]): number[] {
  const items: number[] = [];
  let gap = 0;
  for (const index of indices) {
    if (ITEM.test(lines[index]) || CIRCLED_STEP.test(lines[index])) {
      items.push(index);
      gap = 0;
    } else if (!CONTINUATION.test(lines[index])) {
      gap += 1;
    }
    if (gap > (items.length > 0 ? GAPS_MAX.inner : GAPS_MAX.first)) break;
  }
  return items;
}

const withoutBox = (line: string) => line.replace(/^│ ?|\s*│\s*$/g, "");

/** The items of the list before a block, or else of the one after it. */
export function listOf(lines: string[], block: Block): ListItem[] {
  const [before, after] = [section(lines, block.line - 2, -1), section(lines, lastLineOf(block), 1)].map((indices) => itemsIn(lines, indices));
  return (before.length > 0 ? before.reverse() : after).map((index) => {
    const scene = SCENE_LINK.exec(lines[index])?.[1];
    return { index, text: withoutBox(lines[index]).replace(SCENE_LINK, "").replace(/\[([^\]]*)\]\([^)]*\)/g, "$1").trim(), scene: scene ? Number(scene) : undefined };
  });
}

/** The line of a list item with a link to a scene, or with none. */
function withScene(lines: string[], index: number, block: Block, scene?: number): string {
  const line = lines[index].replace(SCENE_LINK, "").trimEnd();
  return scene ? `${line} [${format(messages.sceneLink, { scene })}](#scene-${scene}${index > block.line ? "-above" : ""})` : line;
}

/** A line of a box as Markdown. Its top becomes a paragraph, and a sign at the start of a continued step stays a sign. */
function unboxed(line: string): string {
  if (line.startsWith("┌")) return `\n${line.replace(/[┌─┐]/g, "").trim()}`;
  if (line.startsWith("└")) return "";
  return line.startsWith("│") ? withoutBox(line).replace(/^\s+([-*+])(?= )/, "  \\$1").replace(/^\s+/, "  ") : line;
}

/** The lines with one item attached to a scene. Steps with circled numbers become a Markdown list without a box, so that each can be pressed. */
export function withAttachedItem(lines: string[], index: number, block: Block, scene?: number): string[] {
  const items = listOf(lines, block).map((item) => item.index);
  let [first, last] = [items[0], items[items.length - 1]];
  while (/^[│┌]/.test(lines[first - 1] ?? "")) first -= 1;
  while (/^[│└]/.test(lines[last + 1] ?? "")) last += 1;
  const edited = lines.map((line, place) => (first <= place && place <= last ? unboxed(line).replace(/^\s*(?=[①-⑳])/, "$&- ") : line));
  // Markdown would join an unindented line to the item before it, even after the end of that item's sentence.
  for (const next of items.map((item) => item + 1).filter((next) => !items.includes(next))) {
    if (/^[^\s│┌└`~]/.test(lines[next] ?? "") && /[.!?)]\s*$/.test(lines[next - 1].replace(SCENE_LINK, ""))) edited[next] = `\n${lines[next]}${items.includes(next + 1) ? "\n" : ""}`;
  }
  edited[index] = withScene(edited, index, block, scene);
  return edited;
}

/** The lines with a quoted remark before a block, or before the steps that lead to it, where a reader meets it first. */
export function withRemark(lines: string[], block: Block, remark: string): string[] {
  let first = Math.min(block.line - 1, ...listOf(lines, block).map(({ index }) => index));
  while (/^[│┌]/.test(lines[first - 1] ?? "")) first -= 1;
  return lines.map((line, index) => (index === first ? `${lines[first - 1] ? "\n" : ""}> ${remark}\n\n${line}` : line));
}

/** The paragraph that ends at a line, or else the one before it. */
export function paragraphAt(lines: string[], index: number): number[] {
  const indices = section(lines, index, -1).slice(0, PARAGRAPH_LINES_MAX);
  return indices.filter((line, place) => line + place === indices[0]).reverse();
}

/** The last line of the steps that a line introduces or is among, or else that line. */
export function lastStepLine(lines: string[], index: number): number {
  const isStep = (line = "") => line.trim() !== "" && [ITEM, CIRCLED_STEP, CONTINUATION].some((pattern) => pattern.test(line));
  // A subtitle can stand between two numbered steps.
  const isSubtitle = (place: number) => isStep(lines[place - 1]) && !BOUNDARY.test(lines[place]) && /^(?!1[.)])\d+[.)] /.test(lines[place + 1] ?? "");
  let last = index;
  while (isStep(lines[last + 1]) || isSubtitle(last + 1)) last += 1;
  return last;
}

/** The lines with a link on each broker and record that the paragraph and the list of a block name. */
export function withNameLinks(lines: string[], block: Block, { brokers, records }: Names): string[] {
  // The form writes a space in a name as `_`.
  const anyOf = (names: string[]) => names.map((name) => name.replaceAll(".", "\\.").replaceAll("_", "[_ ]")).join("|") || "(?!)";
  // A number needs its noun, and a single small letter or `A` before an English word is usually no name.
  const bare = anyOf(brokers.filter((name) => !/^(\d+|[a-z])$/.test(name)));
  const names = `(?:[Bb]roker|[Ll]eader|[Ff]ollower|브로커|리더|팔로워) (${anyOf(brokers)})|(?<!onsumer |컨슈머 )(?!A [a-z])(?:(${bare})|(?![a-z]\\b(?! ?[가-힣]))(${anyOf(records)}))`;
  const pattern = new RegExp(`\`[^\`]*\`|\\[[^\\]]*\\]\\([^)]*\\)|<[^>]*>|\\w+://\\S+|(?<![\\w-])(?:${names})(?![\\w-]|대|개)`, "g");
  const items = listOf(lines, block).map(({ index }) => index);
  const withoutRemarks = lines.map((line) => (line.startsWith("> ") ? "" : line));
  const indices = new Set([...paragraphAt(lines, block.line - 2), ...items, ...items.length > 0 ? paragraphAt(withoutRemarks, items[0] - 1) : []]);
  return lines.map((line, index) => (indices.has(index) ? line.replace(pattern, (phrase, withNoun?: string, alone?: string, record?: string) => {
    const broker = withNoun ?? alone;
    const target = broker ? `broker-${broker}` : record && `record-${record}`;
    return target ? `[${phrase}](#${target.replaceAll(" ", "_")}${index > block.line ? "-above" : ""})` : phrase;
  }) : line));
}
