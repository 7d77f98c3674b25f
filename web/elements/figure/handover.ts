// Loads the module for a figure that shows stored scenes, and keeps what its reader asks for in the meantime.

import type { Player } from "wasm:player";

import { loadPlayer } from "./assets.ts";
import type { Content } from "./dom.ts";
import { MESSAGES } from "./messages.ts";
import type { Source } from "./source.ts";
import { retryOffer } from "./unavailable.ts";

interface Figure {
  open: () => Player;
  /** Gets the opened player, with the controls that were moved and the latest other request. */
  takeOver: (player: Player, settings: Map<string, string>, action?: (player: Player) => void) => void;
  showStatus: (...content: Content[]) => void;
  hasControls: boolean;
}

export class Handover {
  /** The value of each control that was moved, by its name. */
  readonly settings = new Map<string, string>();
  private action?: (player: Player) => void;
  private state: "idle" | "loading" | "failed" | "ended" = "idle";

  constructor(private readonly lang: Source["lang"], private readonly figure: Figure) {}

  /** Loads the module in the background. After a failure, only the reader's request tries again. */
  prepare(): void {
    if (this.state === "idle") void this.load();
  }

  move(name: string, value: string): void {
    this.settings.set(name, value);
    this.wait();
  }

  request(action: (player: Player) => void): void {
    this.action = action;
    this.wait();
  }

  /** A request is about the scene in which it was made. */
  leaveScene(): void {
    if (this.action && this.settings.size === 0) this.figure.showStatus();
    this.action = undefined;
  }

  cancel(): void {
    this.state = "ended";
  }

  private wait(): void {
    const messages = MESSAGES[this.lang];
    this.figure.showStatus(this.settings.size > 0 ? messages.loadingControls : messages.loading);
    if (this.state !== "loading") void this.load();
  }

  private async load(): Promise<void> {
    this.state = "loading";
    const isLoaded = await loadPlayer(this.lang).then(() => true, () => false);
    if (this.state !== "loading") return;
    if (!isLoaded) return this.fail();
    this.state = "ended";
    this.figure.showStatus();
    this.figure.takeOver(this.figure.open(), this.settings, this.action);
  }

  /** The controls return to the settings that the picture shows. */
  private async fail(): Promise<void> {
    const { figure, lang } = this;
    const isMissed = figure.hasControls || this.action !== undefined;
    this.state = "failed";
    this.action = undefined;
    this.settings.clear();
    figure.showStatus();
    if (!isMissed) return;
    const offer = await retryOffer(lang, MESSAGES[lang][figure.hasControls ? "controlsUnavailable" : "onlyScenes"], () => this.wait());
    if (this.state === "failed") figure.showStatus(...offer);
  }
}
