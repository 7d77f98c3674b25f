// HTML and Markdown with an author's text in it.

const NAMED_ENTITIES: Record<string, string> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** Braces and brackets are template syntax in Vue, MDX, Liquid and Tistory. */
export const escapeHtml = (text: string): string => text.replace(/[&<>"{}[\]`\n]/g, (c) => NAMED_ENTITIES[c] ?? `&#${c.charCodeAt(0)};`);

export const escapeMarkdown = (text: string): string => text.replace(/\s+/g, " ").replace(/[\\`*_{}[\]<>&!|~$"]/g, "\\$&");

export type Attributes = Record<string, string | undefined>;

export const present = (attributes: Attributes): [string, string][] =>
  Object.entries(attributes).filter((entry): entry is [string, string] => entry[1] !== undefined);

export const startTag = (name: string, attributes: Attributes): string =>
  `<${name}${present(attributes).map(([key, value]) => ` ${key}="${escapeHtml(value)}"`).join("")}>`;

/** `content` is HTML. */
export const tag = (name: string, attributes: Attributes, content = ""): string => `${startTag(name, attributes)}${content}</${name}>`;
