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
