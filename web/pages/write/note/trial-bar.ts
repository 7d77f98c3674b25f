// The line below a note's preview. It says what the author is only trying in a figure, and what has gone into the text.

import { button, element } from "../../../elements/figure/dom.ts";
import { format } from "../../../publish/share/text.ts";
import { messages } from "./messages.ts";
import type { Trial } from "./preview.ts";

interface Actions {
  keep: (trial: Trial) => void;
  endTrial: () => void;
  undo: () => void;
}

export const describeTrial = ({ label }: Trial): string => label || messages.ownSettings;

export class TrialBar {
  trial?: Trial;
  /** The last change, for as long as Undo would take back just that. */
  private kept?: { text: string; message: string };
  private readonly message = element("span", { role: "status" });
  private readonly trialButtons: HTMLElement[];
  private readonly undo: HTMLElement;
  readonly root = element("div", { class: "banner trial", "data-testid": "trial", hidden: "" });

  constructor({ keep, endTrial, undo }: Actions) {
    this.trialButtons = [button(messages.keepTrial, () => this.trial && keep(this.trial), { class: "primary" }), button(messages.endTrial, endTrial)];
    this.undo = button(messages.undo, undo);
    this.root.append(this.message, ...this.trialButtons, this.undo);
  }

  showTrial(trial?: Trial): void {
    this.trial = trial;
    this.update();
  }

  /** `text` is the note after the change. */
  showKept(trial: Trial, text: string, hasSceneLinks: boolean): void {
    this.kept = { text, message: `${format(messages.kept, { choice: describeTrial(trial) })} ${hasSceneLinks ? messages.checkSceneLinks : ""}`.trim() };
    this.showTrial();
  }

  textChanged(text: string): void {
    if (this.kept?.text !== text) this.kept = undefined;
    this.update();
  }

  private update(): void {
    const { trial, kept } = this;
    const message = trial ? format(messages.trying, { choice: describeTrial(trial) }) : kept?.message ?? "";
    this.root.hidden = !message;
    // A screen reader announces every assignment.
    if (this.message.textContent !== message) this.message.textContent = message;
    for (const control of this.trialButtons) control.hidden = !trial;
    this.undo.hidden = Boolean(trial);
  }
}
