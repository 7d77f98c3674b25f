// The Markdown of a note: CommonMark, with what GitHub and Obsidian add.

import MarkdownIt, { type MarkdownIt as Parser, type StateInline } from "markdown-it";
import cjkFriendly from "markdown-it-cjk-friendly";
import footnotes from "markdown-it-footnote";
import marks from "markdown-it-mark";

import { highlight } from "./code.ts";
import { obsidian } from "./obsidian.ts";
import { omissions } from "./omissions.ts";
import { ALLOWED_TAGS } from "./tags.ts";

/** `$5 and $6` is not a formula. */
const FORMULA = /\$\$(?:[^$`]+\$\$)?|\$(?![\s{])[^$`\n]+(?<!\s)\$(?!\w)|\\\\?\((?=[^()\n]*[_^=])[^()\n]*\\\)|^\\\\?\[$/my;

/** `a==b` and `==>` start no mark, and `<host:port>` is not a link. */
const LITERAL = /(?<=\w)==(?=[\w-])|={3,}|==>|(?<=<)==|<(?!mailto:|tel:)(?=[\w.-]+:[^/])/y;

/** A Korean particle that follows an address without a space. */
const PARTICLE = /(?<=[a-z\d])(?:[을를은는이가와과의도로에]|으로|에서|에는|입니다)$/i;

/** A rule that keeps the matches of a sticky pattern from being read as Markdown. */
function verbatim(pattern: RegExp, tokenType: string) {
  return (state: StateInline, isSilent: boolean): boolean => {
    pattern.lastIndex = state.pos;
    const text = pattern.exec(state.src)?.[0];
    if (!text || state.pos + text.length > state.posMax) return false;
    if (!isSilent) state.push(tokenType, "", 0).content = text;
    state.pos += text.length;
    return true;
  };
}

/** In CommonMark, any tag alone in a line turns off Markdown until the next blank line. Here `<Leader>`, `<br>` and `<img>` don't. */
function shortHtmlBlocks({ block: { ruler } }: Parser): void {
  const [htmlBlock] = new MarkdownIt("zero").enable("html_block").block.ruler.getRules("");
  ruler.at("html_block", (state, start, end, isSilent) => {
    const line = state.src.slice(state.bMarks[start] + state.tShift[start], state.eMarks[start]);
    const name = /^<\/?([\w-]+)/.exec(line)?.[1].toLowerCase();
    if (name && !ALLOWED_TAGS.has(name) && name !== "script" && name !== "style") return false;
    const isComplete = /^<\/?(br|hr|img)\b[^<>]*>\s*$|^<figure>.*<\/figure>\s*$/i.test(line) && state.sCount[start + 1] - state.blkIndent < 4;
    let last = start + 1;
    // Code can have blank lines, which only a block that begins with `<pre>` keeps.
    while (!isSilent && last < end && !state.isEmpty(last) && !state.src.startsWith("<pre", state.bMarks[last] + state.tShift[last])) last += 1;
    const endsAtCode = name && !["pre", "script", "style"].includes(name) && last < end && !state.isEmpty(last);
    return htmlBlock(state, start, isComplete ? start + 1 : endsAtCode ? last : end, isSilent);
  }, { alt: ["paragraph", "reference", "blockquote"] });
}

function bareAddresses({ linkify }: Parser): void {
  // A setting such as `linger.ms` looks like a domain.
  linkify.set({ fuzzyLink: false, fuzzyEmail: false });
  const matchAtStart = linkify.matchAtStart.bind(linkify);
  linkify.matchAtStart = (text) => {
    const match = matchAtStart(text);
    return match && Object.assign(match, { url: match.url.replace(PARTICLE, "") });
  };
}

/** Where each inline token is in its paragraph, or in the text of its image or footnote. markdown-it records lines only for blocks. */
export const inlineOffsets = new WeakMap<object, number>();

function recordOffsets({ inline }: Parser): void {
  // The text of an image or a footnote is parsed in place, into its own list of tokens.
  const starts = new WeakMap<object, number>();
  const tokenize = inline.tokenize.bind(inline);
  inline.tokenize = (state) => {
    if (!starts.has(state.tokens)) starts.set(state.tokens, state.pos);
    tokenize(state);
  };
  const offsetOf = ({ pos, tokens }: StateInline) => pos - (starts.get(tokens) ?? 0);
  inline.State = class extends inline.State {
    override push(...parts: Parameters<StateInline["push"]>) {
      const token = super.push(...parts);
      inlineOffsets.set(token, offsetOf(this));
      return token;
    }

    override pushPending() {
      const token = super.pushPending();
      inlineOffsets.set(token, offsetOf(this));
      return token;
    }
  };
}

export const parser = new MarkdownIt({ html: true, linkify: true, highlight });
for (const plugin of [cjkFriendly, footnotes, marks, obsidian, omissions, shortHtmlBlocks, bareAddresses, recordOffsets]) plugin(parser);
parser.inline.ruler.before("escape", "formula", verbatim(FORMULA, "unsupported"));
parser.inline.ruler.before("escape", "literal", verbatim(LITERAL, "text"));
parser.renderer.rules.unsupported = parser.renderer.rules.text;
