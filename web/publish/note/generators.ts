// The syntax that site generators add to Markdown. What has no equivalent in one file gets a warning.

import { escapeHtml, startTag, tag } from "../export/markup.ts";
import { EMPTY_COMMENT } from "./comments.ts";
import type { Reporter } from "./problems.ts";
import type { MappedText, Match, Rule } from "./rewrite.ts";

const RAW_TAG = /\{%-?\s*(end)?raw\s*-?%\}/;
const HIGHLIGHT_START = /\{(?:%-?|\{[<%])\s*highlight\s+"?([\w+#-]{1,30})[^{}\n]*\}\}?/;
const HIGHLIGHT_END = /\{%-?\s*endhighlight\s*-?%\}|\{\{[<%]\s*\/\s*highlight\s*[>%]\}\}/g;

/** These stay text. */
const UNSUPPORTED = [
  // Containers, admonitions and tabs.
  /^[ \t]*(?::::+ ?[\w{]|(?:!!!|\?\?\?\+?) \w|=== ")[\w "]*/,
  // A table of contents, a definition, an abbreviation, and MDX's imports.
  /^(?:\[(?:TOC|toc)\]|: (?=\S)|\*\[\w+\]:|import [^`\n]{1,200} from ["'])/,
  // Hugo's attributes, and Obsidian's block ids.
  /\{(?:\.[a-z]|(?:width|height|class|style)=)[^{}`\n]*\}|(?<=\s)\^[a-zA-Z\d-]+$/,
  // The name of an emoji.
  /(?<![\w:/]):(?:[a-z][a-z\d_]*|[+-]1):(?![\w:/])/,
];

/** Gives `{% raw %}` a line of its own where it shares one with a fence, which the parser would not recognize. */
export function separateRawTags(text: string, firstLine: number): MappedText {
  const parts = text.split("\n").map((line) => {
    const match = /^([ \t>]*)(\{% ?raw ?%\}) ?(```[^`]*)$/.exec(line) ?? /^([ \t>]*)(`{3,}) ?(\{% ?endraw ?%\})\s*$/.exec(line);
    return match ? [match[1] + match[2], match[1] + match[3]] : [line];
  });
  return { text: parts.flat().join("\n"), lines: parts.flatMap((lines, index) => lines.map(() => firstLine + index)) };
}

function toFence({ groups: [, language], prefix, extendTo }: Match): string | undefined {
  const code = extendTo(HIGHLIGHT_END)?.content;
  if (code === undefined) return undefined;
  const fence = "`".repeat((code.match(/`+/g) ?? []).reduce((length, run) => Math.max(length, run.length + 1), 3));
  if (!code.includes("\n")) return `${fence} ${code} ${fence}`;
  const newline = `\n${prefix ?? ""}`;
  const [first, last] = [/^[ \t]*\n/.test(code) ? "" : newline, /\n[ \t>]*$/.test(code) ? "" : newline];
  return `${prefix === undefined ? "\n" : ""}${fence}${language}${first}${code}${last}${fence}${newline}`;
}

function toFigure(parameters: string, onIgnored: (name: string) => void): string | undefined {
  const pairs = [...parameters.replaceAll(EMPTY_COMMENT, "").matchAll(/\b(\w+)=(?:"((?:\\.|[^"\\])*)"|(\S+))/g)].map(([, name, quoted, plain]) => [name, quoted?.replaceAll('\\"', '"') ?? plain]);
  const { src, alt = "", width, height, link, title, caption, attr, ...ignored } = Object.fromEntries(pairs) as Partial<Record<string, string>>;
  if (!src) return undefined;
  Object.keys(ignored).forEach(onIgnored);
  const image = startTag("img", { src, alt, width, height });
  const captions = [title, caption, attr].flatMap((text) => (text ? escapeHtml(text) : []));
  return tag("figure", {}, (link ? tag("a", { href: link }, image) : image) + tag("figcaption", {}, captions.join("<br>")));
}

/** These rules replace nothing. They keep other rules out of the code between `highlight` tags. */
export function skipHighlightedCode(): Rule[] {
  let isRaw = false;
  return [
    {
      pattern: RAW_TAG,
      replace({ groups: [, end] }) {
        isRaw = !end;
      },
    },
    {
      pattern: HIGHLIGHT_START,
      replace({ extendTo }) {
        if (!isRaw) extendTo(HIGHLIGHT_END);
      },
    },
  ];
}

/** The rules add to `generatedLines` the lines whose addresses a generator would compute. */
export function generatorRules(warn: Reporter, generatedLines: Set<number>): Rule[] {
  let isRaw = false;
  const unsupported = ({ line, groups: [text] }: Match) => warn(line, "unsupported", text.trim());
  const template = (pattern: RegExp, replace?: Rule["replace"]): Rule => ({
    pattern,
    replace(match) {
      if (isRaw) return;
      generatedLines.add(match.line);
      return replace?.(match) ?? unsupported(match);
    },
  });
  return [
    {
      pattern: RAW_TAG,
      replace({ groups: [, end] }) {
        isRaw = !end;
        return "";
      },
    },
    template(HIGHLIGHT_START, toFence),
    template(/\{\{[<%]\s*figure\s([^{}]*?)\/?[>%]\}\}/, ({ groups, line }) => toFigure(groups[1], (name) => warn(line, "ignored", name))),
    template(/(?<=\]\(|\]: |=["'])(?:\{\{\s*site\.(?:base)?url\s*\}\}\/?)+/, () => "/"),
    template(/\{\{\s*["']([^"'{}\n]+)["']\s*\|\s*(?:relative_url|absolute_url|prepend:\s*site\.baseurl)\s*\}\}/, ({ groups }) => groups[1].replaceAll(" ", "%20")),
    // The match ends before a comment or code that is within the tag.
    template(/\{[{%](?:(?!%%|<!--|\\`)[^{}`\n])*\}*/),
    {
      pattern: /\{:[^{}\n]*\}/,
      replace({ groups: [attributes], line }) {
        warn(line, "ignored", attributes);
        return "";
      },
    },
    ...UNSUPPORTED.map((pattern) => ({ pattern, replace: unsupported })),
  ];
}
