// Asks for an address that readers can reach, if the page's is none.

import { button, element } from "../../elements/figure/dom.ts";
import { addressProblem, parseBase } from "./address.ts";
import { MESSAGES } from "./messages.ts";
import type { Lang } from "./subject.ts";
import { format, withCode } from "./text.ts";

/** Kept until the page is left. The page may be someone else's, so nothing is stored. */
let entered = "";

export class AddressField {
  readonly root = element("div", { class: "address" });
  private readonly note = element("p", { role: "status" });

  constructor(private readonly own: string | undefined, private readonly lang: Lang, onChange: () => void) {
    const messages = MESSAGES[lang];
    const input = element("input", { type: "url", placeholder: "https://example.org/highwater/", value: entered });
    const read = () => {
      entered = input.value.trim();
      this.update();
      onChange();
    };
    input.addEventListener("input", read);
    const useOwn = button(messages.useThisAddress, () => {
      input.value = own ?? "";
      read();
    });
    useOwn.hidden = addressProblem(own) !== "addressLocal";
    this.root.hidden = !addressProblem(own);
    this.root.append(this.note, element("label", {}, messages.address, input), element("div", { class: "offers" }, this.recipe(), useOwn));
    this.update();
  }

  /** The address for links and embeds. A private one counts only if the author has chosen it, as for a company's wiki. */
  get base(): string | undefined {
    if (entered) return parseBase(entered);
    const problem = addressProblem(this.own);
    return !problem || problem === "addressInsecure" ? this.own : undefined;
  }

  /** A single file and the embed archive have no manual to link to. */
  private recipe(): HTMLElement {
    const { ownCopy, ownCopySteps } = MESSAGES[this.lang];
    if (!this.own || "highwaterEmbedOnly" in globalThis) {
      return element("details", {}, element("summary", {}, ownCopy), ...withCode(ownCopySteps));
    }
    return element("a", { href: `${this.own}docs/${this.lang === "ko" ? "ko/" : ""}deployment.html`, target: "_blank", rel: "noopener" }, ownCopy);
  }

  private update(): void {
    const address = this.base ?? this.own;
    const problem = entered && !this.base ? "addressInvalid" : addressProblem(address);
    this.note.textContent = format(MESSAGES[this.lang][problem ?? "addressPublic"], { host: address ? new URL(address).host : "" });
    this.root.classList.toggle("warning", problem !== undefined && Boolean(entered || this.base));
  }
}
