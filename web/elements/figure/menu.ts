// The "⋯" menu: share the current scene, or see it in the playground, the editor, a table or the other language.

import { compressText, type Outline, type Player } from "wasm:player";

import { openShare } from "../../publish/share/open.ts";
import { button, element } from "./dom.ts";
import type { FullScreen } from "./full-screen.ts";
import { MESSAGES } from "./messages.ts";
import { siteUrl } from "./site.ts";
import type { Source } from "./source.ts";
import { statementsOf } from "./statements.ts";
import { isDark } from "./theme.ts";
import type { View } from "./view.ts";

export interface Context extends Source {
  player: Player;
  outline: Outline;
  /** Counted from 0. */
  scene: number;
}

const LANGUAGES = { ko: "한국어", en: "English" };

export function workbenchUrl(base: string, { slug, text, lang, player, scene }: Source & { player: Pick<Player, "link">; scene: number }): string {
  return `${base}workbench.html?lang=${lang}#${player.link(scene, slug, statementsOf(text))}`;
}

function editorUrl(base: string, { text, lang, outline: { settings, before, controls }, player }: Context): string {
  // Changed settings become the text's own, so they have to include the side of the switch.
  const choices = { settings: settings && player.settings(), ...(before !== undefined && { before }), controls: controls.map(({ name }) => name).join() };
  return `${base}write.html?lang=${lang}#${new URLSearchParams({ ...choices, text }).toString()}`;
}

export async function share(context: Context, view: View, host: HTMLElement): Promise<void> {
  const { outline, ...figure } = context;
  const base = siteUrl();
  const { title, side, settings, before } = outline;
  const text = statementsOf(figure.text);
  const compressed = compressText(text);
  const controls = outline.controls.map(({ name }) => name).join();
  try {
    await openShare({ kind: "figure", ...figure, text, title, side, settings, before, controls, compressed, editorUrl: base && editorUrl(base, context) }, { base, dark: isDark(host) });
  } catch {
    view.openPanel([element("p", { class: "wide", role: "alert", tabindex: "-1" }, MESSAGES[figure.lang].notLoaded)]);
  }
}

/** A link that opens in a new tab. A sandboxed frame may forbid that, and then its address is offered for copying. */
export function tabLink(href: string, label: string, lang: Source["lang"], view: View): HTMLElement {
  const link = element("a", { href, target: "_blank", rel: "noopener" }, label);
  link.addEventListener("click", (event) => {
    view.closePanel();
    if (window.self === window.top) return;
    event.preventDefault();
    const opened = window.open(href);
    if (opened) {
      opened.opener = null;
      return;
    }
    const field = element("textarea", { class: "wide", readonly: "", rows: "4", "aria-label": MESSAGES[lang].address }, href);
    view.openPanel([element("p", { class: "wide", role: "alert" }, MESSAGES[lang].popupBlocked), field]);
    field.focus();
    field.select();
  });
  return link;
}

/** In a frame that may not go full screen, the item opens the frame's page in a tab. */
function fullScreenItem({ lang }: Context, view: View, fullScreen: FullScreen): HTMLElement[] {
  if (!fullScreen.isAvailable) {
    const hasOwnPage = window.self !== window.top && /^(https?|file):$/.test(location.protocol);
    return hasOwnPage ? [tabLink(location.href, MESSAGES[lang].openInTab, lang, view)] : [];
  }
  return [button(MESSAGES[lang][fullScreen.isOn ? "exitFullScreen" : "fullScreen"], () => {
    view.closePanel();
    void fullScreen.toggle();
  })];
}

export function menu(context: Context, view: View, host: HTMLElement, fullScreen: FullScreen): HTMLElement[] {
  const { player, scene, lang } = context;
  const labels = FIGURE_LABELS[lang];
  const other = lang === "ko" ? "en" : "ko";
  const showTable = () => {
    const table = element("div", { class: "wide" });
    table.innerHTML = player.table(scene);
    view.openPanel([button(labels.FigurePicture, () => view.closePanel(), { class: "wide" }), table]);
  };
  const site = siteUrl();
  const links = site ? [[workbenchUrl(site, context), labels.FigureTakeOver], [editorUrl(site, context), MESSAGES[lang].edit]] : [];
  return [
    ...links.map(([href, label]) => tabLink(href, label, lang, view)),
    ...fullScreenItem(context, view, fullScreen),
    button(labels.FigureTable, showTable),
    // A blog's script has one language, and no other file.
    ...BLOG_LANG ? [] : [
      button(LANGUAGES[other], () => host.setAttribute("lang", other), { lang: other }),
      button(MESSAGES[lang].share, () => share(context, view, host), { "aria-haspopup": "dialog" }),
    ],
  ];
}
