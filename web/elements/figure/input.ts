// Keeps the keys and drags that operate a figure from also turning the page or slide around it.

import { slideOf } from "./slides.ts";

const FIGURE_KEYS = ["ArrowLeft", "ArrowRight", " ", "Enter"];
const SLIDER_KEYS = [...FIGURE_KEYS, "ArrowUp", "ArrowDown", "Home", "End"];
/** What a presenter's remote control sends. */
const REMOTE_KEYS = ["PageUp", "PageDown"];

/** Whether the element uses the arrow keys itself. */
export const isField = (target: EventTarget | null): boolean => target instanceof Element && target.matches("input, textarea, select");

/** Other keys stay the page's, so that its shortcuts work. */
function isForFigure({ key, target, altKey, ctrlKey, metaKey, defaultPrevented }: KeyboardEvent): boolean {
  if (altKey || ctrlKey || metaKey) return false;
  return defaultPrevented || (isField(target) ? SLIDER_KEYS : FIGURE_KEYS).includes(key);
}

export function containInput(root: ShadowRoot, frame: HTMLElement): void {
  frame.tabIndex = -1;
  for (const type of ["keydown", "keypress", "keyup"] as const) {
    frame.addEventListener(type, (event) => isForFigure(event) && event.stopPropagation());
  }
  for (const type of ["pointerdown", "touchstart", "touchmove"]) {
    frame.addEventListener(type, (event) => isField(event.target) && event.stopPropagation(), { passive: true });
  }

  let focused: Element | null = null;
  frame.addEventListener("keydown", (event) => {
    if (!slideOf(root.host) || !["Escape", ...REMOTE_KEYS].includes(event.key)) return;
    focused = null;
    (root.activeElement as HTMLElement | null)?.blur();
  });

  // When a press removes or disables the focused button, the next key would go to the page.
  for (const type of ["click", "keydown"]) {
    frame.addEventListener(type, () => {
      focused = root.activeElement;
    }, true);
  }
  new MutationObserver(() => {
    if (!focused || (focused.isConnected && !focused.matches(":disabled, [hidden] *"))) return;
    // A figure in a frame doesn't take the focus back from the page around it.
    if (document.hasFocus() && (root.activeElement === focused || document.activeElement === document.body)) frame.focus({ preventScroll: true });
    focused = null;
  }).observe(frame, { childList: true, subtree: true, attributeFilter: ["disabled", "hidden"] });
}
