// The row above the editor: drafts, templates, files and Share.

import { button, element } from "../../elements/figure/dom.ts";
import { type Draft, draftName, type Drafts } from "./drafts.ts";
import { filePicker } from "./file-picker.ts";
import { lang, messages } from "./messages.ts";
import { TEMPLATES } from "./templates.ts";

interface Actions {
  openDraft: (id: string) => void;
  openTemplate: (text: string) => void;
  newNote: () => void;
  openFiles: (files: File[]) => unknown;
  saveFile: () => void;
  deleteDraft: () => void;
  openPlayground: () => void;
  /** Without an id, a new note is started. */
  addToNote: (id?: string) => void;
  share: () => unknown;
}

const dates = new Intl.DateTimeFormat(lang, { month: "short", day: "numeric", hour: "numeric", minute: "numeric", hourCycle: "h23" });

/** Figures that are made from one run have the same name, so their titles tell them apart. */
function titleOf(draft: Draft): string {
  if (!draft.text.trim()) return messages.templateBlank;
  const title = draft.note ? undefined : new RegExp(`^title (?:${lang} )?"(.+)"`, "m").exec(draft.text)?.[1];
  return title?.replace(/\\(.)/g, "$1").slice(0, 60) ?? draftName(draft);
}

const label = (draft: Draft) => `${titleOf(draft)} · ${dates.format(draft.updated)}`;

/** Drafts that would have the same label, such as the copy that a second tab keeps, are numbered from the oldest. */
function labels(drafts: Draft[]): string[] {
  const plain = drafts.map(label);
  return plain.map((text, index) => {
    const number = plain.slice(index).filter((other) => other === text).length;
    return number > 1 ? `${text} (${number})` : text;
  });
}

function dropDown(label: string, items: HTMLElement, className: string): HTMLElement {
  const summary = element("summary", {}, label);
  const menu = element("details", { class: `menu ${className}` }, summary, items);
  addEventListener("click", ({ target }) => target !== summary && (menu.open = false));
  menu.addEventListener("keydown", ({ key }) => {
    if (key !== "Escape") return;
    menu.open = false;
    summary.focus();
  });
  return menu;
}

function templateMenu({ openTemplate, newNote }: Actions): HTMLElement {
  const items = element("div", {}, ...TEMPLATES.map(({ name, text }) => button(name, () => openTemplate(text))));
  items.prepend(button(messages.templateNote, newNote, { "data-testid": "new-note" }));
  return dropDown(messages.new, items, "templates");
}

export class Toolbar {
  readonly root: HTMLElement;
  private readonly save: HTMLElement;
  private readonly list = element("select", { "aria-label": messages.drafts });
  private readonly notes = element("div");

  constructor(private readonly actions: Actions, status: HTMLElement) {
    const picker = filePicker(actions.openFiles);
    this.save = button(messages.save, actions.saveFile);
    this.list.addEventListener("change", () => actions.openDraft(this.list.value));
    this.root = element(
      "div",
      { class: "toolbar" },
      templateMenu(actions),
      this.list,
      button(messages.open, () => picker.click()),
      this.save,
      button(messages.delete, actions.deleteDraft),
      button(messages.playground, actions.openPlayground, { class: "for-scenario", "data-testid": "to-playground" }),
      picker,
      status,
      dropDown(messages.addToNote, this.notes, "notes for-scenario"),
      button(messages.share, actions.share, { class: "primary for-scenario", "aria-haspopup": "dialog", "data-testid": "share" }),
    );
  }

  update(drafts: Drafts): void {
    const all = drafts.list();
    const names = labels(all);
    this.list.replaceChildren(...all.map(({ id }, index) => element("option", { value: id }, names[index])));
    const notes = all.flatMap(({ id, note }, index) => (note ? button(names[index], () => this.actions.addToNote(id)) : []));
    this.notes.replaceChildren(button(messages.newNote, () => this.actions.addToNote()), ...notes);
    this.list.value = drafts.current.id;
    this.root.classList.toggle("has-note", drafts.current.note !== undefined);
    this.save.textContent = drafts.current.note ? messages.saveMarkdown : messages.save;
  }
}
