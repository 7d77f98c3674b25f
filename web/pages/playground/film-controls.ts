// The film's playback controls. Each names the button of `web/wasm/src/components/transport.rs` that takes its place and its focus.

import { button, element } from "../../elements/figure/dom.ts";
import type { Film } from "./film.ts";

const ICONS = {
  back: "M12 4l1.5 1.5L9 10l4.5 4.5L12 16l-6-6z",
  play: "M6 3.5v13l11-6.5z",
  pause: "M5 4h3.6v12H5zM11.4 4H15v12h-3.6z",
  step: "M8 4L6.5 5.5 11 10l-4.5 4.5L8 16l6-6z",
};

interface Actions {
  togglePlay: () => void;
  step: (by: 1 | -1) => void;
  go: (moment: number) => void;
}

export class FilmControls {
  readonly root: HTMLElement;
  private readonly play: HTMLElement;
  private readonly moments: HTMLElement[];

  constructor(private readonly film: Film, { togglePlay, step, go }: Actions) {
    this.play = button("", togglePlay, { class: "play", "data-replaced-by": "play" });
    const [back, forward] = [button("", () => step(-1), { "data-replaced-by": "step-back" }), button("", () => step(1), { "data-replaced-by": "step" })];
    this.setIcon(back, "back");
    this.setIcon(forward, "step");
    this.moments = film.moments.map(({ title }, index) => {
      const choice = button(String(index + 1), () => go(index), { "aria-label": `${index + 1} ${title}`, "data-replaced-by": `moment-${index + 1}` });
      choice.append(element("span", {}, ` ${title}`));
      return choice;
    });
    this.root = element("div", { class: "transport" }, element("div", { class: "play-controls" }, this.play, back, forward), element("div", { class: "moments" }, ...this.moments));
  }

  update(moment: number, isPlaying: boolean): void {
    this.root.classList.toggle("only-pause", moment < 0);
    this.setIcon(this.play, isPlaying ? "pause" : "play");
    this.moments.forEach((choice, index) => (choice.ariaCurrent = index === moment ? "step" : null));
  }

  private setIcon(target: HTMLElement, name: keyof typeof ICONS): void {
    if (target.title === this.film[name]) return;
    target.title = target.ariaLabel = this.film[name];
    target.innerHTML = `<svg viewBox="0 0 20 20" aria-hidden="true"><path d="${ICONS[name]}"/></svg>`;
  }
}
