// The markdown-it rules for wiki links, callouts and task boxes. GitHub's alerts and task lists have the same syntax.

import { slug } from "github-slugger";
import type { MarkdownIt, StateCore, StateInline, Token } from "markdown-it";

import { imageType } from "./syntax.ts";

/** `[[note#heading|label]]` and `![[picture.png|300]]`. */
function wikiLink(state: StateInline, isSilent: boolean): boolean {
  const match = /^(!?)\[\[([^\s[\]|][^[\]|\n]*)(?:\|([^[\]\n]*))?\]\](?!\()/.exec(state.src.slice(state.pos, state.posMax));
  // markdown-it is silent while it reads the label of a link, in which brackets are text.
  if (!match || isSilent) return false;
  const [source, isEmbed, , label] = match;
  const target = match[2].trim();
  if (isEmbed && imageType(target.split("#")[0])) {
    const image = state.push("image", "img", 0);
    image.attrs = [["src", encodeURIComponent(target.split("#")[0])], ["alt", ""]];
    image.meta = { isWikiLink: true };
    image.children = [Object.assign(new state.Token("text", "", 0), { content: label?.replace(/^(?=\d+(x\d+)?$)/, "|") ?? "" })];
  } else if (isEmbed) {
    state.push("unsupported", "", 0).content = source;
  } else {
    const link = state.push("link_open", "a", 1);
    if (target.startsWith("#")) link.attrSet("href", `#${slug(target.slice(1))}`);
    else link.meta = { note: target };
    state.push("text", "", 0).content = label || target.replace(/^#/, "");
    state.push("link_close", "a", -1);
  }
  state.pos += source.length;
  return true;
}

/** `> [!warning] Title`. With `-` or `+` after the bracket, the callout can be folded. */
export function callouts(state: StateCore): void {
  const openQuotes: Token[] = [];
  state.tokens = state.tokens.flatMap((token, index, tokens) => {
    if (token.type === "blockquote_close") token.tag = openQuotes.pop()?.tag ?? token.tag;
    if (token.type !== "blockquote_open") return token;
    openQuotes.push(token);
    const [paragraph, inline, paragraphEnd] = tokens.slice(index + 1, index + 4);
    const match = paragraph.type === "paragraph_open" && /^\[!([^[\]\n]+)\](?!\()([+-]?)(.*)\n?/.exec(inline.content);
    if (!match || !inline.map) return token;
    const [firstLine, kind, fold, title] = match;
    token.tag = fold ? "details" : "div";
    token.attrSet("data-callout", kind.toLowerCase());
    if (fold === "+") token.attrSet("open", "");
    const content = title.trim() || kind[0].toUpperCase() + kind.slice(1).toLowerCase();
    const heading = Object.assign(new state.Token("inline", "", 0), { content, map: inline.map, children: [] });
    inline.content = inline.content.slice(firstLine.length);
    inline.map = [inline.map[0] + 1, inline.map[1]];
    paragraph.hidden = paragraphEnd.hidden = inline.content === "";
    const tag = fold ? "summary" : "p";
    return [token, new state.Token("callout_title_open", tag, 1), heading, new state.Token("callout_title_close", tag, -1)];
  });
}

function taskBoxes({ tokens, Token }: StateCore): void {
  tokens.forEach((token, index) => {
    const match = token.type === "inline" && tokens[index - 2]?.type === "list_item_open" && /^\[([ xX])\](?=\s|$)/.exec(token.content);
    const text = token.children?.at(0);
    if (!match || !text?.content.startsWith(match[0])) return;
    const box = new Token("task_box", "input", 0);
    box.attrs = [["type", "checkbox"], ["disabled", ""]];
    if (match[1] !== " ") box.attrSet("checked", "");
    text.content = text.content.slice(match[0].length);
    token.children?.unshift(box);
    tokens[index - 2].attrSet("class", "task");
  });
}

export function obsidian(parser: MarkdownIt): void {
  parser.inline.ruler.before("link", "wiki_link", wikiLink);
  parser.core.ruler.before("inline", "callouts", callouts);
  parser.core.ruler.after("inline", "task_boxes", taskBoxes);
}
