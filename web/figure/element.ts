// <highwater-figure>: attributes, loading and the public methods.

import { expandText, type OpenError, Player } from "wasm:player";

import pictureCss from "../../crates/figure/src/picture.css";
import diagramCss from "../../crates/scene/src/diagram.css";
import { hasInlineModule, loadPlayer, loadText } from "./assets.ts";
import controlsCss from "./controls.css";
import { ancestors, button, element, oncePerFrame, styleSheet, whenPageLoaded } from "./dom.ts";
import figureCss from "./figure.css";
import type { FigureState, HighwaterFigure } from "./figure.d.ts";
import { FullScreen } from "./full-screen.ts";
import hostCss from "./host.css";
import { containInput, isField } from "./input.ts";
import type { Source } from "./menu.ts";
import { Playback } from "./playback.ts";
import { libraryReference } from "./reference.ts";
import { base } from "./site.ts";
import { fitSlide, slideOf } from "./slides.ts";
import { isDark } from "./theme.ts";
import { unavailableNotice } from "./unavailable.ts";
import { errorView } from "./view.ts";

const NARROW_BELOW_PX = 520;
const sheet = styleSheet(pictureCss + diagramCss + figureCss + controlsCss + hostCss);

export const connectedFigures = new Set<FigureElement>();

function toOpenError(error: unknown): OpenError {
  if (error instanceof Object && "mistakes" in error) return error as OpenError;
  return { title: `Highwater: ${error instanceof Error ? error.message : String(error)}`, mistakes: [] };
}

function decodeSource(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch (cause) {
    throw new Error("data-source is not percent-encoded UTF-8", { cause });
  }
}

/** Loads the library figure that a text names. If the library has none, the text is reported as an incomplete scenario. */
async function resolveReference(source: Source): Promise<Source> {
  const reference = libraryReference(source.text);
  if (!reference) return source;
  return loadText(`scenario-${reference.name}`).then((text) => ({ ...source, text, slug: reference.name, controls: reference.controls }), () => source);
}

export class FigureElement extends HTMLElement implements HighwaterFigure {
  static observedAttributes = ["scenario", "src", "data-source", "data-compressed", "settings", "before", "controls", "data-controls", "lang", "theme"];

  /** Takes presses until the module has loaded. */
  private readonly earlyNext = button("", () => this.next(), { class: "early" });
  private readonly content = element("slot");
  private readonly placeholder = element("div", { class: "source" }, this.content);
  private readonly frame = element("figure", {}, this.placeholder, this.earlyNext);
  private readonly fullScreen = new FullScreen(this.frame, () => this.resize());
  private readonly size = new ResizeObserver(() => this.resize());
  private readonly scheduleFit = oncePerFrame(() => this.fit());
  private readonly visibility = new IntersectionObserver(
    (entries) => entries.at(-1)?.isIntersecting && void this.load(),
    { rootMargin: "300px" },
  );

  private ownText?: string;
  private playback?: Playback;
  /** Set once a figure that has not come into view could open without waiting. */
  private prefetched?: Source;
  /** Counts loads; only the latest one is shown. */
  private loads = 0;
  /** Commands that arrived during the first load. Undefined once it has ended. */
  private pending?: (() => void)[] = [];

  constructor() {
    super();
    const root = this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet];
    root.append(this.frame);
    this.frame.addEventListener("keydown", (event) => this.handleKey(event));
    containInput(root, this.frame);
  }

  connectedCallback(): void {
    connectedFigures.add(this);
    this.applyLanguage();
    this.applyTheme();
    this.size.observe(this);
    const slide = slideOf(this);
    this.classList.toggle("on-slide", slide !== null);
    // Images and fonts that load later take space from the figure.
    for (const content of slide?.children ?? []) this.size.observe(content);
    if (this.loads === 0) this.visibility.observe(this);
    whenPageLoaded(() => void this.prefetch());
  }

  disconnectedCallback(): void {
    connectedFigures.delete(this);
    this.fullScreen.exit();
    this.size.disconnect();
    this.visibility.disconnect();
  }

  attributeChangedCallback(name: string, previous: string | null, value: string | null): void {
    if (previous === value) return;
    if (name === "theme") this.applyTheme();
    else if (this.loads > 0) void this.load();
    else if (this.prefetched) void this.prefetch();
  }

  get state(): FigureState | null {
    return this.playback?.state ?? null;
  }

  get loading(): boolean {
    return this.pending !== undefined;
  }

  /** Whether an animation is running. */
  get playing(): boolean {
    return this.playback?.isAnimating ?? false;
  }

  /** Whether the correction of a wrong answer is shown, so that the scene's caption is still to come. */
  get untold(): boolean {
    return this.playback?.showsCorrection ?? false;
  }

  next(): Promise<void> {
    return new Promise((resolve) => this.whenLoaded(() => resolve(this.playback?.next())));
  }

  back(): void {
    this.whenLoaded(() => this.playback?.back());
  }

  go(scene: number): void {
    this.whenLoaded(() => this.playback?.go(scene));
  }

  /** Selects a side of the switch, counted from 0. */
  choose(side: number): void {
    this.whenLoaded(() => this.playback?.choose(side));
  }

  play(text: string): Promise<void> {
    this.ownText = String(text);
    return this.load();
  }

  share(): void {
    this.whenLoaded(() => void this.playback?.share());
  }

  applyTheme(): void {
    this.frame.classList.toggle("dark", isDark(this));
  }

  /** Printing doesn't wait for promises. */
  openForPrint(): void {
    if (this.loads > 0 || !this.prefetched) return;
    this.visibility.disconnect();
    this.loads += 1;
    this.pending = undefined;
    this.tryToOpen(this.prefetched);
  }

  /** Also called for the print layout, which no observer reports and which shows slides that were hidden. */
  fit(): void {
    const slide = slideOf(this);
    if (slide) fitSlide(slide);
    this.playback?.picture.resize();
  }

  handleKey(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (isField(event.target) && event.key !== "Escape") return;
    if (event.key === "ArrowRight" || (event.key === " " && event.target === this.frame)) void this.next();
    else if (event.key === "ArrowLeft") this.back();
    else if (event.key === "Escape" && this.fullScreen.isOn) this.fullScreen.exit();
    else if (event.key === "Escape") this.playback?.view.closePanel();
    else return;
    event.preventDefault();
  }

  private get language(): Source["lang"] {
    const declared = ancestors(this).find((ancestor) => ancestor.hasAttribute("lang"))?.getAttribute("lang");
    return /^ko(?![a-z])/i.test(declared ?? navigator.language) ? "ko" : "en";
  }

  private applyLanguage(): void {
    this.frame.lang = this.language;
    this.earlyNext.textContent = `${FIGURE_LABELS[this.language].FigureNext} ❯`;
  }

  private whenLoaded(command: () => void): void {
    if (!this.pending) return command();
    this.pending.push(command);
    this.earlyNext.setAttribute("aria-busy", "true");
    if (this.loads === 0) void this.load();
  }

  /** Prepares for printing. A figure with a poster prints that instead. */
  private async prefetch(): Promise<void> {
    if (this.loads > 0 || !this.isConnected || this.querySelector("img")) return;
    try {
      [this.prefetched] = await Promise.all([this.readSource(), loadPlayer(this.language)]);
    } catch {
      // load() retries and reports the error when the figure comes into view.
      this.prefetched = undefined;
    }
  }

  private async load(): Promise<void> {
    this.visibility.disconnect();
    this.applyLanguage();
    const load = ++this.loads;
    const [source, player] = await Promise.allSettled([this.readSource(), loadPlayer(this.language)]);
    if (load !== this.loads) return;
    if (player.status === "rejected") this.showUnavailable(player.reason, load);
    else if (source.status === "rejected") this.showError(toOpenError(source.reason), "");
    else this.tryToOpen(source.value);
    const commands = this.pending ?? [];
    this.pending = undefined;
    for (const command of commands) command();
  }

  /** The scenario in `data-source` or between the tags, else that of a link, else the file in `src`, else one of the library. */
  private async readSource(): Promise<Source> {
    const lang = this.language;
    const text = (this.ownText ?? (decodeSource(this.dataset.source ?? "") || this.textContent)).trim();
    this.content.textContent = text;
    if (text) return resolveReference({ text, lang });
    const { compressed } = this.dataset;
    if (compressed !== undefined) {
      await loadPlayer(lang);
      return { text: expandText(compressed, lang), lang };
    }
    const src = this.getAttribute("src");
    if (src) {
      const response = await fetch(src);
      if (!response.ok) throw new Error(`${src}: ${response.status}`);
      return resolveReference({ text: await response.text(), lang });
    }
    const slug = this.getAttribute("scenario") ?? "two-crashes";
    if (!/^[a-z0-9-]+$/.test(slug)) throw new Error(`scenario="${slug}"`);
    if (this.loads > 0) this.showPoster(`${base}${lang}/${slug}-1.svg`);
    return { text: await loadText(`scenario-${slug}`), slug, lang };
  }

  /** Shows a library scenario's first scene while the module loads, unless the figure will open with another one. */
  private showPoster(src: string): void {
    const isCustomized = ["scene", "moment", "side", "settings", "before"].some((name) => this.hasAttribute(name));
    if (isCustomized || this.childElementCount > 0 || hasInlineModule() || !this.loading) return;
    const poster = element("img", { src, alt: "" });
    poster.style.colorScheme = isDark(this) ? "dark" : "light";
    this.placeholder.replaceChildren(poster);
  }

  private tryToOpen(source: Source): void {
    try {
      this.open(source);
    } catch (error) {
      this.showError(toOpenError(error), source.text);
    }
  }

  private open(source: Source): void {
    // Vue treats `controls` as a boolean attribute and drops its value.
    const controls = this.getAttribute("controls") ?? this.getAttribute("data-controls") ?? source.controls ?? null;
    const [scene, moment] = [this.getAttribute("scene"), this.getAttribute("moment")];
    const player = Player.open(source.text, this.getAttribute("settings") ?? "", controls, source.lang, Boolean(scene) && !moment);
    if (this.hasAttribute("side")) player.choose(Number(this.getAttribute("side")) - 1);
    player.compare(this.getAttribute("before"));
    const playback = new Playback(this, player, source, this.fullScreen);
    const hadFocus = this.shadowRoot?.activeElement;
    this.playback?.dispose();
    this.playback = playback;
    this.resize();
    this.frame.replaceChildren(...playback.view.children);
    playback.go(Number(moment ?? scene));
    if (hadFocus) playback.view.focus();
  }

  /** The poster or the text stays. A retry is for all figures of the page, since they share the module. */
  private showUnavailable(reason: unknown, load: number): void {
    this.fail(toOpenError(reason), this.placeholder);
    const retry = () => connectedFigures.forEach((figure) => figure.frame.querySelector(".unavailable") && void figure.load());
    void unavailableNotice(this.language, retry).then((notice) => load === this.loads && this.frame.append(notice));
  }

  private showError(error: OpenError, text: string): void {
    this.fail(error, errorView(error, text));
  }

  private fail(error: OpenError, view: HTMLElement): void {
    this.playback?.dispose();
    this.playback = undefined;
    this.frame.replaceChildren(view);
    const mistakes = error.mistakes.flatMap(({ place, message }) => [place, message]);
    this.dispatchEvent(new CustomEvent("highwater-mistake", { detail: { title: error.title, mistakes }, bubbles: true, composed: true }));
  }

  private resize(): void {
    const onSlide = this.classList.contains("on-slide") && !this.fullScreen.isOn;
    const { clientWidth } = this.fullScreen.isOn ? this.frame : this;
    if (onSlide) this.scheduleFit();
    this.classList.toggle("narrow", !onSlide && 0 < clientWidth && clientWidth < NARROW_BELOW_PX);
    this.playback?.picture.resize();
  }
}
