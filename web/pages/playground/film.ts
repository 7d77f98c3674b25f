// Plays the first failure on the loading screen. `crates/site-data/src/opening.rs` makes the film.

import { FilmControls } from "./film-controls.ts";

/** What differs from the frame before. */
interface Frame {
  picture?: string;
  packets?: string;
  what?: string;
  why?: string;
}

export interface Film {
  title: string;
  tagline: string;
  showResult: string;
  nextStep: string;
  play: string;
  pause: string;
  back: string;
  step: string;
  /** Each with its last frame. The last moment is the result. */
  moments: { title: string; frame: number }[];
  frameMs: number;
  frames: Frame[];
}

/** As on the live page, the time in which the tab was hidden or busy is not played. */
const TICK_MAX_MS = 200;

/** Whether the page will open on the first failure, and play it. */
function opensOnFailure(): boolean {
  const query = new URLSearchParams(location.search);
  const isPlain = !location.hash && !["embed", "view", "challenge"].some((name) => query.has(name));
  return isPlain && !matchMedia("(prefers-reduced-motion: reduce)").matches;
}

/** Sets the visible poster in motion, until the module has arrived and needs the processor. Without the film, it stays as it is. */
export async function playFilm(screen: HTMLElement, arrival: AbortSignal): Promise<void> {
  const poster = [...screen.querySelectorAll<HTMLElement>(".poster")].find((it) => it.offsetParent);
  if (!poster || !opensOnFailure()) return;
  const response = fetch(`${poster.dataset.film}?${BUILD_ID}`);
  const film = await response.then((it) => it.json() as Promise<Film>).catch(() => undefined);
  const wasStepped = screen.querySelector("[aria-busy]");
  if (film && !wasStepped && !arrival.aborted) new Projector(film, screen, poster, arrival).start();
}

/** `web/wasm/src/page.rs` reads `data-played-ms`, `data-paused-at` and `data-wants-next` from the screen, and goes on from there. */
class Projector {
  /** The index of the frame that is shown. */
  private shown = -1;
  /** The request for the next tick, while the film plays. */
  private request?: number;
  private readonly packets = document.createElementNS("http://www.w3.org/2000/svg", "g");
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
    this.packets.classList.add("diagram");
    this.poster.className = "cluster poster playing";
    this.part(".chips").textContent = this.film.title;
    this.part(".film-tagline").textContent = this.film.tagline;
    this.part("#early-step").hidden = true;
    this.part(".figure").append(this.controls.root);
    const button = this.part("#early-next");
    button.hidden = false;
    button.addEventListener("click", () => {
      if (!this.hasEnded) return this.pauseAt(Infinity);
      this.screen.toggleAttribute("data-wants-next", true);
      button.setAttribute("aria-busy", "true");
    });
    this.play();
  }

  private get hasEnded(): boolean {
    return this.shown === this.film.frames.length - 1;
  }

  /** The moment whose sentence is shown. */
  private get moment(): number {
    return this.film.moments.findIndex(({ frame }) => this.shown <= frame);
  }

  private part(selector: string): HTMLElement {
    return this.screen.querySelector(selector) as HTMLElement;
  }

  private play(): void {
    delete this.screen.dataset.pausedAt;
    this.tick(this.hasEnded ? 0 : (this.shown + 1) * this.film.frameMs, performance.now());
  }

  private pauseAt(wanted: number): void {
    const moment = Math.min(Math.max(wanted, 0), this.film.moments.length - 1);
    if (this.request !== undefined) cancelAnimationFrame(this.request);
    this.request = undefined;
    this.screen.dataset.pausedAt = String(moment);
    this.show(this.film.moments[moment].frame);
  }

  private tick(playedMs: number, at: number): void {
    if (this.arrival.aborted) return;
    const frame = Math.floor(playedMs / this.film.frameMs);
    if (frame >= this.film.frames.length - 1) return this.pauseAt(Infinity);
    this.request = requestAnimationFrame((now) => this.tick(playedMs + Math.min(Math.max(now - at, 0), TICK_MAX_MS), now));
    this.show(frame);
  }

  private show(index: number): void {
    const frames = this.film.frames.slice(index < this.shown ? 0 : this.shown + 1, index + 1);
    const { picture, packets, what, why } = Object.assign({}, ...frames) as Frame;
    this.shown = index;
    this.screen.dataset.playedMs = String(index * this.film.frameMs);
    if (picture !== undefined) {
      this.poster.innerHTML = picture;
      this.poster.firstElementChild?.append(this.packets);
    }
    if (packets !== undefined) this.packets.innerHTML = packets;
    if (what !== undefined) this.part(".what").textContent = what;
    if (why !== undefined) this.part(".why").textContent = why;
    this.controls.update(this.moment, this.request !== undefined);
    this.showNext();
  }

  /** A press on the next step counts only while the film stays at its result. */
  private showNext(): void {
    const [button, label] = [this.part("#early-next"), this.hasEnded ? this.film.nextStep : this.film.showResult];
    if (button.textContent === label) return;
    button.textContent = label;
    button.classList.toggle("primary", this.hasEnded);
    button.removeAttribute("aria-busy");
    this.screen.removeAttribute("data-wants-next");
  }
}
