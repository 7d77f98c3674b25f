// The entry point of note-frame.js, which runs in the sandboxed preview of a note.

import { PAGE_CSS } from "../../../publish/export/page-style.ts";
import { element, styleSheet } from "../../../elements/figure/dom.ts";
import type { FigureElement } from "../../../elements/figure/element.ts";
import type { HighwaterFigure } from "../../../elements/figure/figure.d.ts";
import { decoded } from "../../../publish/note/addresses.ts";
import { NOTE_CSS } from "../../../publish/note/style.ts";
import { PART_MARK } from "../../../publish/note/syntax.ts";
import type { Content, Place, Trial } from "./preview.ts";

/** A figure with errors keeps its height, so that the text below it stays in place. */
const FRAME_CSS = ".broken-figure { display: grid; place-items: center; height: 430px; border: 1px dashed var(--red); border-radius: 12px; }";

const FIGURES = "highwater-figure[data-source], .broken-figure";

const main = document.body.appendChild(element("main"));
const images = new Map<string, string>();
/** The markup that each child of `main` was made from. */
const sources = new WeakMap<Node, string | null>();

/** The side and the settings with which each figure has opened. */
const opened = new WeakMap<Element, string>();

/** The one figure that shows something else than that. */
let tried: FigureElement | undefined;

/** Set by a press on the switch of a figure that shows its text. */
let choosesSide = false;

/** The place that the cursor was in last. An author may scroll away from it and go on typing. */
let revealed = "";

function parse(html: string): Node[] {
  // A Content Security Policy blocks `style` attributes, but lets a script set the same styles.
  const innerHTML = html.replace(/<[^<>]+>/g, (tag) => tag.replace(' style="', ' data-style="'));
  const { content } = Object.assign(element("template"), { innerHTML });
  for (const node of content.childNodes) sources.set(node, node instanceof Element ? node.outerHTML : node.textContent);
  return [...content.childNodes];
}

function applyImagesAndStyles(parent: ParentNode): void {
  for (const styled of parent.querySelectorAll<HTMLElement>("[data-style]")) styled.style.cssText = styled.dataset.style ?? "";
  for (const image of parent.querySelectorAll("img")) {
    const url = images.get(image.getAttribute("src") ?? "");
    if (url) image.src = url;
  }
}

/** Replaces only the nodes between the unchanged start and end, so the scroll position and the other figures stay as they are. */
function update(html: string): void {
  const [shown, wanted] = [[...main.childNodes], parse(html)];
  const isUnchanged = (index: number) => sources.get(shown.at(index) as Node) === sources.get(wanted.at(index) as Node);
  const shorter = Math.min(shown.length, wanted.length);
  let [start, end] = [0, 0];
  while (start < shorter && isUnchanged(start)) start += 1;
  while (start + end < shorter && isUnchanged(-1 - end)) end += 1;
  const { content } = element("template");
  for (const node of wanted.slice(start, wanted.length - end)) content.append(node);
  applyImagesAndStyles(content);
  main.insertBefore(content, shown[start] ?? null);
  for (const node of shown.slice(start, shown.length - end)) node.remove();
}

function partAt(index: number): Element | null {
  const walker = document.createTreeWalker(main, NodeFilter.SHOW_COMMENT, ({ nodeValue }) => (nodeValue === PART_MARK ? NodeFilter.FILTER_ACCEPT : NodeFilter.FILTER_SKIP));
  let count = 0;
  while (count <= index && walker.nextNode()) count += 1;
  return walker.currentNode instanceof Comment ? walker.currentNode.nextElementSibling : main.firstElementChild;
}

/** Scrolls only if the cursor has moved to another place, and that is out of view. `scrollIntoView` would also scroll the page around the frame. */
function reveal({ part, figure }: Place): void {
  const shown = figure ? main.querySelectorAll(FIGURES)[figure.index] : partAt(part);
  if (!shown) return;
  const { top, bottom } = shown.getBoundingClientRect();
  const isInView = bottom - top > innerHeight ? top < innerHeight / 2 && bottom > innerHeight / 2 : top >= 0 && bottom <= innerHeight;
  const place = figure ? `figure ${figure.index}` : `part ${part}`;
  if (!isInView && place !== revealed) scrollBy(0, top - Math.max(0, (innerHeight - (bottom - top)) / 3));
  revealed = place;
  const player = shown as Partial<HighwaterFigure>;
  if (figure?.scenes) player.go?.(figure.scenes[player.state?.side ?? 0] ?? 1);
}

function reportTrial(isChosen = false): void {
  if (!tried?.isConnected || !tried.outline) return parent.postMessage(null, "*");
  const { side, sides, controls, settings, before } = tried.outline;
  const attributes = { side: sides.length > 0 ? String(side + 1) : undefined, settings: settings || undefined, before };
  const label = [sides[side], ...controls.map(({ name, values }) => `${name}=${values.join("/")}`)].filter(Boolean).join(", ") || settings;
  const trial: Trial = { index: [...main.querySelectorAll(FIGURES)].indexOf(tried), source: tried.dataset.source ?? "", attributes, label, scene: tried.state?.scene ?? 1, isChosen };
  parent.postMessage(trial, "*");
}

const endTrial = () => tried?.goToTextScene(tried.state?.scene ?? 1);

main.addEventListener("click", (event) => {
  choosesSide = event.target !== tried && event.composedPath().some((part) => part instanceof Element && part.matches(".sides > button"));
}, true);

main.addEventListener("highwater-scene", ({ target }) => {
  const figure = target as FigureElement;
  if (!figure.outline || !figure.matches(FIGURES)) return;
  const { side, controls, before } = figure.outline;
  const shown = JSON.stringify([side, controls.map(({ values }) => values), before]);
  const isChosen = choosesSide;
  choosesSide = false;
  if (!opened.has(figure)) opened.set(figure, shown);
  const isTried = opened.get(figure) !== shown;
  if (!isTried && figure !== tried) return;
  if (figure !== tried) endTrial();
  tried = isTried ? figure : undefined;
  reportTrial(isChosen);
});

// The page's line about a trial takes room from the frame, where the controls that were just moved may be.
let height = innerHeight;
addEventListener("resize", () => {
  const hidden = (tried?.getBoundingClientRect().bottom ?? 0) - innerHeight;
  scrollBy(0, Math.max(0, Math.min(hidden, height - innerHeight)));
  height = innerHeight;
});

document.adoptedStyleSheets = [styleSheet(PAGE_CSS + NOTE_CSS + FRAME_CSS)];

addEventListener("message", ({ source, data }: MessageEvent<Content | Place | "endTrial">) => {
  if (source !== parent) return;
  if (data === "endTrial") return endTrial();
  if ("part" in data) return reveal(data);
  for (const [id, url] of data.images) images.set(id, url);
  // A figure reads the language when it is created.
  if (document.documentElement.lang !== data.lang) main.replaceChildren();
  document.documentElement.lang = data.lang;
  const figures = () => [...main.querySelectorAll(FIGURES)];
  const focused = figures().findIndex((figure) => document.hasFocus() && figure === document.activeElement);
  update(data.html);
  // A press on a switch changes the text, which replaces the figure.
  const replaced = figures()[focused] as Element | undefined;
  if (replaced !== document.activeElement) {
    replaced?.addEventListener("highwater-scene", () => replaced.shadowRoot?.querySelector<HTMLElement>(".sides > [aria-pressed=true]")?.focus({ preventScroll: true }), { once: true });
  }
  reportTrial();
});

// Neither a link nor a dropped file may replace the preview.
main.addEventListener("click", (event) => {
  const link = (event.target as Element).closest("a");
  if (!link) return;
  event.preventDefault();
  const href = link.getAttribute("href") ?? "";
  if (href.startsWith("#")) document.getElementById(decoded(href.slice(1)))?.scrollIntoView();
  else if (/^(https?|mailto):/i.test(href)) open(href, "_blank", "noopener");
});
addEventListener("dragover", (event) => {
  event.preventDefault();
  if (event.dataTransfer) event.dataTransfer.dropEffect = "none";
});
