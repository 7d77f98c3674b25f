// The table of contents, which has the chapters of all three parts.

/** The link to a chapter or a part, which can be on another page. */
export function linkTo(id: string): HTMLAnchorElement | undefined {
  return [...document.querySelectorAll<HTMLAnchorElement>(".chapters a")].find(({ hash }) => hash === `#${id}`);
}

/** The first page's address is in use with the anchors of every part. Returns whether it leaves the page. */
export function forwardToPart(): boolean {
  const link = linkTo(location.hash.slice(1));
  if (!link || link.pathname === location.pathname) return false;
  const target = new URL(link.href);
  if (new URLSearchParams(location.search).has("lecture")) target.searchParams.set("lecture", "");
  location.replace(target);
  return true;
}

/** The open table covers the text, so it closes like a menu. */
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
