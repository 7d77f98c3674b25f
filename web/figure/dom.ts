export type Content = Node | string;

/** Creates an element. Strings become text, never markup. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Record<string, string> = {},
  ...content: Content[]
): HTMLElementTagNameMap[Tag] {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, value);
  created.append(...content);
  return created;
}

export function button(label: string, onClick: () => unknown, attributes: Record<string, string> = {}): HTMLButtonElement {
  const created = element("button", { type: "button", ...attributes }, label);
  created.addEventListener("click", () => onClick());
  return created;
}

/** A constructed style sheet needs no `'unsafe-inline'` in a Content Security Policy. */
export function styleSheet(css: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  return sheet;
}

export function whenParsed(action: () => void): void {
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", () => action());
  else action();
}
