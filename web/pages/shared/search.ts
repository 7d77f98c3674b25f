// The search field of the library and the manual. Its results take the place of the page's content.

import en from "../../../crates/catalog/search/en.json";
import ko from "../../../crates/catalog/search/ko.json";
import { element } from "../../elements/figure/dom.ts";
import type { Index, Result } from "../search/index.ts";
import type * as SearchModule from "../search/main.ts";
import { format } from "../../publish/share/text.ts";

export function enableSearch(root: URL): void {
  const form = document.querySelector<HTMLFormElement>("form.find");
  const [field, status] = [form?.querySelector("input"), form?.querySelector("p")];
  if (!form || !field || !status) return;
  const lang = document.documentElement.lang === "ko" ? "ko" : "en";
  const messages: typeof en = { en, ko }[lang];
  const list = form.appendChild(element("ol", { class: "results" }));

  let index: Promise<Index | undefined> | undefined;
  let attempts = 0;
  async function load(): Promise<Index | undefined> {
    try {
      // A browser doesn't repeat a failed import of the same address.
      const { loadIndex } = (await import(new URL(`search.js?${attempts++}`, root).href)) as typeof SearchModule;
      return await loadIndex(new URL(`search/${lang}.json`, root));
    } catch {
      return (index = undefined);
    }
  }

  const item = ({ entry: { kind, address, title, page, hasSharedTitle }, excerpt }: Result) => element(
    "li",
    {},
    element("a", { href: new URL(address, root).href }, hasSharedTitle ? `${page}: ${title}` : title),
    element("small", {}, [messages[kind], !hasSharedTitle && page].filter(Boolean).join(" · ")),
    element("span", {}, excerpt),
  );

  const show = (query: string, results: Result[], message: string) => {
    form.classList.toggle("searching", query !== "");
    list.replaceChildren(...results.map(item));
    status.textContent = query && message;
    // Back returns to the results.
    const url = new URL(location.href);
    if (query) url.searchParams.set("q", query);
    else url.searchParams.delete("q");
    if (url.href !== location.href) history.replaceState(null, "", url);
  };

  const update = async () => {
    if (!field.value.trim()) return show("", [], "");
    if (!list.hasChildNodes()) status.textContent = messages.loading;
    const loaded = await (index ??= load());
    const query = field.value.trim();
    const results = loaded?.search(query) ?? [];
    const message = results.length > 0 ? format(messages.count, { count: results.length }) : (status.dataset.missing ?? "");
    show(query, results, loaded ? message : messages.notLoaded);
  };

  form.hidden = false;
  field.addEventListener("focus", () => void (index ??= load()));
  field.addEventListener("input", () => void update());
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    void update().then(() => list.querySelector("a")?.focus());
  });
  field.value ||= new URLSearchParams(location.search).get("q") ?? "";
  void update();
}
