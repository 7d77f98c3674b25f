// Plays the healthy cluster on the loading screen, and its leader's crash on request. `crates/site-data/src/opening.rs` makes the film.

import { FilmControls } from "./film-controls.ts";

/** What differs from the frame before. */
interface Frame {
  picture?: string;
  arrows?: string;
  packets?: string;
  what?: string;
  why?: string;
  counters?: string;
}

export interface Film {
  crash: string;
  showResult: string;
  nextStep: string;
  play: string;
  pause: string;
  back: string;
  step: string;
  /** Each with its last frame. The last moment is the result. */
  moments: { title: string; frame: number }[];
  /** The first frame after the press on the main button. Until that press, the frames before it repeat. */
  crashFrame: number;
  frameMs: number;
  frames: Frame[];
}

/** As on the live page, the time in which the tab was hidden or busy is not played. */
const TICK_MAX_MS = 200;
const SVG = "http://www.w3.org/2000/svg";

/** Whether the page will open on its first screen, in motion. */
function opensInMotion(): boolean {
  const query = new URLSearchParams(location.search);
  const isPlain = !location.hash && !["embed", "view", "challenge"].some((name) => query.has(name));
  return isPlain && !matchMedia("(prefers-reduced-motion: reduce)").matches;
}

/** Sets the visible poster in motion, until the module has arrived and needs the processor. Without the film, it stays as it is. */
export async function playFilm(screen: HTMLElement, arrival: AbortSignal): Promise<void> {
  const poster = [...screen.querySelectorAll<HTMLElement>(".poster")].find((it) => it.offsetParent);
  if (!poster || !opensInMotion()) return;
  const response = fetch(`${poster.dataset.film}?${BUILD_ID}`);
  const film = await response.then((it) => it.json() as Promise<Film>).catch(() => undefined);
  if (film && !arrival.aborted) new Projector(film, screen, poster, arrival).start();
}

/** `web/wasm/src/page.rs` reads `data-played-ms`, `data-paused-at` and `data-wants-next` from the screen, and goes on from there. */
class Projector {
  /** The index of the frame that is shown. */
  private shown = -1;
  /** The request for the next tick, while the film plays. */
  private request?: number;
  private readonly arrows = document.createElementNS(SVG, "g");
  private readonly packets = document.createElementNS(SVG, "g");
  private readonly controls: FilmControls;

  constructor(
    private readonly film: Film,
    private readonly screen: HTMLElement,
    private readonly poster: HTMLElement,
    private readonly arrival: AbortSignal,
  ) {
    this.controls = new FilmControls(film, {
      togglePlay: () => (this.request === undefined ? this.play() : this.pauseAt(this.moment)),
      // While the film is on its way to a moment, a step forward arrives there.
      step: (by) => this.pauseAt(this.moment + (by > 0 && this.request !== undefined ? 0 : by)),
      go: (moment) => this.pauseAt(moment),
    });
  }

  start(): void {
    this.poster.className = "cluster poster playing";
    this.part(".controls").append(this.controls.root);
    const button = this.part("#early-next");
    button.hidden = false;
    button.addEventListener("click", () => {
      if (!this.hasCrashed) return this.play(this.film.crashFrame);
      if (!this.hasEnded) return this.pauseAt(Infinity);
      this.screen.toggleAttribute("data-wants-next", true);
      button.setAttribute("aria-busy", "true");
    });
    this.play();
  }

  private get hasCrashed(): boolean {
    return this.shown >= this.film.crashFrame;
  }

  private get hasEnded(): boolean {
    return this.shown === this.film.frames.length - 1;
  }

  /** The moment whose sentence is shown; -1 while the cluster is healthy. */
  private get moment(): number {
    return this.hasCrashed ? this.film.moments.findIndex(({ frame }) => this.shown <= frame) : -1;
  }

  private part(selector: string): HTMLElement {
    return this.screen.querySelector(selector) as HTMLElement;
  }

  private play(frame = this.hasEnded ? this.film.crashFrame : Math.max(this.shown, 0)): void {
    this.stop();
    delete this.screen.dataset.pausedAt;
    this.show(frame);
    this.tick(frame * this.film.frameMs, performance.now());
  }

  private stop(): void {
    if (this.request !== undefined) cancelAnimationFrame(this.request);
    this.request = undefined;
  }

  private pauseAt(wanted: number): void {
    const moment = Math.min(Math.max(wanted, 0), this.film.moments.length - 1);
    this.stop();
    this.screen.dataset.pausedAt = this.hasCrashed ? String(moment) : "";
    this.show(this.hasCrashed ? this.film.moments[moment].frame : this.shown);
  }

  private tick(wantedMs: number, at: number): void {
    if (this.arrival.aborted) return;
    const { crashFrame, frameMs, frames } = this.film;
    const playedMs = this.hasCrashed ? wantedMs : wantedMs % (crashFrame * frameMs);
    const frame = Math.floor(playedMs / frameMs);
    if (frame >= frames.length - 1) return this.pauseAt(Infinity);
    this.request = requestAnimationFrame((now) => this.tick(playedMs + Math.min(Math.max(now - at, 0), TICK_MAX_MS), now));
    this.show(frame);
  }

  private show(index: number): void {
    const frames = this.film.frames.slice(index < this.shown ? 0 : this.shown + 1, index + 1);
    const { picture, arrows, packets, what, why, counters } = Object.assign({}, ...frames) as Frame;
    this.shown = index;
    this.screen.dataset.playedMs = String(index * this.film.frameMs);
    if (picture !== undefined) {
      this.poster.innerHTML = picture;
      this.poster.firstElementChild?.append(this.arrows, this.packets);
    }
    if (arrows !== undefined) this.arrows.innerHTML = arrows;
    if (counters !== undefined) this.part(".counters").innerHTML = counters;
    if (packets !== undefined) this.packets.innerHTML = packets;
    if (what !== undefined) this.part(".what").textContent = what;
    if (why !== undefined) this.part(".why").textContent = why;
    this.controls.update(this.moment, this.request !== undefined);
    this.showNext();
  }

  /** A press on the next step counts only while the film stays at its result. */
  private showNext(): void {
    const { crash, showResult, nextStep } = this.film;
    const [button, label] = [this.part("#early-next"), this.hasEnded ? nextStep : this.hasCrashed ? showResult : crash];
    if (button.textContent === label) return;
    button.textContent = label;
    button.classList.toggle("primary", label !== showResult);
    this.screen.classList.toggle("ended", this.hasEnded);
    button.removeAttribute("aria-busy");
    this.screen.removeAttribute("data-wants-next");
  }
}
