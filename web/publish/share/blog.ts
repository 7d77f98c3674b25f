// The steps for a blog whose skin loads Highwater's script.

import { blogScriptName, skinSnippet } from "../export/blog.ts";
import { button, element } from "../../elements/figure/dom.ts";
import { copyField } from "./copy.ts";
import type { BlogForm } from "./destinations.ts";
import { MESSAGES } from "./messages.ts";
import type { Choices } from "./snippets.ts";
import type { Lang, Subject } from "./subject.ts";
import { download, nameAndSize } from "./text.ts";

/** Opens the subject in the Write page's preview, with its settings written into its text. */
export function makeFigureLink({ editorUrl, lang }: Subject): HTMLElement | string {
  return editorUrl ? element("a", { href: editorUrl.replace("#", "#figure&"), target: "_blank", rel: "noopener" }, MESSAGES[lang].makeFigure) : "";
}

export function scriptButton(base: string, lang: Lang): HTMLElement {
  const name = blogScriptName(lang);
  const status = element("span", { role: "status" });
  const save = async () => {
    status.replaceChildren(element("progress", { "aria-label": MESSAGES[lang].rendering }));
    const file = await fetch(`${base}${name}?${BUILD_ID}`).then((response) => (response.ok ? response.blob() : undefined)).catch(() => undefined);
    // A figure on another site can't read the file.
    if (!file) return status.replaceChildren(element("a", { href: base + name, target: "_blank", rel: "noopener" }, MESSAGES[lang].openScript));
    download(file, name);
    status.textContent = nameAndSize(name, file);
  };
  return element("div", { class: "save" }, button(`↓ ${name}`, save, { class: "primary" }), status);
}

/** A code block has no attributes, so it would play other settings than those that are shared. */
function block({ subject, controls, atMoment }: Choices): HTMLElement {
  const messages = MESSAGES[subject.lang];
  if (subject.kind === "figure" && subject.settings === "" && subject.before === undefined) {
    const field = copyField(subject.player.withControls(subject.player.onShownSide(subject.text), controls).trim(), messages);
    return element("div", {}, field, atMoment ? element("p", { class: "warning" }, messages.blockFromStart) : "");
  }
  return element("p", { class: "warning" }, ...subject.editorUrl ? [messages.blockNeedsFigure, " ", makeFigureLink(subject)] : [messages.noText]);
}

export function blogStep(form: BlogForm, choices: Choices, base: string): HTMLElement {
  const { lang } = choices.subject;
  if (form === "blogScript") return scriptButton(base, lang);
  return form === "skinSnippet" ? copyField(skinSnippet(lang), MESSAGES[lang]) : block(choices);
}
