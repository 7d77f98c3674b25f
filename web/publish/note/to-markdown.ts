// Writes a parsed note as CommonMark with GitHub's tables and strikethrough, and with pictures in place of its figures.
// It reads only the tokens that the preview is rendered from, so text that the preview leaves out can't reach the file.

import type { Token } from "markdown-it";
import type { AlignType, Heading, Html, Nodes, Parents, RootContent, Text } from "mdast";
import { gfmStrikethroughToMarkdown } from "mdast-util-gfm-strikethrough";
import { gfmTableToMarkdown } from "mdast-util-gfm-table";
import { defaultHandlers, type Options, toMarkdown as serialize } from "mdast-util-to-markdown";

import { figureLink } from "../../elements/figure/link.ts";
import { decoded } from "./addresses.ts";
import type { Note } from "./render.ts";
import { storedBlock } from "./stored-block.ts";
import { LINK_START, linkEnd, storeLinks } from "./stored-links.ts";

/** A token with the tokens between it and its closing token. */
interface Element {
  token: Token;
  content: Element[];
}

type NodeOf<Type> = Extract<Parents, { type: Type }>;

const REFERENCES: Partial<Record<string, string>> = { "<": "&lt;", "&": "&amp;", "%": "&#37;", "=": "&#61;" };

export const OPTIONS: Options = {
  bullet: "-",
  rule: "-",
  extensions: [gfmTableToMarkdown({ tablePipeAlign: false }), gfmStrikethroughToMarkdown()],
  // These would start a comment, a mark or a formula when the file is read as a note.
  unsafe: [{ character: "%", after: "%" }, { character: "%", before: "\\{" }, { character: "=", after: "=" }, { character: "$" }]
    .map((pattern) => ({ ...pattern, inConstruct: "phrasing", notInConstruct: ["autolink", "destinationLiteral", "destinationRaw"] })),
  handlers: {
    // velog shows the backslash of a line break. Two spaces work everywhere, except in an otherwise empty line.
    break: (...[node, parent, state, info]: Parameters<typeof defaultHandlers.break>) => {
      const lineBreak = defaultHandlers.break(node, parent, state, info);
      return info.before === "\n" ? lineBreak : lineBreak.replace("\\", "  ");
    },
    // velog also shows the backslash before these characters.
    text: (...parts: Parameters<typeof defaultHandlers.text>) => defaultHandlers.text(...parts).replace(/\\./g, (escape) => REFERENCES[escape[1]] ?? escape),
    html: ({ value }: Html, _, { stack }) => (stack.includes("tableCell") ? value.replaceAll("|", "\\|") : value),
  },
  // Without a blank line, a block in a tight list would continue the HTML, table, quote or list above it.
  join: [({ type }) => (["html", "table", "blockquote", "list"].includes(type) ? 1 : undefined)],
};

const text = (value: string): Text => ({ type: "text", value });
const html = (value: string): Html => ({ type: "html", value });

/** markdown-it nests its tokens as mdast nests its nodes, which the types can't know. */
const parent = <Type extends Parents["type"]>(type: Type, children: RootContent[], fields: Partial<NodeOf<Type>> = {}) => ({ ...fields, type, children }) as NodeOf<Type>;

function toElements(tokens: Token[]): Element[] {
  const open: Element[][] = [[]];
  for (const token of tokens) {
    const element = { token, content: toElements(token.children ?? []) };
    if (token.nesting < 0) open.pop();
    else open[open.length - 1].push(element);
    if (token.nesting > 0) open.push(element.content);
  }
  return open[0];
}

const plainText = (node: Nodes): string => ("children" in node ? node.children.map(plainText).join("") : "value" in node ? node.value : " ");

/** Bold text within bold text has no syntax. */
const bold = (children: RootContent[]) => parent("strong", children.flatMap<RootContent>((child) => (child.type === "strong" ? child.children : child)));

/** Joins neighbouring texts, so that each is escaped in its context, and neighbouring bold texts, whose asterisks would run together. */
function joined(nodes: RootContent[]): RootContent[] {
  const result: RootContent[] = [];
  for (const node of nodes) {
    const last = result.at(-1);
    if (last?.type === "text" && node.type === "text") last.value += node.value;
    else if (last?.type === "strong" && node.type === "strong") last.children.push(...node.children);
    else if (node.type !== "text" || node.value) result.push(node);
  }
  return result;
}

/** A removed comment leaves spaces at the start or the end of a line, which would be written as character references. */
function trimmed(nodes: RootContent[]): RootContent[] {
  const isLineEnd = (index: number) => (nodes[index]?.type ?? "break") === "break";
  return joined(nodes.map((node, index) => {
    if (node.type !== "text") return node;
    const value = node.value.replace(/[ \t]+/g, " ");
    return text(value.slice(isLineEnd(index - 1) && value.startsWith(" ") ? 1 : 0, isLineEnd(index + 1) && value.endsWith(" ") ? -1 : undefined));
  }));
}

/** A removed comment can leave text at the start of the block, or a blank line. Both would be read as Markdown. */
function htmlBlock(content: string): RootContent[] {
  if (!/[<&]/.test(content)) return content ? [parent("paragraph", [text(content.replace(/\s+/g, " "))])] : [];
  const block = /<pre\b/i.test(content) ? content : content.replace(/\n\s*\n/g, "\n");
  return [html(block.startsWith("<") ? block : `<div>${block}</div>`)];
}

class Converter {
  constructor(private readonly breaks: boolean, private readonly anchors: Set<string>, private readonly figures: Map<Token, string>) {}

  nodes(elements: Element[]): RootContent[] {
    return joined(elements.flatMap((element) => this.node(element)));
  }

  /** The anchor of a link within the page that leads nowhere without a script. */
  private missingAnchor(href: string): string | undefined {
    const anchor = href.startsWith("#") ? decoded(href.slice(1)) : "";
    return this.anchors.has(anchor) ? undefined : anchor;
  }

  /** The filter has written every tag in this form. */
  private withoutDeadLinks(source: string): string {
    return source.replace(/(?<=<a\b[^<>]*) href="([^"]*)"/g, (attribute, href: string) => (this.missingAnchor(href) === undefined ? attribute : ""));
  }

  private node({ token, content }: Element): RootContent | RootContent[] {
    const children = this.nodes(content);
    const attribute = (name: string) => token.attrGet(name)?.toString();
    switch (token.type) {
      case "inline":
        return trimmed(children);
      case "paragraph_open":
        return children.length > 0 ? parent("paragraph", children) : [];
      case "heading_open": {
        const anchor = token.meta?.hasOwnId ? [html(`<a id="${encodeURI(attribute("id") ?? "")}"></a>`)] : [];
        return parent("heading", [...anchor, ...children], { depth: Number(token.tag[1]) as Heading["depth"] });
      }
      case "blockquote_open":
        return parent("blockquote", children);
      case "callout_title_open":
        return parent("paragraph", [bold(children)]);
      case "bullet_list_open":
      case "ordered_list_open": {
        const spread = content.some((item) => item.content.some(({ token: { type, hidden } }) => type === "paragraph_open" && !hidden));
        const items = children.map((item) => ({ ...item, spread }));
        return parent("list", items, { ordered: token.tag === "ol", start: Number(attribute("start") ?? 1), spread });
      }
      case "footnote_block_open":
        return [{ type: "thematicBreak" }, parent("list", children, { ordered: true, spread: false })];
      case "list_item_open":
      case "footnote_open":
        return parent("listItem", children);
      case "table_open": {
        const align = content[0].content[0].content.map((cell) => (cell.token.attrGet("style")?.toString().split(":")[1] ?? null) as AlignType);
        return parent("table", children, { align });
      }
      case "tr_open":
        return parent("tableRow", children);
      case "th_open":
      case "td_open":
        return parent("tableCell", children);
      case "hr":
        return { type: "thematicBreak" };
      case "fence":
      case "code_block": {
        const figure = this.figures.get(token);
        return figure ? parent("paragraph", [html(figure)]) : { type: "code", lang: token.info, value: token.content.replace(/\n$/, "") };
      }
      case "html_block":
        return htmlBlock(this.withoutDeadLinks(token.content.trim()));
      case "html_inline":
        // The filter has escaped a tag that is shown as text.
        return token.content.startsWith("<") ? html(this.withoutDeadLinks(token.content)) : text(token.content.replaceAll("&lt;", "<").replaceAll("&gt;", ">"));
      case "strong_open":
      case "mark_open":
        return bold(children);
      case "em_open":
        return parent("emphasis", children);
      case "s_open":
        return parent("delete", children);
      case "link_open": {
        const url = attribute("href");
        const anchor = this.missingAnchor(url ?? "");
        if (anchor && figureLink(anchor)) return [text(LINK_START), ...children, html(linkEnd(/^[\p{L}\d_.=-]+$/u.test(anchor) ? anchor : url?.slice(1) ?? ""))];
        return url === undefined || anchor ? children : parent("link", children, { url, title: attribute("title") });
      }
      case "image":
        return { type: "image", url: attribute("src") ?? "", title: attribute("title"), alt: children.map(plainText).join("") };
      case "code_inline":
        return { type: "inlineCode", value: token.content };
      case "softbreak":
        return this.breaks ? { type: "break" } : text(" ");
      case "hardbreak":
        return { type: "break" };
      case "footnote_ref":
        return text(`[${Number(token.meta?.id) + 1}]`);
      case "task_box":
        return text(attribute("checked") === undefined ? "☐" : "☑");
      case "unsupported":
        // velog and GitHub draw a formula, unless it is escaped.
        return /^[$\\]/.test(token.content) && !/<[a-z/!?].*>|\]\(/is.test(token.content) ? html(token.content) : text(token.content);
      case "text":
      case "text_special":
        return text(token.content);
      default:
        return children;
    }
  }
}

/** `pictures` has a line of Markdown for each `hw` block. */
export function toMarkdown({ tokens, fences, blocks, breaks, anchors }: Note, pictures: string[]): string {
  const figures = new Map(fences.map((fence, index) => [fence, `${pictures[index]}\n${storedBlock(blocks[index])}`]));
  return storeLinks(serialize(parent("root", new Converter(breaks, anchors, figures).nodes(toElements(tokens))), OPTIONS));
}
