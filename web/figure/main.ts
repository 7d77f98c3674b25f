// The entry point of figure.js.

import { give, loadModule } from "./assets.ts";
import { element, whenParsed } from "./dom.ts";
import { connectedFigures, FigureElement } from "./element.ts";
import { onThemeChange } from "./theme.ts";

/** How Markdown renderers mark a code block in the `hw` language. */
const BLOCKS = ".language-hw, .lang-hw, code[data-lang=hw], pre[lang=hw]";

/** Puts a figure in the place of each `hw` code block. */
function upgrade(root: ParentNode = document): void {
  for (const code of root.querySelectorAll<HTMLElement>(BLOCKS)) {
    const block = code.closest("pre") ?? code;
    if (block.dataset.highwater || code.querySelector(BLOCKS)) continue;
    block.dataset.highwater = "played";
    const figure = element("highwater-figure", {}, code.textContent);
    for (const name of ["lang", "theme"]) {
      const value = block.closest(`[data-highwater-${name}]`)?.getAttribute(`data-highwater-${name}`);
      if (value) figure.setAttribute(name, value);
    }
    block.before(figure);
    block.hidden = true;
  }
}

/** A page's only figure takes the keys while it is in view and nothing has the focus. */
function forwardKey(event: KeyboardEvent): void {
  if (connectedFigures.size !== 1 || event.target !== document.body || event.defaultPrevented) return;
  const [figure] = connectedFigures;
  const { top, bottom, height } = figure.getBoundingClientRect();
  const { state, loading } = figure;
  if (!(state || loading) || height === 0 || top < -40 || innerHeight + 40 < bottom) return;
  if (event.key === " " && (!state || state.scene < state.scenes)) {
    event.preventDefault();
    void figure.next();
  } else {
    figure.handleKey(event);
  }
}

// A page may include the script more than once.
if (!customElements.get("highwater-figure")) {
  Object.assign(window, { highwater: { give, upgrade } });
  // The first figure retries a failed load and reports the error.
  if (document.currentScript?.hasAttribute("data-preload")) loadModule().catch(() => undefined);
  customElements.define("highwater-figure", FigureElement);
  addEventListener("keydown", forwardKey);
  onThemeChange(() => connectedFigures.forEach((figure) => figure.applyTheme()));
  whenParsed(upgrade);
}
