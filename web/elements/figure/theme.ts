// A figure follows its `theme` attribute, or else the background of the page around it.

import { ancestors, element, oncePerFrame } from "./dom.ts";

const systemDark = matchMedia("(prefers-color-scheme: dark)");

/** Red, green and blue up to 255, then alpha up to 1 if there is one. */
function channels(color: string): number[] {
  if (color.startsWith("rgb")) return (color.match(/[\d.]+/g) ?? []).map(Number);
  // A canvas converts other color spaces, such as oklch().
  const canvas = element("canvas", { width: "1", height: "1" }).getContext("2d");
  if (!canvas || !color) return [0, 0, 0, 0];
  canvas.fillStyle = color;
  canvas.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = canvas.getImageData(0, 0, 1, 1).data;
  return [red, green, blue, alpha / 255];
}

/** From 0 to 1; undefined for a mostly transparent color. */
function brightness(color: string): number | undefined {
  const [red, green, blue, alpha = 1] = channels(color);
  return alpha > 0.5 ? (red * 0.299 + green * 0.587 + blue * 0.114) / 255 : undefined;
}

export function isDark(figure: Element): boolean {
  const theme = figure.getAttribute("theme");
  if (theme === "light" || theme === "dark") return theme === "dark";
  for (const ancestor of ancestors(figure)) {
    const value = brightness(getComputedStyle(ancestor).backgroundColor);
    if (value !== undefined) return value < 0.4;
  }
  const scheme = getComputedStyle(document.documentElement).colorScheme;
  return scheme.includes("dark") && (!scheme.includes("light") || systemDark.matches);
}

/** Calls `listener` whenever the background behind one of `figures` may have changed. */
export function onThemeChange(figures: Set<Element>, listener: () => void): void {
  const notify = oncePerFrame(listener);
  systemDark.addEventListener("change", notify);
  // A page's own switch sets an attribute on an ancestor or swaps a style sheet, and the color may fade.
  new MutationObserver((records) => {
    const around = new Set<Node>([...figures].flatMap(ancestors));
    if (records.some(({ target }) => around.has(target) || target instanceof HTMLLinkElement)) notify();
  }).observe(document, { attributes: true, subtree: true });
  document.addEventListener("load", ({ target }) => target instanceof HTMLLinkElement && notify(), true);
  document.addEventListener("transitionend", ({ propertyName }) => propertyName === "background-color" && notify(), true);
}
