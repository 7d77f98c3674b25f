// The list of errors and warnings below the editor.

import type { Report } from "wasm:editor";

import { button, element } from "../../elements/figure/dom.ts";
import { format } from "../../publish/share/text.ts";
import { describe, type Editor } from "./editor.ts";
import { lang, messages } from "./messages.ts";

/** The embed archive has no manual. */
function manualLinks(): (HTMLElement | string)[] {
  const link = (page: string, label: string) => [" · ", element("a", { href: `docs/${lang === "ko" ? "ko/" : ""}${page}.html`, target: "_blank" }, label)];
  return "highwaterEmbedOnly" in globalThis ? [] : [...link("tutorial", messages.tutorial), ...link("scenario-language", messages.reference)];
}

export class Problems {
  private readonly summary = element("p", { role: "status" });
  private readonly list = element("ul");
  readonly root = element("div", { class: "problems", "data-testid": "problems" }, this.summary, element("small", {}, messages.keys, ...manualLinks()), this.list);

  show(report: Report | undefined, editor: Editor, isNote: boolean): void {
    const problems = report?.diagnostics ?? [];
    const severity = problems.at(0)?.severity;
    const summary = severity === "warning" && !isNote ? messages.hasWarnings : (report?.summary ?? "");
    // A screen reader announces every assignment.
    if (this.summary.textContent !== summary) this.summary.textContent = summary;
    this.root.dataset.severity = severity ?? "none";
    this.list.replaceChildren(...problems.map((problem) => element(
      "li",
      {},
      button(format(messages.line, { line: editor.lineAt(problem.from) }), () => editor.select(problem), { class: "link" }),
      describe(problem),
      problem.fix ? button(format(messages.fix, { fix: problem.fix }), () => editor.applyFix(problem)) : "",
    )));
  }
}
