// The entry point of note-paste.js: turns the HTML that a browser or an office program has copied into the Markdown of a note.

import type { Element, ElementContent, Nodes, Root } from "hast";
import { fromHtml } from "hast-util-from-html";
import { select, selectAll } from "hast-util-select";
import { defaultHandlers, type Handle, toMdast } from "hast-util-to-mdast";
import type { Html, Nodes as MarkdownNodes } from "mdast";
import { gfmTaskListItemToMarkdown } from "mdast-util-gfm-task-list-item";
import { toMarkdown } from "mdast-util-to-markdown";

import { figureLink } from "../../../elements/figure/link.ts";
import { LINE_NUMBERS } from "../../../elements/figure/markup.ts";
import { OPTIONS as FIGURE_OPTIONS } from "../../../elements/figure/options.ts";
import { withAttributes } from "../../../npm/src/attributes.ts";
import { decoded } from "../../../publish/note/addresses.ts";
import { withPlainLetters } from "../../../publish/note/stored-block.ts";
import { OPTIONS } from "../../../publish/note/to-markdown.ts";

/** Something that the Markdown lacks. `text` tells which, if there is a way to. */
export interface Omission {
  kind: "image" | "drawing" | "formula" | "media" | "mergedCells" | "text";
  text?: string;
}

/** Stores the image of a `data:` URL, and returns its path in the note, or nothing if a note can't have it. */
type AddImage = (url: string) => string | undefined;

/** What the author didn't write. KaTeX draws a formula beside its source, and a figure hides its code block. */
const DECORATION = `head, script, style, noscript, template, [hidden], svg[aria-hidden=true], .katex-html, pre :is(button, ${LINE_NUMBERS}), td:is(${LINE_NUMBERS}):has(pre)`;

/** A table with these only arranges the page. A cell of Markdown can't have them. */
const BLOCKS = "pre, table, h1, h2, h3, h4, h5, h6";

const TABLE_PARTS = ["thead", "tbody", "tfoot", "tr", "td", "th"];

const QUOTED_LENGTH = 40;

const create = (tagName: string, children: ElementContent[], properties: Element["properties"] = {}): Element => ({ type: "element", tagName, properties, children });

const html = (value: string): Html => ({ type: "html", value });

const attribute = ({ properties }: Element, name: string) => [properties[name] ?? []].flat().join(" ");

const textsIn = (node: Nodes | MarkdownNodes): string[] => ("children" in node ? node.children.flatMap(textsIn) : "value" in node && node.type !== "comment" ? [node.value] : []);

function unwrapTable(part: Element): Element {
  return create("div", part.children.map((child) => (child.type === "element" && TABLE_PARTS.includes(child.tagName) ? unwrapTable(child) : child)));
}

class Conversion {
  readonly omissions: Omission[] = [];
  private readonly decoration: Set<Element>;
  /** The address of a page whose text drives figures. A browser copies those links in full. */
  private readonly ownAddress?: string;

  constructor(page: Root, private readonly addImage: AddImage) {
    this.decoration = new Set(selectAll(DECORATION, page));
    const sceneLink = select("highwater-figure", page) && select("a[href*='#scene-']", page);
    this.ownAddress = sceneLink && attribute(sceneLink, "href").split("#")[0];
  }

  /** Rewrites what the library would drop or misread. */
  prepare(nodes: Root["children"]): ElementContent[] {
    return nodes.flatMap((node) => {
      if (node.type === "text") return { ...node, value: node.value.replaceAll("\u00a0", " ").replace(/[\u200b\ufeff]/g, "") };
      return node.type === "element" && !this.decoration.has(node) ? this.element(node) : [];
    });
  }

  private omit(kind: Omission["kind"], text?: string): [] {
    this.omissions.push({ kind, text: text?.replace(/\s+/g, " ").trim().slice(0, QUOTED_LENGTH) });
    return [];
  }

  private element(source: Element): ElementContent | ElementContent[] {
    switch (source.tagName) {
      case "img":
        return this.image(source);
      case "svg":
      case "canvas":
        return this.omit("drawing", attribute(source, "ariaLabel") || textsIn(source).join(" "));
      case "math": {
        const tex = select("annotation[encoding='application/x-tex']", source);
        const sign = attribute(source, "display") === "block" ? "$$" : "$";
        return tex ? create("math", [], { value: sign + textsIn(tex).join("").replace(/\s+/g, " ").trim() + sign }) : this.omit("formula", textsIn(source).join(""));
      }
      case "iframe":
      case "video":
      case "audio":
      case "embed":
      case "object": {
        const address = attribute(select("[src]", source) ?? source, "src") || attribute(source, "data");
        const label = attribute(source, "title") || address;
        this.omit("media", label);
        return /^https?:/.test(address) ? create("p", [create("a", [{ type: "text", value: label }], { href: address })]) : [];
      }
      case "highwater-figure":
        return { ...source, children: [] };
      default:
        return this.container({ ...source, children: this.prepare(source.children) });
    }
  }

  private image(image: Element): Element | [] {
    // A page that loads its images late has a placeholder in `src`.
    const address = attribute(image, "dataSrc") || attribute(image, "src");
    // Another program's own files can't be read.
    const src = address.startsWith("data:") ? this.addImage(address) : /^(?!https?:)[a-z]+:/i.test(address) ? undefined : address;
    return src ? { ...image, properties: { ...image.properties, src } } : this.omit("image", attribute(image, "alt"));
  }

  private container(element: Element): ElementContent | ElementContent[] {
    const { tagName, children } = element;
    const style = attribute(element, "style");
    switch (tagName) {
      case "a": {
        const [address, anchor = ""] = attribute(element, "href").split("#");
        if (address === this.ownAddress && figureLink(decoded(anchor))) element.properties.href = `#${decoded(anchor)}`;
        return attribute(element, "href") && (textsIn(element).join("").trim() || select("img", element)) ? element : children;
      }
      case "b":
        // Google Docs puts one around everything.
        return /font-weight: ?normal/.test(style) ? children : element;
      case "span": {
        const styles = Object.entries({ strong: /font-weight: ?(?:bold|[6-9]00)/, em: /font-style: ?italic/, del: /text-decoration[^;]*line-through/ });
        return styles.reduce((content, [name, pattern]) => (pattern.test(style) ? [create(name, content)] : content), children);
      }
      case "pre": {
        if (!textsIn(element).join("").trim()) return children;
        const names = [select("code", element) ?? element, element].flatMap((part) => [attribute(part, "dataKeLanguage"), attribute(part, "dataLanguage"), attribute(part, "dataLang"), /\blang(?:uage)?-(\S+)/.exec(attribute(part, "className"))?.[1]]);
        const language = names.find(Boolean);
        return create("pre", [create("code", children, { className: language ? [`language-${language}`] : [] })]);
      }
      case "table":
        return this.table(element);
      case "td":
      case "th":
        if (Number(element.properties.colSpan ?? 1) > 1 || Number(element.properties.rowSpan ?? 1) > 1) this.omit("mergedCells", textsIn(element).join(""));
        return element;
      default:
        return element;
    }
  }

  private table(table: Element): ElementContent | ElementContent[] {
    if (table.children.some((child) => select(BLOCKS, child))) return unwrapTable(table);
    // The paragraphs and items of a cell become its lines.
    for (const cell of selectAll("td, th", table)) {
      const lines = selectAll("p, div, ul, ol, li, blockquote", cell);
      for (const line of lines) {
        if (line !== lines.at(-1) && !line.children.some((child) => select("p, div, li", child))) line.children.push(create("br", []));
      }
      for (const line of lines) line.tagName = "span";
      for (const lineBreak of selectAll("br", cell)) lineBreak.tagName = "cell-br";
    }
    // Markdown needs a header, for which the first row is better than an empty one.
    if (!select("th", table)) for (const cell of selectAll("td", select("tr", table))) cell.tagName = "th";
    return [create("p", select("caption", table)?.children ?? []), table];
  }

  /** Whatever the library has no rule for is named too. */
  compare(prepared: Root, converted: MarkdownNodes): void {
    const compact = (text: string) => text.replace(/\s+/g, "");
    const kept = compact(textsIn(converted).join(""));
    for (const text of textsIn(prepared)) if (!kept.includes(compact(text))) this.omit("text", text);
  }
}

const asHtml: Handle = (state, element) => [html(`<${element.tagName}>`), ...state.all(element), html(`</${element.tagName}>`)];

/** An outer element of the same kind has marked its text already. */
const unlessWithin = (handle: Handle, type: string): Handle => (state, element, parent) => {
  const node = handle(state, element, parent) as MarkdownNodes;
  if ("children" in node) Object.assign(node, { children: node.children.flatMap<MarkdownNodes>((child) => (child.type === type && "children" in child ? child.children : child)) });
  return node;
};

const HANDLERS: Record<string, Handle> = {
  ...Object.fromEntries(["sup", "sub", "u", "mark", "kbd"].map((name) => [name, asHtml])),
  b: unlessWithin(defaultHandlers.b, "strong"),
  strong: unlessWithin(defaultHandlers.strong, "strong"),
  i: unlessWithin(defaultHandlers.i, "emphasis"),
  em: unlessWithin(defaultHandlers.em, "emphasis"),
  math: (_, element) => html(attribute(element, "value")),
  "cell-br": () => html("<br>"),
  "highwater-figure": (_, element) => ({
    type: "code",
    lang: "hw",
    meta: withAttributes("", Object.fromEntries(FIGURE_OPTIONS.filter((name) => name !== "lang" && name in element.properties).map((name) => [name, attribute(element, name)]))),
    value: decoded(attribute(element, "dataSource")).trim() || `scenario ${attribute(element, "scenario")}`,
  }),
};

export function fromFormattedText(source: string, addImage: AddImage): { markdown: string; omissions: Omission[] } {
  const page = fromHtml(source);
  const conversion = new Conversion(page, addImage);
  const prepared: Root = { type: "root", children: conversion.prepare(page.children) };
  const converted = toMdast(prepared, { handlers: HANDLERS });
  conversion.compare(prepared, converted);
  const extensions = [...OPTIONS.extensions ?? [], gfmTaskListItemToMarkdown()];
  return { markdown: withPlainLetters(toMarkdown(converted, { ...OPTIONS, extensions })).trim(), omissions: conversion.omissions };
}
