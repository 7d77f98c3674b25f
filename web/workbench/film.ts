// Plays the first failure on the loading screen. `crates/site/src/opening.rs` makes the film.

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

/** `web/src/page.rs` reads `data-played-ms` and `data-wants-next` from the screen, and goes on from there. */
class Projector {
  private shown = 0;
  private readonly packets = document.createElementNS("http://www.w3.org/2000/svg", "g");

  constructor(
    private readonly film: Film,
    private readonly screen: HTMLElement,
    private readonly poster: HTMLElement,
    private readonly arrival: AbortSignal,
  ) {}

  start(): void {
    this.packets.classList.add("diagram");
    this.poster.className = "cluster poster playing";
    this.part(".chips").textContent = this.film.title;
    this.part(".film-tagline").textContent = this.film.tagline;
    this.part("#early-step").hidden = true;
    const button = this.part("#early-next");
    button.hidden = false;
    button.textContent = this.film.showResult;
    button.addEventListener("click", () => {
      if (!this.hasEnded) return this.showUpTo(Infinity);
      this.screen.toggleAttribute("data-wants-next", true);
      button.setAttribute("aria-busy", "true");
    });
    this.tick(0, performance.now());
  }

  private get hasEnded(): boolean {
    return this.shown === this.film.frames.length;
  }

  private part(selector: string): HTMLElement {
    return this.screen.querySelector(selector) as HTMLElement;
  }

  private tick(playedMs: number, at: number): void {
    if (this.hasEnded || this.arrival.aborted) return;
    this.showUpTo(Math.floor(playedMs / this.film.frameMs));
    requestAnimationFrame((now) => this.tick(playedMs + Math.min(Math.max(now - at, 0), TICK_MAX_MS), now));
  }

  private showUpTo(index: number): void {
    const frames = this.film.frames.slice(this.shown, index + 1);
    const { picture, packets, what, why } = Object.assign({}, ...frames) as Frame;
    this.shown += frames.length;
    this.screen.dataset.playedMs = String((this.shown - 1) * this.film.frameMs);
    if (picture !== undefined) {
      this.poster.innerHTML = picture;
      this.poster.firstElementChild?.append(this.packets);
    }
    if (packets !== undefined) this.packets.innerHTML = packets;
    if (what !== undefined) this.part(".what").textContent = what;
    if (why !== undefined) this.part(".why").textContent = why;
    if (this.hasEnded) {
      this.part("#early-next").textContent = this.film.nextStep;
      this.part("#early-next").classList.add("primary");
    }
  }
}
