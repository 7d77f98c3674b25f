// <highwater-figure>: attributes, loading and the public methods.

import { type OpenError, type Outline, Player } from "wasm:player";

import pictureCss from "../../../crates/figure/src/picture.css";
import diagramCss from "../../../crates/diagram/src/diagram.css";
import { isPlayerLoaded, loadPlayer } from "./assets.ts";
import controlsCss from "./controls.css";
import { ancestors, button, element, oncePerFrame, styleSheet, whenPageLoaded } from "./dom.ts";
import figureCss from "./figure.css";
import type { FigureState, HighwaterFigure } from "./figure.d.ts";
import { FullScreen } from "./full-screen.ts";
import hostCss from "./host.css";
import { containInput, isField } from "./input.ts";
import type { FigureLink } from "./link.ts";
import { type FigureAttributes, openPlayer } from "./open.ts";
import { Playback } from "./playback.ts";
import { fitSlide, slideOf } from "./slides.ts";
import { decodeSource, readSource, readStored, type Source } from "./source.ts";
import { StoredPlayer } from "./stored/player.ts";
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

/** What a figure can open at once: its stored scenes, or else its text with the loaded module. */
interface Prepared {
  source: Source;
  stored?: StoredPlayer;
}

class ModuleError extends Error {}

export class FigureElement extends HTMLElement implements HighwaterFigure {
  static observedAttributes = ["scenario", "src", "data-source", "data-compressed", "settings", "before", "controls", "data-controls", "lang", "theme"];

  /** Takes presses until the figure has opened. */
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
  private pointed?: FigureLink;
  private playback?: Playback;
  /** Set once a figure that has not come into view could open without waiting. */
  private prefetched?: Prepared;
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

  /** For the Write page. */
  get outline(): Outline | undefined {
    return this.playback?.outline;
  }

  /** Whether the scenes are those that the page's text counts. */
  get showsTextRun(): boolean {
    return this.playback?.textSide === this.outline?.side;
  }

  /** The distances from the top of the figure to the ends of its picture and its caption. */
  get partEnds(): number[] {
    const parts = this.shadowRoot?.querySelectorAll<HTMLElement>(".picture, .say") ?? [];
    return [...parts].map((part) => part.offsetTop + part.offsetHeight);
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

  /** Shows a scene that the page's text names, also if the reader has selected the other side or moved a control. */
  goToTextScene(scene: number): void {
    this.whenLoaded(() => {
      const { playback } = this;
      if (!playback || this.showsTextRun) return;
      if (playback.textSide === undefined) this.tryToOpen({ source: playback.source });
      else playback.choose(playback.textSide);
    });
    this.go(scene);
  }

  /** Selects a side of the switch, counted from 0. */
  choose(side: number): void {
    this.whenLoaded(() => this.playback?.choose(side));
  }

  /** Moves a control to a value that it offers. */
  setControl(name: string, value: string): void {
    const isOffered = () => this.outline?.controls.some((control) => control.name === name && control.positions.includes(value));
    this.whenLoaded(() => isOffered() && this.playback?.reconfigure(name, value));
  }

  /** Lights up a broker or a record, or nothing. */
  point(link?: FigureLink): void {
    this.pointed = link;
    this.playback?.picture.point(link);
  }

  play(text: string): Promise<void> {
    this.ownText = String(text);
    return this.load();
  }

  share(): void {
    this.whenLoaded(() => this.playback?.share());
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
    if (BLOG_LANG) return BLOG_LANG;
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
    // load() retries and reports an error when the figure comes into view.
    this.prefetched = await this.prepare().catch(() => undefined);
  }

  private async load(): Promise<void> {
    this.visibility.disconnect();
    this.applyLanguage();
    const load = ++this.loads;
    const [result] = await Promise.allSettled([this.prepare()]);
    if (load !== this.loads) return;
    if (result.status === "fulfilled") this.tryToOpen(result.value);
    else if (result.reason instanceof ModuleError) this.showUnavailable(result.reason.cause, load);
    else this.showError(toOpenError(result.reason), "");
    const commands = this.pending ?? [];
    this.pending = undefined;
    for (const command of commands) command();
  }

  private async prepare(): Promise<Prepared> {
    const lang = this.language;
    const text = (this.ownText ?? (decodeSource(this.dataset.source ?? "") || this.textContent)).trim();
    this.content.textContent = text;
    // The module plays whatever was not stored, and reports the errors.
    const found = isPlayerLoaded(lang) ? undefined : await readStored(this, text, lang).catch(() => undefined);
    const stored = found && StoredPlayer.open(found.scenes, this.figureAttributes(found.source));
    if (stored) return { source: found.source, stored };
    const [source, module] = await Promise.allSettled([found?.source ?? readSource(this, text, lang), loadPlayer(lang)]);
    if (module.status === "rejected") throw new ModuleError("the module is not available", { cause: module.reason });
    if (source.status === "rejected") throw source.reason;
    return { source: source.value };
  }

  private figureAttributes(source: Source): FigureAttributes {
    const [settings, before, side, scene, moment] = ["settings", "before", "side", "scene", "moment"].map((name) => this.getAttribute(name) ?? undefined);
    // Vue treats `controls` as a boolean attribute and drops its value.
    const controls = this.getAttribute("controls") ?? this.getAttribute("data-controls") ?? source.controls;
    // As in a whole text, settings take the place of a `show`.
    const shown = source.shownSide && !settings ? (source.shownSide === "first-side" ? "1" : "2") : undefined;
    return { settings, before, side: side ?? shown, scene, moment, controls };
  }

  private tryToOpen(prepared: Prepared): void {
    try {
      this.open(prepared);
    } catch (error) {
      this.showError(toOpenError(error), prepared.source.text);
    }
  }

  private open({ source, stored }: Prepared): void {
    const attributes = this.figureAttributes(source);
    const playback = new Playback(this, source, this.fullScreen, () => openPlayer(Player, source.text, attributes, source.lang), stored);
    const hadFocus = this.shadowRoot?.activeElement;
    this.playback?.dispose();
    this.playback = playback;
    this.resize();
    this.frame.replaceChildren(...playback.view.children);
    playback.picture.point(this.pointed);
    playback.open(attributes.moment ?? attributes.scene);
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
    // The page's styles are computed by now. Reading them on connection would compute them again for each figure.
    this.applyTheme();
    if (onSlide) this.scheduleFit();
    this.classList.toggle("narrow", !onSlide && 0 < clientWidth && clientWidth < NARROW_BELOW_PX);
    this.playback?.view.fitCaption();
    this.playback?.picture.resize();
  }
}
