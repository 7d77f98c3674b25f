// Shows a figure in place of each `hw` code block, for as long as the block is in the page.

import { element, oncePerFrame, styleSheet } from "./dom.ts";
import { findBlocks } from "./markup.ts";
import { OPTIONS } from "./options.ts";
import { connectProse } from "./prose.ts";

/** The roots of pages that Vue or React hydrates. Hydration fails if an element has been added to them. */
const HYDRATED = "#app, #root, #__docusaurus, #__next, #__nuxt, #___gatsby";

const withoutCodeStyle = styleSheet(`
  :host {
    margin-inline: 0 !important;
    padding: 0 !important;
    overflow: visible !important;
    border: 0 !important;
    background: none !important;
    box-shadow: none !important;
    transition: none !important;
  }
  :host::before, :host::after { display: none !important; }
`);

interface Mounted {
  figure: HTMLElement;
  restoreBlock: () => void;
}

const mounted = new Map<HTMLElement, Mounted>();

/** A shadow root is rendered instead of the container's children, and a framework doesn't see it. */
function mountInShadow(figure: HTMLElement, container: HTMLElement): Mounted {
  const shadow = container.shadowRoot ?? container.attachShadow({ mode: "open" });
  shadow.adoptedStyleSheets = [withoutCodeStyle];
  shadow.replaceChildren(figure);
  const restoreBlock = () => {
    shadow.adoptedStyleSheets = [];
    shadow.replaceChildren(element("slot"));
  };
  return { figure, restoreBlock };
}

function mountBeside(figure: HTMLElement, container: HTMLElement): Mounted {
  // A row has the code and its line numbers, below a row with the title.
  if (container.localName === "tr") container.closest("table")?.after(figure);
  else container.before(figure);
  container.hidden = true;
  // A theme's `display` overrides `hidden`.
  container.style.setProperty("display", "none", "important");
  const restoreBlock = () => {
    figure.remove();
    container.hidden = false;
    container.style.removeProperty("display");
  };
  return { figure, restoreBlock };
}

function mount(pre: HTMLElement, container: HTMLElement, source: string): Mounted {
  const figure = element("highwater-figure", { "data-block": "", "data-source": source });
  for (const name of OPTIONS) {
    const value = pre.closest(`[data-highwater-${name}]`)?.getAttribute(`data-highwater-${name}`);
    // An empty `before` or `controls` has a meaning.
    if (value || (value === "" && ["before", "controls"].includes(name))) figure.setAttribute(name, value);
  }
  const useShadow = container.localName === "div" && container.closest(HYDRATED);
  return (useShadow ? mountInShadow : mountBeside)(figure, container);
}

/** Makes the figures in `root` match its blocks. */
export function upgrade(root: ParentNode = document): void {
  const blocks = findBlocks(root);
  for (const [pre, { figure, restoreBlock }] of mounted) {
    const isOutsideRoot = pre === root || !root.contains(pre);
    if (pre.isConnected && figure.isConnected && (blocks.has(pre) || isOutsideRoot)) continue;
    restoreBlock();
    mounted.delete(pre);
  }
  // A page that is restored from a copy of its HTML has copies of the figures, too.
  const figures = new Set([...mounted.values()].map(({ figure }) => figure));
  for (const figure of root.querySelectorAll<HTMLElement>("highwater-figure[data-block]")) {
    if (!figures.has(figure)) figure.remove();
  }
  for (const [pre, { container, text }] of blocks) {
    const source = encodeURIComponent(text);
    const figure = mounted.get(pre)?.figure;
    if (figure) figure.dataset.source = source;
    else mounted.set(pre, mount(pre, container, source));
  }
  connectProse();
}

/** Follows client-side navigation, live reloading and Markdown that is rendered in the browser. */
export function watchBlocks(): void {
  upgrade();
  new MutationObserver(oncePerFrame(upgrade)).observe(document, { childList: true, characterData: true, subtree: true });
}
