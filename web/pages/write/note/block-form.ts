// The form for the figure at a note's cursor, with the list and the phrases that drive that figure.

import type { Form } from "wasm:editor";

import { button, element } from "../../../elements/figure/dom.ts";
import type { Block } from "../../../npm/src/blocks.ts";
import type { Editor } from "../editor.ts";
import type { FigureForm, sceneOptions } from "../form.ts";
import { messages } from "./messages.ts";
import { lastLineOf, listOf, withAttachedItem, withNameLinks, withRemark, withScene } from "./prose.ts";

export interface FormPage {
  editor: Editor;
  createForm: () => FigureForm;
  sceneOptions: typeof sceneOptions;
}

export class BlockForm {
  readonly root: HTMLElement;
  private readonly form: FigureForm;
  private readonly items = element("div", { class: "items" });
  private readonly hint = element("p", { class: "hint" });
  private shown?: { block: Block; form: Form };

  constructor(private readonly page: FormPage) {
    this.form = page.createForm();
    this.root = this.form.root;
    const linkNames = button(messages.linkNames, () => this.editLines((lines, block, { names }) => withNameLinks(lines, block, names)));
    this.root.append(element("details", { class: "prose" }, element("summary", {}, messages.prose), this.hint, this.items, linkNames));
    const { countingHint } = this.form;
    countingHint.after(button(messages.addHint, () => this.editLines((lines, block) => withRemark(lines, block, countingHint.textContent))));
    this.root.hidden = true;
  }

  /** `side` is the one that the preview shows, if the author has changed it. */
  show(block?: Block, libraryText?: string, side?: number): void {
    const form = this.form.show(block && { text: block.text, libraryText, side, apply: (text, addedScene) => void this.replaceBlock(text, addedScene) });
    this.shown = block && form && { block, form };
    if (!block || !form) return;
    const items = listOf(this.page.editor.text.split("\n"), block);
    const focused = [...this.items.querySelectorAll("select")].findIndex((select) => select.matches(":focus"));
    this.hint.textContent = items.length > 0 ? messages.attachItems : messages.noList;
    this.items.replaceChildren(...items.map(({ index, text, scene }) => {
      const select = element("select", {}, element("option", { value: "" }, messages.noScene), ...this.page.sceneOptions(form.scenes));
      select.value = String(scene ?? "");
      select.addEventListener("change", () => this.editLines((lines) => withAttachedItem(lines, index, block, Number(select.value))));
      return element("label", {}, element("span", {}, text), select);
    }));
    if (focused >= 0) this.items.querySelectorAll("select")[focused].focus();
  }

  private editLines(edit: (lines: string[], block: Block, form: Form) => string[]): void {
    const { editor } = this.page;
    // The lines that the form knows are those of the last check.
    if (editor.flush() || !this.shown) return;
    const { block, form } = this.shown;
    const lines = editor.text.split("\n");
    const edited = edit(lines, block, form);
    // The cursor stays in the block, whose form would otherwise close. An edited line can have become two.
    editor.replaceText(edited.join("\n"), edited.slice(0, block.line).join("\n").split("\n").length);
    editor.flush();
  }

  /** The list's items keep their scenes when one is added. */
  private replaceBlock(text: string, addedScene = Infinity): void {
    this.editLines((lines, block) => {
      const renumbered = [...lines];
      for (const { index, scene = 0 } of listOf(lines, block)) if (scene >= addedScene) renumbered[index] = withScene(lines, index, block, scene + 1);
      // A block in a list or a quote is indented as its fence is.
      const indent = /^[^`~]*/.exec(lines[block.line - 1])?.[0].replace(/[^>\s]/g, " ") ?? "";
      renumbered.splice(block.line, lastLineOf(block) - block.line - 1, ...text.trimEnd().split("\n").map((line) => (indent + line).trimEnd()));
      return renumbered;
    });
  }
}
