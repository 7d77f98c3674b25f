// Scales the figures on a reveal.js or Marp slide to the space that its other content leaves.

const SLIDE = ".reveal .slides section, [data-marpit-svg] section, .marpit > section";
/** A figure is enlarged only as far as it keeps this width before scaling. */
const LAYOUT_WIDTH_PX = 680;
const SCALE_MIN = 0.4;
const SCALE_STEP = 0.02;

export const slideOf = (figure: Element): HTMLElement | null => figure.closest(SLIDE);

function availableHeight(slide: HTMLElement): number {
  const style = getComputedStyle(slide);
  // A reveal.js slide grows with its content; the deck has the limit.
  const height = parseFloat(style.getPropertyValue("--slide-height")) || (slide.closest(".slides") ?? slide).clientHeight;
  // Its PDF view places each slide once, possibly before the figure is there.
  const page = slide.closest(".pdf-page");
  const limit = page ? Math.min(height, page.clientHeight - slide.offsetTop) : height;
  return limit - parseFloat(style.paddingTop) - parseFloat(style.paddingBottom);
}

/** Offsets, unlike client rectangles, ignore the transform that fits the deck to the window. */
function contentHeight(slide: HTMLElement): number {
  const edges = [...slide.children].flatMap((child) => {
    const { position, marginTop, marginBottom } = getComputedStyle(child);
    if (!(child instanceof HTMLElement) || child.offsetHeight === 0 || ["absolute", "fixed"].includes(position)) return [];
    return [child.offsetTop - parseFloat(marginTop), child.offsetTop + child.offsetHeight + parseFloat(marginBottom)];
  });
  return Math.max(...edges) - Math.min(...edges);
}

/** Tries smaller scales until the content fits, which works for rows, columns and any theme. */
export function fitSlide(slide: HTMLElement): void {
  const figures = [...slide.querySelectorAll("highwater-figure")].filter(({ clientWidth }) => clientWidth > 0);
  if (figures.length === 0) return;
  const before = contentHeight(slide);
  let scale = Math.min(...figures.map(({ clientWidth }) => clientWidth / LAYOUT_WIDTH_PX));
  do {
    for (const { style } of figures) style.setProperty("--highwater-scale", scale.toFixed(3));
    scale -= SCALE_STEP;
  } while (scale >= SCALE_MIN && contentHeight(slide) > availableHeight(slide));
  // reveal.js centers its slides again on this event.
  if (slide.closest(".reveal.ready") && contentHeight(slide) !== before) dispatchEvent(new Event("resize"));
}
