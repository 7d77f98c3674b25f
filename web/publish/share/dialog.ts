// The Share dialog: it asks for the destination, and shows the ways to publish there.

import { CONTROL_NAMES } from "../../elements/figure/controls.ts";
import { element } from "../../elements/figure/dom.ts";
import { AddressField } from "./address-field.ts";
import { makeFigureLink } from "./blog.ts";
import { openDestinationDialog } from "./destination-dialog.ts";
import { type Destination, DESTINATIONS } from "./destinations.ts";
import { MESSAGES, type Messages } from "./messages.ts";
import { Steps, warning } from "./steps.ts";
import type { Page, Subject } from "./subject.ts";
import { format } from "./text.ts";

/** Kept until the page is left. The page may be someone else's, so nothing is stored. */
const choices = { destination: DESTINATIONS[0] };

export class ShareDialog {
  private readonly dialog: HTMLDialogElement;
  private readonly steps: Steps;
  private readonly atMoment = element("input", { type: "checkbox" });
  private readonly boxes = Object.keys(CONTROL_NAMES).map((value) => element("input", { type: "checkbox", value }));
  private readonly sliders: HTMLElement;
  private readonly address: AddressField;
  private readonly messages: Messages;

  constructor(private readonly subject: Subject, page: Page) {
    this.messages = MESSAGES[subject.lang];
    // A figure is read from the scene on which it opens, and a run or a comparison is shared for its moment.
    this.atMoment.checked = subject.kind === "run" || subject.before !== undefined;
    for (const box of this.boxes) {
      box.checked = subject.kind === "run" || subject.controls.split(",").includes(box.value);
      box.addEventListener("change", () => this.update());
    }
    this.sliders = this.controls();
    this.steps = new Steps(subject, page, () => this.update());
    this.address = new AddressField(page.base, subject.lang, () => this.update());
    const onChange = (destination: Destination) => {
      choices.destination = destination;
      this.update();
    };
    const options = { lang: subject.lang, dark: page.dark, title: subject.title, destinations: DESTINATIONS, chosen: choices.destination, onChange };
    this.dialog = openDestinationDialog(options, this.state(), this.sliders, this.scriptWarning(), this.steps.root, this.address.root);
    this.dialog.addEventListener("close", () => this.steps.dispose());
  }

  get isOpen(): boolean {
    return this.dialog.isConnected && this.dialog.open;
  }

  /** The moment and the settings that are shared. */
  private state(): HTMLElement {
    const { subject, messages } = this;
    const state = element("div", { class: "state" });
    const settings = subject.settings.split("&");
    if (subject.kind === "run") {
      state.append(element("label", {}, this.atMoment, messages.atMoment));
    } else {
      if (subject.scene !== subject.player.outline().opening) state.append(element("label", {}, this.atMoment, format(messages.atScene, { scene: subject.scene + 1 })));
      settings.push(subject.player.outline().sides[subject.side]);
    }
    state.append(...settings.filter(Boolean).map((setting) => element("code", {}, setting)));
    if (subject.kind === "run") state.append(makeFigureLink(subject));
    this.atMoment.addEventListener("change", () => this.update());
    return state;
  }

  /** A failed expectation or a stuck script, on either side of the switch. */
  private scriptWarning(): HTMLElement | string {
    if (this.subject.kind !== "figure") return "";
    const { player, side } = this.subject;
    const onSide = (index: number) => {
      player.choose(index);
      return player.outline().scenes.flatMap((scene) => scene.warning ?? []);
    };
    const others = player.outline().sides.length > 1 && this.subject.before === undefined ? onSide(1 - side) : [];
    const first = [...onSide(side), ...others].at(0);
    return first ? warning(format(this.messages.scriptWarning, { warning: first })) : "";
  }

  private controls(): HTMLElement {
    const labels = this.boxes.map((box) => element("label", {}, box, CONTROL_NAMES[box.value]));
    const { sliders } = this.messages;
    return element("div", { class: "state sliders", role: "group", "aria-label": sliders }, element("b", {}, sliders), ...labels);
  }

  private update(): void {
    const controls = this.boxes.filter(({ checked }) => checked).map(({ value }) => value).join();
    this.steps.show(choices.destination, { subject: this.subject, atMoment: this.atMoment.checked, controls }, this.address.base);
    this.sliders.hidden = !this.steps.hasControls;
  }
}
