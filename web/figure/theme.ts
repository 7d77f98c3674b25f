// A figure follows its `theme` attribute, or else the background of the page around it.

const systemDark = matchMedia("(prefers-color-scheme: dark)");

/** From 0 to 1; undefined for a mostly transparent color. */
function brightness(color: string): number | undefined {
  const [red, green, blue, alpha = 1] = (color.match(/[\d.]+/g) ?? []).map(Number);
  return alpha > 0.5 ? (red * 0.299 + green * 0.587 + blue * 0.114) / 255 : undefined;
}

export function isDark(figure: Element): boolean {
  const theme = figure.getAttribute("theme");
  if (theme === "light" || theme === "dark") return theme === "dark";
  for (let ancestor: Element | null = figure; ancestor; ancestor = ancestor.parentElement) {
    const value = brightness(getComputedStyle(ancestor).backgroundColor);
    if (value !== undefined) return value < 0.4;
  }
  const scheme = getComputedStyle(document.documentElement).colorScheme;
  return scheme.includes("dark") && (!scheme.includes("light") || systemDark.matches);
}

export function onThemeChange(listener: () => void): void {
  systemDark.addEventListener("change", listener);
  // A page's own theme switch changes an attribute of the root.
  new MutationObserver(() => setTimeout(listener, 50)).observe(document.documentElement, {
    attributeFilter: ["class", "style", "data-theme", "data-mode", "data-color-mode"],
  });
}
