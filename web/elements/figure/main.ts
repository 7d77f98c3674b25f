// The entry point of figure.js.

import { give, loadModule } from "./assets.ts";
import { upgrade, watchBlocks } from "./blocks.ts";
import { whenParsed } from "./dom.ts";
import { connectedFigures, FigureElement } from "./element.ts";
import { listenToProse } from "./prose.ts";
import { slideOf } from "./slides.ts";
import { onThemeChange } from "./theme.ts";

/** A page's only figure takes the keys while it is in view and nothing has the focus. A slide deck keeps its keys. */
function forwardKey(event: KeyboardEvent): void {
  if (connectedFigures.size !== 1 || event.target !== document.body || event.defaultPrevented) return;
  const [figure] = connectedFigures;
  if (slideOf(figure)) return;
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
  addEventListener("beforeprint", () => connectedFigures.forEach((figure) => figure.openForPrint()));
  matchMedia("print").addEventListener("change", () => connectedFigures.forEach((figure) => figure.fit()));
  onThemeChange(connectedFigures, () => connectedFigures.forEach((figure) => figure.applyTheme()));
  listenToProse();
  whenParsed(watchBlocks);
}
