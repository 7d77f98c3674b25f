// Tells whether the current draft is stored, and whether the browser will keep it.

import { button, element } from "../../elements/figure/dom.ts";
import { messages } from "./messages.ts";

export class SaveStatus {
  private readonly text = element("span", { "data-testid": "save-state" });
  private readonly offer: HTMLElement;
  readonly root: HTMLElement;
  private isStored = true;
  private isOwnWork = false;
  private pendingWrites = 0;
  /** The browser's answer, once it has been asked. */
  private isPersistent?: boolean;

  constructor(downloadCopy: () => unknown) {
    this.offer = button(messages.keepCopy, downloadCopy, { class: "link" });
    this.root = element("span", { class: "hint save-status" }, this.text, " ", this.offer);
  }

  get isSaving(): boolean {
    return this.pendingWrites > 0;
  }

  /** A template is not the author's own work, and no reason for the question that Firefox then asks. */
  update(isStored: boolean, isOwnWork: boolean): void {
    this.isStored = isStored;
    this.isOwnWork = isOwnWork;
    if (isStored && isOwnWork && this.isPersistent === undefined) void this.askForPersistence();
    this.show();
  }

  /** The draft is not saved before `write` has ended. */
  async during(write: Promise<void>): Promise<void> {
    this.pendingWrites += 1;
    this.show();
    try {
      await write;
    } finally {
      this.pendingWrites -= 1;
      this.show();
    }
  }

  private async askForPersistence(): Promise<void> {
    this.isPersistent = false;
    // Only a secure context has the storage manager.
    this.isPersistent = isSecureContext && await navigator.storage.persist().catch(() => false);
    this.show();
  }

  private show(): void {
    const mayBeDeleted = this.isOwnWork && !this.isPersistent;
    const state = this.isSaving ? "saving" : !this.isStored ? "notSaved" : mayBeDeleted ? "savedForNow" : "saved";
    this.text.textContent = messages[state];
    this.offer.hidden = state !== "savedForNow";
  }
}
