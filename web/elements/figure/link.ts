// The links by which a text drives its figure, such as `#scene-3` and `#broker-A`. Without the script they are links within the page.

export interface FigureLink {
  kind: "scene" | "side" | "set" | "broker" | "record";
  value: string;
  /** Whether it is about the figure before it, although another one follows in its section. */
  isAbove: boolean;
}

/** `anchor` is decoded, and has no `#`. */
export function figureLink(anchor: string): FigureLink | undefined {
  const match = /^(scene(?=-(?:\d|next))|side(?=-\d)|set(?=-\w+=)|broker|record)-(.+?)(-above)?$/.exec(anchor);
  return match ? { kind: match[1] as FigureLink["kind"], value: match[2], isAbove: Boolean(match[3]) } : undefined;
}

/** The index of the next figure of a link's section, or else of the one before the link. It is -1 if there is no figure. */
export function figureOf<Place>(link: Place, isAbove: boolean, figures: Place[], headings: Place[], precedes: (first: Place, second: Place) => boolean): number {
  const next = figures.findIndex((figure) => precedes(link, figure));
  const previous = figures.filter((figure) => precedes(figure, link)).length - 1;
  if (next < 0 || previous < 0) return Math.max(next, previous);
  const hasHeading = (first: Place, second: Place) => headings.some((heading) => precedes(first, heading) && precedes(heading, second));
  return isAbove || (hasHeading(link, figures[next]) && !hasHeading(figures[previous], link)) ? previous : next;
}

/** The class of the groups in a picture whose own text is the label of a broker or a record. */
export const LABELLED = { broker: "d-row", record: "c" };

/** A long name has an ellipsis in the picture, and then its whole number. */
export function isLabelOf(label: string, name: string): boolean {
  const [start, end] = label.replace(/^(Broker|브로커) |^#/, "").split("…") as [string, string?];
  return end === undefined ? name === start : name.startsWith(start) && ["", /\d*$/.exec(name)?.[0]].includes(end);
}
