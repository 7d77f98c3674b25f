// Lets the links and list items of a page drive its figures, and keeps a figure in view beside its list.

import { decoded } from "../../publish/note/addresses.ts";
import { ancestors, oncePerFrame, styleSheet } from "./dom.ts";
import { connectedFigures, type FigureElement } from "./element.ts";
import { type FigureLink, figureLink, figureOf } from "./link.ts";
import css from "./prose.css";

/** So much of a list stays visible beside the figure when that arrives or leaves. */
const LIST_ROOM_PX = 80;
/** A higher figure stays in view only down to its caption, or else its picture. */
const HEIGHT_SHARE_MAX = 0.65;

interface Connection extends FigureLink {
  figure: FigureElement;
  /** The list item of a link to a scene, or else the link. */
  item: HTMLElement;
}

const sheet = styleSheet(css);
const connections = new Map<HTMLElement, Connection>();

const isStep = ({ kind, value }: Connection) => kind === "scene" && value !== "next";

const precedes = (first: Node, second: Node) => Boolean(first.compareDocumentPosition(second) & Node.DOCUMENT_POSITION_FOLLOWING);

/** The figure, or the element of the page in whose shadow root it is. */
const hostOf = (figure: FigureElement) => (ancestors(figure).find((ancestor) => ancestor.getRootNode() === document) ?? figure) as HTMLElement;

/** Finds the links of the page again. An anchor that the page has keeps its meaning. */
export function connectProse(): void {
  for (const { item, figure } of connections.values()) {
    item.removeAttribute("data-highwater-item");
    item.removeAttribute("aria-current");
    hostOf(figure).removeAttribute("data-highwater-pinned");
  }
  connections.clear();
  const links = [...document.querySelectorAll<HTMLElement>("a[href^='#']")].flatMap((element) => {
    const anchor = decoded(element.getAttribute("href")?.slice(1) ?? "");
    const link = figureLink(anchor);
    return link && !document.getElementById(anchor) ? { element, link } : [];
  });
  if (links.length === 0) return;
  if (!document.adoptedStyleSheets.includes(sheet)) document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  const figures = [...connectedFigures].sort((first, second) => (precedes(hostOf(first), hostOf(second)) ? -1 : 1));
  const headings = [...document.querySelectorAll("h1, h2, h3, h4, h5, h6")];
  for (const { element, link } of links) {
    const figure = figures[figureOf<Element>(element, link.isAbove, figures.map(hostOf), headings, precedes)] as FigureElement | undefined;
    if (!figure) continue;
    const connection = { ...link, figure, item: (link.kind === "scene" ? element.closest("li") : null) ?? element };
    // A step with a circled number needs no bullet.
    if (isStep(connection)) connection.item.dataset.highwaterItem = /^\s*[①-⑳]/.test(connection.item.textContent) ? "numbered" : "";
    connections.set(element, connection);
  }
  markItems();
  pinFigures();
}

function markItems(): void {
  for (const { kind, value, figure, item } of connections.values()) {
    if (kind === "scene") item.ariaCurrent = Number(value) === figure.state?.scene && figure.showsTextRun ? "step" : null;
  }
}

function pinFigures(): void {
  const attached = [...connections.values()].filter(isStep);
  for (const figure of new Set(attached.map((connection) => connection.figure))) {
    pin(figure, attached.filter((connection) => connection.figure === figure).map(({ item }) => item));
  }
}

/** A sticky element stays for the whole of its parent, so the offset takes the figure away with the end of its list. */
function pin(figure: FigureElement, items: HTMLElement[]): void {
  const host = hostOf(figure);
  const [box, first, last] = [host, items[0], items[items.length - 1]].map((part) => part.getBoundingClientRect());
  const room = HEIGHT_SHARE_MAX * innerHeight;
  const visible = [...figure.partEnds, box.height].filter((end) => end <= room).at(-1) ?? room;
  const isAbove = precedes(host, items[items.length - 1]);
  const header = parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;
  const offset = isAbove ? Math.min(header, last.bottom - LIST_ROOM_PX - visible) : Math.min(visible, innerHeight - first.top - LIST_ROOM_PX) - box.height;
  host.dataset.highwaterPinned = isAbove ? "top" : "bottom";
  host.style.setProperty("--highwater-offset", `${offset}px`);
  host.style.setProperty("--highwater-hidden", `${isAbove && last.bottom > 0 && first.top < box.bottom ? box.height - visible : 0}px`);
  for (const { style } of items) style.scrollMarginBlock = isAbove ? `${visible + 8}px 0` : `0 ${visible + LIST_ROOM_PX}px`;
}

function connectionAt(target: EventTarget | null): Connection | undefined {
  const element = target instanceof Element ? target.closest<HTMLElement>("a, button, input, summary, [data-highwater-item]") : null;
  return element ? connections.get(element) ?? [...connections.values()].find(({ item }) => item === element) : undefined;
}

function press(event: MouseEvent): void {
  const connection = connectionAt(event.target);
  if (!connection) return;
  // A site's router would look for the anchor.
  event.preventDefault();
  event.stopPropagation();
  const { kind, value, figure, item } = connection;
  if (kind === "scene" && value === "next") void figure.next();
  else if (kind === "scene") figure.goToTextScene(Number(value));
  else if (kind === "side") figure.choose(Number(value) - 1);
  else if (kind === "set") figure.setControl(...value.split("=") as [string, string]);
  // Safari does not focus a link that is clicked.
  else item.focus();
  // An item's scroll margin leaves room for the figure.
  if (isStep(connection)) item.scrollIntoView({ block: "nearest" });
  pinFigures();
  const { top, bottom } = figure.getBoundingClientRect();
  if (!isStep(connection) || bottom < LIST_ROOM_PX || top > innerHeight - LIST_ROOM_PX) figure.scrollIntoView({ block: "nearest" });
}

/** The phrase below the pointer lights up its broker or record, and otherwise the one with the focus does. */
function point({ type, target }: Event): void {
  if (connections.size === 0) return;
  const pointed = [type === "focusout" ? null : target, type === "focusout" ? null : document.activeElement].map(connectionAt).find((found) => found?.kind === "broker" || found?.kind === "record");
  for (const figure of connectedFigures) figure.point(figure === pointed?.figure ? pointed : undefined);
  const focused = type === "focusin" && target instanceof Element && target.matches(":focus-visible") ? connectionAt(target) : undefined;
  if (focused && isStep(focused)) focused.item.scrollIntoView({ block: "nearest" });
}

export function listenToProse(): void {
  addEventListener("click", press, true);
  for (const type of ["pointerover", "focusin", "focusout"]) addEventListener(type, point);
  addEventListener("highwater-scene", markItems);
  for (const type of ["scroll", "resize", "highwater-scene"]) addEventListener(type, oncePerFrame(pinFigures), true);
}
