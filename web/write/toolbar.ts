// The row above the editor: drafts, templates, files and Share.

import { button, element } from "../figure/dom.ts";
import { fileStem } from "../share/text.ts";
import type { Draft, Drafts } from "./drafts.ts";
import { lang, messages } from "./messages.ts";
import { TEMPLATES } from "./templates.ts";

interface Actions {
  openDraft: (id: string) => void;
  openTemplate: (text: string) => void;
  openFile: (file: File) => unknown;
  saveFile: () => void;
  deleteDraft: () => void;
  openPlayground: () => void;
  share: () => unknown;
}

const dates = new Intl.DateTimeFormat(lang, { month: "short", day: "numeric", hour: "numeric", minute: "numeric", hourCycle: "h23" });

const label = ({ text, updated }: Draft) => `${text.trim() ? fileStem(text) : messages.templateBlank} · ${dates.format(updated)}`;

/** Drafts that would have the same label, such as the copy that a second tab keeps, are numbered from the oldest. */
function labels(drafts: Draft[]): string[] {
  const plain = drafts.map(label);
  return plain.map((text, index) => {
    const number = plain.slice(index).filter((other) => other === text).length;
    return number > 1 ? `${text} (${number})` : text;
  });
}

function templateMenu(open: Actions["openTemplate"]): HTMLElement {
  const summary = element("summary", {}, messages.new);
  const items = element("div", {}, ...TEMPLATES.map(({ name, text }) => button(name, () => open(text))));
  const menu = element("details", { class: "templates" }, summary, items);
  addEventListener("click", ({ target }) => target !== summary && (menu.open = false));
  menu.addEventListener("keydown", ({ key }) => {
    if (key !== "Escape") return;
    menu.open = false;
    summary.focus();
  });
  return menu;
}

export class Toolbar {
  readonly root: HTMLElement;
  private readonly list = element("select", { "aria-label": messages.drafts });
  private readonly status = element("span", { class: "hint", "data-testid": "save-state" });

  constructor(actions: Actions) {
    const picker = element("input", { type: "file", hidden: "" });
    picker.addEventListener("change", () => {
      for (const file of picker.files ?? []) actions.openFile(file);
      picker.value = "";
    });
    this.list.addEventListener("change", () => actions.openDraft(this.list.value));
    this.root = element(
      "div",
      { class: "toolbar" },
      templateMenu(actions.openTemplate),
      this.list,
      button(messages.open, () => picker.click()),
      button(messages.save, actions.saveFile),
      button(messages.delete, actions.deleteDraft),
      button(messages.playground, actions.openPlayground, { "data-testid": "to-playground" }),
      picker,
      this.status,
      button(messages.share, actions.share, { class: "primary", "aria-haspopup": "dialog", "data-testid": "share" }),
    );
  }

  update(drafts: Drafts): void {
    const all = drafts.list();
    this.list.replaceChildren(...labels(all).map((text, index) => element("option", { value: all[index].id }, text)));
    this.list.value = drafts.current.id;
    this.status.textContent = drafts.state === "saved" ? messages.saved : messages.notSaved;
  }
}
