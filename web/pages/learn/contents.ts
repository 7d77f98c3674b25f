// The open table of contents covers the text, so it closes like a menu.

export function enableContents(): void {
  const contents = document.querySelector<HTMLDetailsElement>(".course-bar details");
  if (!contents) return;
  const isOutside = (target: EventTarget | null) => target instanceof Node && !contents.contains(target);
  addEventListener("click", ({ target }) => {
    if (target instanceof HTMLAnchorElement || isOutside(target)) contents.open = false;
  });
  addEventListener("focusin", ({ target }) => {
    if (isOutside(target)) contents.open = false;
  });
  addEventListener("keydown", ({ key }) => {
    if (key !== "Escape" || !contents.open) return;
    contents.open = false;
    contents.querySelector("summary")?.focus({ preventScroll: true });
  });
}
