// The ways to publish at one destination. Each step has its snippet or its files.

import type { Player } from "wasm:player";

import { element } from "../../elements/figure/dom.ts";
import { fenced } from "../note/syntax.ts";
import { blogStep } from "./blog.ts";
import { copyField } from "./copy.ts";
import { type Destination, type HostedForm, isForBlog, isHosted, type LocalForm, type Step, type Way } from "./destinations.ts";
import { fileButtons, fileName, pictureStem } from "./files.ts";
import { MESSAGES, type Messages } from "./messages.ts";
import { type OpenFigure, openFigure } from "./player.ts";
import { htmlName, saveButton } from "./save.ts";
import { SideChoice } from "./sides.ts";
import type { Choices, Target } from "./snippets.ts";
import * as snippets from "./snippets.ts";
import type { Page, Subject } from "./subject.ts";
import { format, withCode } from "./text.ts";

/** Notion's API accepts no longer link. */
const LONG_LINK = 2000;

export const warning = (text: string): HTMLElement => element("p", { class: "warning" }, ...withCode(text));

export class Steps {
  readonly root = element("div", { class: "steps" });
  /** Whether a step gives a figure, whose controls can be chosen. The playground always has its own. */
  hasControls = false;
  private readonly messages: Messages;
  private loadedPlayer?: typeof Player;
  private figure?: OpenFigure;
  private sides?: SideChoice;
  /** The other ways that the author has unfolded. They stay open when a choice changes. */
  private readonly unfolded = new Set<Way>();
  /** Aborted when the steps are replaced. */
  private shown = new AbortController();

  /** `onChange` has to call `show`. */
  constructor(private readonly subject: Subject, private readonly page: Page, private readonly onChange: () => void) {
    this.messages = MESSAGES[subject.lang];
  }

  /** `base` is the address that readers can reach, if there is one. */
  show(destination: Destination, choices: Choices, base?: string): void {
    this.shown.abort();
    this.shown = new AbortController();
    const hasLibrary = base === this.page.base && !("highwaterEmbedOnly" in globalThis);
    const target = base ? { ...choices, base, hasLibrary } : undefined;
    const isPossible = ({ form }: Step) => (isHosted(form) ? target !== undefined : !isForBlog(form) || this.page.base !== undefined);
    const [recommended, ...others] = destination.ways.filter(({ steps }) => steps.every((step) => step.isOptional ?? isPossible(step)));
    const stepsOf = ({ steps }: Way) => steps.filter(isPossible).map((step) => this.step(step, choices, target));
    const forms = [recommended, ...others].flatMap(({ steps }) => steps.filter(isPossible)).map(({ form }) => form);
    this.hasControls = forms.some((form) => form === "html" || (isHosted(form) && this.subject.kind === "figure"));
    const { messages } = this;
    this.root.replaceChildren(
      element("h3", {}, element("span", {}, messages.recommended), " ", messages[recommended.name]),
      ...stepsOf(recommended),
      element("small", {}, messages[destination.isTested ? "tried" : "notTried"]),
      ...others.length > 0 ? [element("div", {}, element("h3", {}, messages.otherWays), ...others.map((way) => this.folded(way, () => stepsOf(way))))] : [],
    );
  }

  dispose(): void {
    this.shown.abort();
    this.sides?.dispose();
    if (this.subject.kind === "run") this.figure?.player.free();
  }

  private folded(way: Way, steps: () => HTMLElement[]): HTMLElement {
    const details = element("details", {}, element("summary", {}, this.messages[way.name]));
    details.addEventListener("toggle", () => {
      if (details.open) this.unfolded.add(way);
      else this.unfolded.delete(way);
      if (details.isConnected && details.childElementCount === 1) details.append(...steps());
    });
    details.open = this.unfolded.has(way);
    return details;
  }

  private step({ instruction, form }: Step, choices: Choices, target?: Target): HTMLElement {
    const { messages, subject, shown: { signal } } = this;
    const content = element("div", {}, element("progress", { "aria-label": messages.rendering }));
    const fill = async () => {
      if (isForBlog(form)) return content.replaceChildren(blogStep(form, choices, this.page.base ?? ""));
      if (subject.kind === "run" && !this.loadedPlayer && !isHosted(form)) {
        this.loadedPlayer = await subject.loadPlayer(content, subject.lang);
        if (signal.aborted) return;
      }
      try {
        content.replaceChildren(...(isHosted(form) ? this.hosted(form, target) : this.local(form, choices, target)));
      } catch (error) {
        content.replaceChildren(warning(format(messages.failed, { reason: String(error) })));
      }
    };
    void fill();
    return element("section", {}, element("p", {}, ...withCode(messages[instruction])), content);
  }

  private hosted(form: HostedForm, target?: Target): HTMLElement[] {
    const { messages, subject: { text, title } } = this;
    if (!target) return [];
    if (form === "link" || form === "frameLink") {
      const link = snippets.link(target, form === "frameLink");
      return [copyField(link, messages), ...(link.length > LONG_LINK ? [warning(format(messages.longLink, { length: link.length }))] : [])];
    }
    if (form === "frame") return [copyField(snippets.frame(title, snippets.link(target, true)), messages)];
    if (form === "element") return [copyField(snippets.customElement(target), messages)];
    if (form === "markdownLink") return [copyField(snippets.markdownLink(target), messages)];
    if (text === undefined) return [warning(messages.noText)];
    return [this.block(target, text), ...(/\{[{%]/.test(text) ? [warning(messages.templateBraces)] : [])];
  }

  private local(form: LocalForm, choices: Choices, target?: Target): HTMLElement[] {
    const { messages, page, subject: { text, title, kind }, shown: { signal } } = this;
    if (text === undefined) return [warning(messages.noText)];
    if (form === "fileFrame") return [copyField(snippets.frame(title, htmlName(text)), messages)];
    const figure = (this.figure ??= openFigure(this.subject, text, this.loadedPlayer));
    if (form === "html") return [saveButton({ ...choices, ...figure, text, page, site: target?.base })];
    const cause = this.subject.kind === "run" ? this.subject.sequence : undefined;
    if (form === "mermaid") return [copyField(fenced("mermaid", cause ?? figure.player.sequence()), messages)];

    const sides = (this.sides ??= new SideChoice(figure, messages.bothSides, this.onChange));
    const pictured = sides.pictured({ player: figure.player, scene: choices.atMoment || kind === "figure" ? figure.scene : figure.player.outline().opening });
    const stem = pictureStem(text, pictured);
    if (form === "markdownPicture") return [copyField(snippets.markdownPicture(title, fileName(stem, "animatedSvg"), target), messages)];
    return [sides.root, fileButtons(form, { ...pictured, stem, dark: page.dark, messages, signal })];
  }

  /** A plain fence, with options on request. */
  private block(target: Target, text: string): HTMLElement {
    const { messages, subject } = this;
    const hasChoices = subject.settings !== "" || target.controls !== "" || target.atMoment || (subject.kind === "figure" && subject.side > 0);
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
