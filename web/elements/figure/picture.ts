// Draws and animates a figure's SVG.

import { element } from "./dom.ts";
import { type FigureLink, isLabelOf, LABELLED } from "./link.ts";
import type { ScenePlayer } from "./stored/player.ts";

/** The marks that the keyboard can reach. */
const FOCUSABLE = ".flag-hw, .c:has(.lost), .replicas";

const runOf = (part: Element) => part.closest("[data-run]")?.getAttribute("data-run");

const cssTransform = (svgTransform: string) => svgTransform.replace(/\((-?\d+) (-?\d+)\)/, "($1px, $2px)");

interface Listeners {
  /** Gets the mark of the number or record that was clicked or activated by key. */
  press: (mark: string, isBefore: boolean) => void;
  close: () => void;
  toggleReplicas: () => void;
  drawn: (width: number, height: number) => void;
}

export class Picture {
  readonly root = element("div", { class: "picture" });

  constructor(private player: ScenePlayer, private readonly listeners: Listeners) {
    const press = (event: Event) => {
      const target = event.target as Element;
      const mark = target.closest("[data-mark]")?.getAttribute("data-mark");
      if (!mark && !target.closest(".close, .replicas")) return;
      event.preventDefault();
      event.stopPropagation();
      if (mark) listeners.press(mark, runOf(target) === "before");
      else if (target.closest(".close")) listeners.close();
      else listeners.toggleReplicas();
    };
    this.root.addEventListener("click", press);
    this.root.addEventListener("keydown", (event) => ["Enter", " "].includes(event.key) && press(event));
  }

  private pointed?: FigureLink;
  private drawn?: { scene: number; step: number; compared: boolean; width: number; height: number; grownHeight: number };

  draw(scene: number, step: number, compared = false): void {
    this.root.classList.remove("tall");
    const { clientWidth: width, clientHeight: height } = this.root;
    this.root.innerHTML = this.player.picture(scene, step, width, height, compared);
    this.root.firstElementChild?.setAttribute("role", "group");
    // Two runs or many replicas can need more height than the figure has.
    this.root.classList.toggle("tall", Number(this.root.firstElementChild?.getAttribute("height")) > height);
    this.drawn = { scene, step, compared, width, height, grownHeight: this.root.clientHeight };
    for (const mark of this.root.querySelectorAll(FOCUSABLE)) {
      mark.setAttribute("role", "button");
      mark.setAttribute("tabindex", "0");
      mark.setAttribute("aria-label", mark.textContent);
    }
    this.lightUp();
    this.listeners.drawn(width, height);
  }

  point(link?: FigureLink): void {
    if (link === this.pointed) return;
    this.pointed = link;
    this.lightUp();
  }

  /** A broker or a record is found by its label, which a stored picture has too. */
  private lightUp(): void {
    for (const part of this.root.querySelectorAll(".pointed")) part.classList.remove("pointed");
    if (!this.pointed) return;
    const { kind, value } = this.pointed;
    for (const label of this.root.querySelectorAll(`.${kind === "record" ? LABELLED.record : LABELLED.broker} > text`)) {
      if (isLabelOf(label.textContent, value)) label.parentElement?.classList.add("pointed");
    }
  }

  /** Draws the same step with another player. A mark keeps the focus. */
  usePlayer(player: ScenePlayer): void {
    this.player = player;
    if (!this.drawn) return;
    const marks = () => [...this.root.querySelectorAll<SVGElement>(FOCUSABLE)];
    const focused = marks().findIndex((mark) => mark.matches(":focus"));
    this.draw(this.drawn.scene, this.drawn.step, this.drawn.compared);
    if (focused >= 0) marks().at(focused)?.focus({ preventScroll: true });
  }

  /** Redraws if the available size has changed. */
  resize(): void {
    if (!this.drawn) return;
    const { scene, step, compared, width, grownHeight } = this.drawn;
    if (width !== this.root.clientWidth || grownHeight !== this.root.clientHeight) this.draw(scene, step, compared);
  }

  /** Plays one step in `duration` ms: messages travel, then the state changes. */
  async animate(scene: number, step: number, duration: number, signal: AbortSignal): Promise<void> {
    const movements = this.drawn ? this.player.movements(scene, step, this.drawn.width, this.drawn.height) : [];
    const travel = movements.length > 0 ? duration * 0.8 : 0;
    this.root.firstElementChild?.insertAdjacentHTML("beforeend", movements.map(({ svg }) => svg).join(""));
    const shapes = this.root.querySelectorAll(".fly");
    await Promise.allSettled(movements.map(({ x, y }, index) => {
      const transform = ["translate(0, 0)", `translate(${x}px, ${y}px)`];
      return shapes[index].animate({ transform }, { duration: travel, easing: "ease-in-out", fill: "forwards" }).finished;
    }));
    if (signal.aborted) return;
    this.transitionTo(scene, step);
    await new Promise((resolve) => setTimeout(resolve, duration - travel));
  }

  /** Draws a step, sliding rows and high watermarks and fading in new records. */
  private transitionTo(scene: number, step: number): void {
    // A high watermark is identified by its mark, and a row by its place in the document.
    const movable = () => new Map([".flag-hw", ".d-row"].flatMap((selector) =>
      [...this.root.querySelectorAll<SVGElement>(selector)].map((part, index) => [`${runOf(part)} ${part.dataset.mark ?? index}`, part] as const)));
    const previous = movable();
    this.draw(scene, step);
    for (const [key, part] of movable()) {
      const [from, to] = [previous.get(key)?.getAttribute("transform"), part.getAttribute("transform")];
      if (from && to && from !== to) part.animate({ transform: [from, to].map(cssTransform) }, { duration: 350, easing: "ease-out" });
    }
    for (const record of this.root.querySelectorAll(".fresh")) record.animate({ opacity: [0.2, 1] }, 300);
  }
}
