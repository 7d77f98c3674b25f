// Stores the chapter that is being read, and links to it on the next visit.

import { store, stored } from "../shared/storage.ts";
import { linkTo } from "./contents.ts";

const STORAGE_KEY = "highwater.chapter";

/** A chapter is being read while it crosses a line at 30% of the window's height. */
const READING_LINE = "-30% 0px -70%";

export function offerToResume(): void {
  const offer = document.querySelector<HTMLAnchorElement>(".resume");
  if (!offer) return;
  // Opening the course at its first chapter or looking up a term must not replace the stored chapter.
  const chapters = [...document.querySelectorAll("main > section[id]:not(#words, #part-1 + section)")];
  const storedId = stored(STORAGE_KEY);
  const stoppedAt = linkTo(storedId ?? "");
  if (stoppedAt) {
    offer.href = stoppedAt.getAttribute("href") ?? "";
    offer.append(stoppedAt.textContent);
    offer.hidden = false;
  }
  const observer = new IntersectionObserver((entries) => {
    for (const { target } of entries.filter((entry) => entry.isIntersecting)) {
      store(STORAGE_KEY, target.id);
      if (target.id === storedId) offer.hidden = true;
    }
  }, { rootMargin: READING_LINE });
  for (const chapter of chapters) observer.observe(chapter);
}
