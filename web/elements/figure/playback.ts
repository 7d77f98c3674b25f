// An opened scenario: the current scene and side, animations and questions.

import type { Outline, Player, Question } from "wasm:player";

import { withCode } from "../../publish/share/text.ts";
import { causePanel } from "./cause.ts";
import { button, type Content, element } from "./dom.ts";
import type { FigureState } from "./figure.d.ts";
import type { FullScreen } from "./full-screen.ts";
import { Handover } from "./handover.ts";
import { type Context, menu, share, tabLink, workbenchUrl } from "./menu.ts";
import { MESSAGES } from "./messages.ts";
import { Picture } from "./picture.ts";
import { base, siteUrl } from "./site.ts";
import type { Source } from "./source.ts";
import { isTooSmall, type ScenePlayer } from "./stored/player.ts";
import { View } from "./view.ts";

/** The target duration of a scene's animation, and the bounds for each of its steps. */
const SCENE_MS = 4800;
const STEP_MIN_MS = 650;
const STEP_MAX_MS = 1000;
/** A stored scene has only its last step. */
const STORED_STEP_MS = 350;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const clamp = (value: number, min: number, max: number) => Math.min(Math.max(value, min), max);

export class Playback {
  readonly picture: Picture;
  readonly view: View;
  outline: Outline;
  /** The side whose scenes the page's text counts. After a change of the settings, it counts those of neither side. */
  textSide?: number;
  /** The stored scenes, until `module` replaces them. */
  private player: ScenePlayer;
  private module?: Player;
  private handover?: Handover;
  /** Counted from 0. */
  private scene = 0;
  private phase: "caption" | "question" | "animation" | "correction" = "caption";
  private animation = new AbortController();

  /** Without stored scenes, the module has to be loaded. */
  constructor(private readonly host: HTMLElement, readonly source: Source, fullScreen: FullScreen, open: () => Player, stored?: ScenePlayer) {
    this.player = stored ?? (this.module = open());
    this.outline = this.player.outline();
    this.textSide = this.outline.side;
    const hasControls = this.outline.controls.length > 0;
    if (stored) {
      this.handover = new Handover(source.lang, {
        open,
        hasControls,
        takeOver: (module, settings, action) => this.takeOver(module, settings, action),
        showStatus: (...content) => this.showStatus(content),
      });
    }
    this.picture = new Picture(this.player, {
      press: (mark, isBefore) => this.withModule((module) => this.explain(module, mark, isBefore)),
      close: () => this.withModule((module) => this.closeBefore(module)),
      toggleReplicas: () => this.withModule((module) => this.toggleReplicas(module)),
      drawn: (width, height) => (hasControls || isTooSmall(width, height)) && this.handover?.prepare(),
    });
    this.view = new View(this.outline, this.picture.root, { ...FIGURE_LABELS[source.lang], ...MESSAGES[source.lang] }, {
      next: () => this.next(),
      back: () => this.back(),
      choose: (side) => this.choose(side),
      reconfigure: (name, value) => this.reconfigure(name, value),
      openMenu: () => this.withModule((module) => this.view.openPanel(menu(this.context(module), this.view, host, fullScreen))),
      exitFullScreen: () => fullScreen.exit(),
    });
  }

  get state(): FigureState {
    const { scenes, side } = this.outline;
    const { lead, rest, lost } = scenes[this.scene];
    return { scene: this.scene + 1, scenes: scenes.length, text: lead + rest, lost, side };
  }

  get isAnimating(): boolean {
    return this.phase === "animation";
  }

  get showsCorrection(): boolean {
    return this.phase === "correction";
  }

  async next(): Promise<void> {
    if (this.isAnimating || this.showsCorrection) return this.show();
    if (this.scene + 1 === this.outline.scenes.length) return this.go(1);
    const question = this.phase === "question" ? undefined : this.player.question(this.scene + 1);
    if (!question) return this.advance(true);
    this.phase = "question";
    this.view.ask(question, (choice) => this.answer(question, choice));
    // The premise takes some of its height.
    this.picture.resize();
  }

  back(): void {
    this.go(this.state.scene - 1);
  }

  /** Shows the scene that an attribute names, or else the first with records. */
  open(scene?: string): void {
    if (scene !== undefined) return this.go(Number(scene));
    const { opening, start } = this.outline;
    this.go(opening + 1);
    if (opening > 0) this.showCaption(element("small", { class: "start" }, ...withCode(start)));
  }

  /** Shows a scene, counted from 1. */
  go(scene: number): void {
    this.handover?.leaveScene();
    this.scene = clamp(Math.trunc(scene) || 1, 1, this.outline.scenes.length) - 1;
    this.show();
  }

  choose(side: number): void {
    this.handover?.leaveScene();
    // The other side has no run beside it, and neither has this one when the reader returns.
    if (this.outline.before !== undefined && side !== this.outline.side) this.textSide = undefined;
    this.player.choose(side);
    this.reload();
    this.show(true);
  }

  share(): void {
    this.withModule((module) => void share(this.context(module), this.view, this.host));
  }

  dispose(): void {
    this.animation.abort();
    this.handover?.cancel();
    this.player.free();
  }

  private context(player: Player): Context {
    return { ...this.source, player, outline: this.outline, scene: this.scene };
  }

  private withModule(action: (module: Player) => void): void {
    if (this.module) action(this.module);
    else this.handover?.request(action);
  }

  /** The buttons and the caption stay in place, and with them the focus. */
  private takeOver(module: Player, settings: Map<string, string>, action?: (module: Player) => void): void {
    module.choose(this.outline.side);
    this.player = this.module = module;
    this.handover = undefined;
    this.picture.usePlayer(module);
    for (const [name, value] of settings) this.reconfigure(name, value);
    action?.(module);
  }

  private showStatus(content: Content[]): void {
    this.view.setStatus(...content);
    this.showControls();
    this.picture.resize();
  }

  /** A control that waits for the module stays where its reader has put it. */
  private showControls(): void {
    const moved = this.handover?.settings;
    this.picture.root.classList.toggle("outdated", Boolean(moved?.size));
    this.view.updateControls(this.outline.controls.map((control) => {
      const value = moved?.get(control.name);
      return value === undefined ? control : { ...control, values: [value] };
    }));
  }

  /** Replays with another setting, and goes to the result of the two runs. */
  reconfigure(name: string, value: string): void {
    if (!this.module) return this.handover?.move(name, value);
    const change = this.module.reconfigure(`${name}=${value}`);
    this.textSide = undefined;
    this.reload();
    this.show(false, change);
  }

  private closeBefore(module: Player): void {
    module.compare(null);
    this.textSide = undefined;
    this.reload();
    this.show();
  }

  private toggleReplicas(module: Player): void {
    module.toggleReplicas();
    this.outline = module.outline();
    this.show();
    this.picture.root.querySelector<SVGElement>(".replicas")?.focus();
  }

  /** Without a result to go to, the moment stays the same. */
  private reload(): void {
    const { result } = this.outline;
    const wasAtResult = result?.scene === this.scene;
    const scene = result && result.scene <= this.scene ? this.scene - 1 : this.scene;
    this.outline = this.player.outline();
    const nextResult = wasAtResult || this.outline.before !== undefined ? this.outline.result : undefined;
    this.scene = nextResult?.scene ?? clamp(scene, 0, this.outline.scenes.length - 1);
  }

  /** Ends any animation and shows the current scene. `compared` marks what differs from the other side. */
  private show(compared = false, change?: string): void {
    this.animation.abort();
    this.phase = "caption";
    this.view.update(this.outline, this.scene, change);
    this.showControls();
    this.picture.draw(this.scene, this.outline.scenes[this.scene].steps - 1, compared);
    this.showCaption();
    // The link below the figure on a scenario's page carries the reader's choices.
    const link = this.host.closest("main")?.querySelector("a.highwater-try-it");
    link?.setAttribute("href", workbenchUrl(base, { ...this.source, player: this.player, scene: this.scene }));
    this.host.dispatchEvent(new CustomEvent("highwater-scene", { detail: this.state, bubbles: true, composed: true }));
  }

  private showCaption(...prefix: Node[]): void {
    const { result } = this.outline;
    if (result?.scene === this.scene) {
      const lines = result.lines.map(({ tone, lead, text }) => element("span", { class: "result" }, element("b", { class: tone }, lead), ` ${text} `));
      const { cause } = result;
      if (cause) {
        const open = (module: Player) => this.view.openPanel(causePanel(cause, module, this.view, this.picture.root.clientWidth));
        lines[1].append(button(cause.open, () => this.withModule(open)), " ");
      }
      const site = siteUrl();
      if (result.example && site) {
        const { lang } = this.source;
        lines[1].append("· ", tabLink(`${site}index.html?lang=${lang}#${result.example.fragment}`, result.example.label, lang, this.view));
      }
      return this.view.setCaption(...lines);
    }
    const { lead, rest } = this.outline.scenes[this.scene];
    this.view.setCaption(...prefix, element("b", {}, ...withCode(lead)), ...withCode(rest));
  }

  /** The caption of an answer or of a result waits for the end of the animation, which it would give away. */
  private async advance(hasCaption: boolean): Promise<void> {
    this.handover?.leaveScene();
    this.scene += 1;
    this.phase = "animation";
    this.animation = new AbortController();
    const { signal } = this.animation;
    const steps = reducedMotion.matches ? 0 : this.outline.scenes[this.scene].steps;
    if (steps > 0 && hasCaption) this.announce();
    // Only the module can animate the messages, so the next scene needs it.
    if (steps > 0) this.handover?.prepare();
    const [first, stepMs] = this.module ? [0, clamp(SCENE_MS / steps, STEP_MIN_MS, STEP_MAX_MS)] : [Math.max(steps - 1, 0), STORED_STEP_MS];
    for (let step = first; step < steps; step += 1) {
      await this.picture.animate(this.scene, step, stepMs, signal);
      if (signal.aborted) return;
    }
    this.show();
  }

  private announce(): void {
    if (this.outline.result?.scene === this.scene) this.view.setCaption();
    else this.showCaption();
  }

  private async answer({ text, choices }: Question, choice: number): Promise<void> {
    const { outline } = this;
    const scene = this.scene + 1;
    const feedback = this.player.judge(scene, choice);
    this.view.setCaption(element("b", {}, text), ` ${choices[choice]}`);
    await this.advance(false);
    // The feedback is about one scene of one side, which the user may have left.
    if (!feedback || this.scene !== scene || this.outline !== outline) return;
    if (feedback.correct) return this.showCaption(element("b", { class: "right" }, "✓ "));
    // Continue first shows the caption, unless the correction already includes it.
    if (!feedback.text.includes(outline.scenes[scene].lead)) this.phase = "correction";
    this.view.setCaption(element("b", { class: "wrong" }, "✗ "), feedback.text);
  }

  private explain(module: Player, mark: string, isBefore: boolean): void {
    const explanation = this.isAnimating ? undefined : module.explain(this.scene, mark, isBefore);
    if (explanation) this.view.setCaption(explanation.sentences.join(" "), " ", element("small", {}, explanation.rule));
  }
}
