// Stores the chapter that is being read, and links to it on the next visit.

const STORAGE_KEY = "highwater.chapter";

/** A chapter is being read while it crosses a line at 30% of the window's height. */
const READING_LINE = "-30% 0px -70%";

function storedChapter(): string | null {
  try {
    return localStorage.getItem(STORAGE_KEY);
  } catch {
    return null;
  }
}

function storeChapter(id: string): void {
  try {
    localStorage.setItem(STORAGE_KEY, id);
  } catch {
    // Without storage, the next visit has no offer.
  }
}

export function offerToResume(): void {
  const offer = document.querySelector<HTMLAnchorElement>(".resume");
  if (!offer) return;
  // Opening the page at its first chapter or looking up a term must not replace the stored chapter.
  const chapters = [...document.querySelectorAll("main > section[id]:not(#words)")].slice(1);
  const storedId = storedChapter();
  const stoppedAt = chapters.find(({ id }) => id === storedId);
  if (stoppedAt) {
    offer.href = `#${stoppedAt.id}`;
    offer.append(stoppedAt.querySelector("h2")?.textContent ?? "");
    offer.hidden = false;
  }
  const observer = new IntersectionObserver((entries) => {
    for (const { target } of entries.filter((entry) => entry.isIntersecting)) {
      storeChapter(target.id);
      if (target === stoppedAt) offer.hidden = true;
    }
  }, { rootMargin: READING_LINE });
  for (const chapter of chapters) observer.observe(chapter);
}
