// Released addresses. The front page has been the app and the story, and links to both are in use.

const STORY_ANCHORS = ["#late", "#vanish", "#epoch", "#last", "#today", "#settings", "#words"];

/** Where the content of the current address is now, if it has moved. */
export function movedPage(root: URL): URL | undefined {
  const { hash, search, href } = location;
  const page = location.pathname.slice(root.pathname.length).replace(/index\.html$/, "");
  if (hash === "#write" && ["", "en/", "workbench.html"].includes(page)) return new URL(`write.html${search}`, root);
  if (page !== "" && page !== "en/") return undefined;
  if (hash === "#library") return new URL(`library.html${search}`, href);

  const query = new URLSearchParams(search);
  const isApp = query.has("embed") || (hash !== "" && !STORY_ANCHORS.includes(hash));
  if (page === "en/") return isApp ? new URL(`workbench.html${search}${hash}`, root) : undefined;
  const isStory = !isApp && (hash !== "" || query.has("lecture"));
  return isStory ? new URL(`learn.html${search}${hash}`, root) : undefined;
}
