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

export function whenPageLoaded(action: () => void): void {
  if (document.readyState === "complete") setTimeout(action);
  else addEventListener("load", () => action(), { once: true });
}

/** Returns a function that schedules `action` for the next frame, however often it is called until then. */
export function oncePerFrame(action: () => void): () => void {
  let request = 0;
  return () => {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(() => action());
  };
}

/** `start` and its ancestors, also those beyond a shadow root. */
export function ancestors(start: Element): Element[] {
  const parent = start.parentNode instanceof ShadowRoot ? start.parentNode.host : start.parentElement;
  return parent ? [start, ...ancestors(parent)] : [start];
}

/** Runs a classic script, which other sites can load without CORS. */
export function loadScript(src: string): Promise<unknown> {
  return new Promise((onload, reject) => {
    const onerror = () => reject(new Error(`could not load ${src}`));
    document.head.append(Object.assign(element("script"), { src, onload, onerror }));
  });
}
