// The Share dialog: a list of destinations, and the steps for the chosen one.

import { button, element, styleSheet } from "../figure/dom.ts";
import { addressProblem, parseBase } from "./address.ts";
import { copyField } from "./copy.ts";
import { type Destination, DESTINATIONS, type Step } from "./destinations.ts";
import css from "./dialog.css";
import { fileButtons, fileName } from "./files.ts";
import { MESSAGES, type Messages } from "./messages.ts";
import { type OpenFigure, openFigure } from "./player.ts";
import * as snippets from "./snippets.ts";
import type { Page, Subject } from "./subject.ts";
import { fileStem, format, withCode } from "./text.ts";

/** Notion's API accepts no longer link. */
const LONG_LINK = 2000;

const sheet = styleSheet(css);

/** Kept until the page is left. The page may be someone else's, so nothing is stored. */
const choices = { destination: DESTINATIONS[0], address: "" };

const warning = (text: string) => element("p", { class: "warning" }, ...withCode(text));

export class ShareDialog {
  private readonly host = document.createElement("highwater-share");
  private readonly dialog = element("dialog", { "aria-labelledby": "title" });
  private readonly steps = element("div", { class: "steps" });
  private readonly atMoment = element("input", { type: "checkbox" });
  private readonly addressNote = element("p", { role: "status" });
  private readonly messages: Messages;
  private figure?: OpenFigure;
  /** Aborted when the steps are replaced. */
  private shown = new AbortController();

  constructor(private readonly subject: Subject, private readonly page: Page) {
    const { dialog, host } = this;
    this.messages = MESSAGES[subject.lang];
    // A figure is read from its first scene, and a run is shared for its moment.
    this.atMoment.checked = subject.kind === "run";
    dialog.lang = subject.lang;
    dialog.classList.toggle("dark", page.dark);
    const list = element("div", { class: "destinations", role: "radiogroup", "aria-label": this.messages.destination });
    list.append(...DESTINATIONS.map((destination) => this.choice(destination)));
    dialog.append(this.header(), list, element("div", { class: "body" }, this.state(), this.scriptWarning(), this.address(), this.steps));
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
    this.shown.abort();
    this.host.remove();
    if (this.subject.kind === "run") this.figure?.player.free();
  }

  private header(): HTMLElement {
    const close = button("✕", () => this.dialog.close(), { "aria-label": this.messages.close });
    return element("header", {}, element("h2", { id: "title" }, this.messages.share), element("span", {}, this.subject.title), close);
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
      if (subject.scene > 0) state.append(element("label", {}, this.atMoment, format(messages.atScene, { scene: subject.scene + 1 })));
      settings.push(subject.player.outline().sides[subject.side]);
    }
    state.append(...settings.filter(Boolean).map((setting) => element("code", {}, setting)));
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
    const others = player.outline().sides.length > 1 ? onSide(1 - side) : [];
    const first = [...onSide(side), ...others].at(0);
    return first ? warning(format(this.messages.scriptWarning, { warning: first })) : "";
  }

  /** Asks for a public address if readers can't use this one. */
  private address(): HTMLElement | string {
    if (!addressProblem(this.page.base)) return "";
    const input = element("input", { type: "url", placeholder: "https://example.org/highwater/", value: choices.address });
    input.addEventListener("input", () => {
      choices.address = input.value.trim();
      this.update();
    });
    return element("div", { class: "address" }, this.addressNote, element("label", {}, this.messages.address, input));
  }

  private update(): void {
    this.shown.abort();
    this.shown = new AbortController();
    const entered = parseBase(choices.address);
    const base = entered ?? this.page.base;
    const problem = choices.address && !entered ? "addressInvalid" : addressProblem(base);
    this.addressNote.textContent = format(this.messages[problem ?? "addressPublic"], { host: new URL(base).host });
    this.addressNote.parentElement?.classList.toggle("warning", problem !== undefined);
    const target = { subject: this.subject, base, atMoment: this.atMoment.checked };
    this.steps.replaceChildren(...choices.destination.steps.map((step) => this.step(step, target)));
  }

  private step({ instruction, form, alternative }: Step, target: snippets.Target): HTMLElement {
    const { messages } = this;
    const content = element("div", {}, element("progress", { "aria-label": messages.rendering }));
    const fill = () => {
      try {
        content.replaceChildren(...this.content(form, target));
      } catch (error) {
        content.replaceChildren(warning(format(messages.failed, { reason: String(error) })));
      }
    };
    const children = [element("p", {}, ...withCode(messages[instruction])), content];
    if (!alternative) {
      fill();
      return element("section", {}, ...children);
    }
    const details = element("details", {}, element("summary", {}, FIGURE_LABELS[this.subject.lang][alternative]), ...children);
    details.addEventListener("toggle", fill, { once: true });
    return details;
  }

  private content(form: Step["form"], target: snippets.Target): HTMLElement[] {
    const { messages, subject: { text }, shown: { signal } } = this;
    const field = (snippet: string, note?: string | false) => [copyField(snippet, messages), ...(note ? [warning(note)] : [])];
    if (form === "link" || form === "frameLink") {
      const link = snippets.link(target, form === "frameLink");
      return field(link, link.length > LONG_LINK && format(messages.longLink, { length: link.length }));
    }
    if (form === "frame") return field(snippets.frame(target));
    if (form === "element") return field(snippets.customElement(target));
    if (form === "markdownLink") return field(snippets.markdownLink(target));

    if (text === undefined) return [warning(messages.noText)];
    if (form === "block") return [this.block(target, text), ...(/\{[{%]/.test(text) ? [warning(messages.templateBraces)] : [])];
    if (form === "markdownPicture") return field(snippets.markdownPicture(target, fileName(fileStem(text), "animatedSvg")));

    this.figure ??= openFigure(this.subject, text);
    const { player, scene } = this.figure;
    if (form === "mermaid") return field(snippets.fenced("mermaid", player.sequence()));
    const pictured = target.atMoment || this.subject.kind === "figure" ? scene : 0;
    return [fileButtons(form, { player, scene: pictured, stem: fileStem(text), dark: this.page.dark, messages, signal })];
  }

  /** A plain fence, with options on request. */
  private block(target: snippets.Target, text: string): HTMLElement {
    const { messages, subject } = this;
    const hasChoices = subject.settings !== "" || target.atMoment || (subject.kind === "figure" && subject.side > 0);
    const withOptions = element("input", { type: "checkbox" });
    const snippet = element("div");
    const fill = () => {
      const note = withOptions.checked ? messages.blockNeedsPlugin : hasChoices && messages.blockPlain;
      snippet.replaceChildren(copyField(snippets.block(target, text, withOptions.checked), messages), note ? warning(note) : "");
    };
    withOptions.addEventListener("change", fill);
    fill();
    return element("div", {}, element("label", {}, withOptions, messages.blockOptions), snippet);
  }
}
