// The Share dialog: it asks for the destination, and shows the ways to publish there.

import { CONTROL_NAMES } from "../../elements/figure/controls.ts";
import { button, element, styleSheet } from "../../elements/figure/dom.ts";
import { AddressField } from "./address-field.ts";
import { makeFigureLink } from "./blog.ts";
import { type Destination, DESTINATIONS } from "./destinations.ts";
import css from "./dialog.css";
import { MESSAGES, type Messages } from "./messages.ts";
import { Steps, warning } from "./steps.ts";
import type { Page, Subject } from "./subject.ts";
import { format } from "./text.ts";

const sheet = styleSheet(css);

/** Kept until the page is left. The page may be someone else's, so nothing is stored. */
const choices = { destination: DESTINATIONS[0] };

export class ShareDialog {
  private readonly host = document.createElement("highwater-share");
  private readonly dialog = element("dialog", { "aria-labelledby": "title" });
  private readonly steps: Steps;
  private readonly atMoment = element("input", { type: "checkbox" });
  private readonly boxes = Object.keys(CONTROL_NAMES).map((value) => element("input", { type: "checkbox", value }));
  private readonly sliders: HTMLElement;
  private readonly address: AddressField;
  private readonly messages: Messages;

  constructor(private readonly subject: Subject, page: Page) {
    const { dialog, host } = this;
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
    dialog.lang = subject.lang;
    dialog.classList.toggle("dark", page.dark);
    const list = element("div", { class: "destinations", role: "radiogroup", "aria-labelledby": "title" });
    list.append(...DESTINATIONS.map((destination) => this.choice(destination)));
    const body = element("div", { class: "body" }, this.state(), this.sliders, this.scriptWarning(), this.steps.root, this.address.root);
    dialog.append(this.header(), list, body);
    dialog.addEventListener("close", () => this.dispose());
    dialog.addEventListener("mousedown", ({ target }) => target === dialog && dialog.close());
    // Slide decks and books have shortcuts of their own.
    for (const type of ["keydown", "keypress", "keyup", "wheel"]) host.addEventListener(type, (event) => event.stopPropagation());

    const root = host.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet];
    root.append(dialog);
    document.body.append(host);
    this.update();
    dialog.showModal();
    list.querySelector<HTMLElement>(":checked")?.focus();
  }

  get isOpen(): boolean {
    return this.host.isConnected && this.dialog.open;
  }

  private dispose(): void {
    this.steps.dispose();
    this.host.remove();
  }

  private header(): HTMLElement {
    const close = button("✕", () => this.dialog.close(), { "aria-label": this.messages.close });
    return element("header", {}, element("h2", { id: "title" }, this.messages.destination), element("span", {}, this.subject.title), close);
  }

  private choice(destination: Destination): HTMLElement {
    const radio = element("input", { type: "radio", name: "destination" });
    radio.checked = destination === choices.destination;
    radio.addEventListener("change", () => {
      choices.destination = destination;
      this.update();
    });
    return element("label", {}, radio, this.messages[destination.name]);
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
