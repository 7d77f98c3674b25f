// The entry point of embed.js. <highwater-play> is the compact playground in a frame that takes the height it needs.

import { element, styleSheet, whenParsed } from "../figure/dom.ts";
import { isDark, onThemeChange } from "../figure/theme.ts";

const site = new URL(".", (document.currentScript as HTMLScriptElement).src);
const HEIGHT = { initial: 430, min: 200, max: 6000 };

const sheet = styleSheet(`
  :host(:not([hidden])) { display: block; }
  iframe { display: block; width: 100%; border: 0; color-scheme: normal; }
  a { font: 13px/1.8 system-ui, sans-serif; }
  @media print {
    iframe:not([src]) { display: none; }
    a::after { content: " " attr(href); overflow-wrap: anywhere; }
  }
`);

const connected = new Set<PlayElement>();

class PlayElement extends HTMLElement {
  static observedAttributes = ["scenario", "settings", "lang", "theme", "start"];

  private frame = element("iframe", { allow: "clipboard-write" });
  private started = false;
  /** Shown until the frame, which has its own link, has started. */
  private readonly link = element("a", { target: "_blank", rel: "noopener" }, "Highwater ↗");
  private readonly visibility = new IntersectionObserver(
    (entries) => entries.at(-1)?.isIntersecting && this.load(),
    { rootMargin: "200px" },
  );

  constructor() {
    super();
    const root = this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet];
    root.append(this.frame, this.link);
  }

  connectedCallback(): void {
    connected.add(this);
    this.frame.title = this.title || "Highwater";
    this.frame.style.height = `${Number(this.getAttribute("height")) || HEIGHT.initial}px`;
    this.link.href = this.address({});
    addEventListener("message", this.resize);
    if (!this.frame.src) this.visibility.observe(this);
  }

  disconnectedCallback(): void {
    connected.delete(this);
    removeEventListener("message", this.resize);
    this.visibility.disconnect();
  }

  attributeChangedCallback(_name: string, previous: string | null, value: string | null): void {
    this.link.href = this.address({});
    if (this.frame.src && previous !== value) this.load();
  }

  /** Sends a message, because a new address would discard what the reader has done. */
  applyTheme(): void {
    if (this.started) this.frame.contentWindow?.postMessage({ type: "highwater-theme", theme: this.pageTheme }, site.origin);
  }

  private get pageTheme(): string {
    return isDark(this) ? "dark" : "light";
  }

  /** Uses a new frame each time, since navigating the old one would add to the page's history. */
  private load(): void {
    this.visibility.disconnect();
    const frame = this.frame.cloneNode() as HTMLIFrameElement;
    frame.src = this.address({ embed: "1", theme: this.pageTheme });
    this.started = false;
    this.frame.replaceWith(frame);
    this.frame = frame;
  }

  private address(query: Record<string, string>): string {
    const url = new URL(`?${new URLSearchParams(query).toString()}`, site);
    for (const name of ["lang", "theme"]) {
      const value = this.getAttribute(name);
      if (value) url.searchParams.set(name, value);
    }
    const [text, start] = [this.textContent.trim(), this.getAttribute("start")];
    const parts = [this.getAttribute("settings"), text && `text=${encodeURIComponent(text)}`, start && `at=${encodeURIComponent(start)}`];
    const name = text ? "own-text" : (this.getAttribute("scenario") ?? "playground");
    url.hash = [name, parts.filter(Boolean).join("&")].filter(Boolean).join("?");
    return url.href;
  }

  private readonly resize = ({ source, origin, data }: MessageEvent<{ type?: string; height: number } | null>): void => {
    if (source !== this.frame.contentWindow || origin !== site.origin) return;
    if (data?.type !== "highwater-height" || !Number.isFinite(data.height)) return;
    this.link.hidden = true;
    this.started = true;
    this.applyTheme();
    this.frame.style.height = `${Math.min(Math.max(data.height, HEIGHT.min), HEIGHT.max)}px`;
  };
}

// The text between the tags must have been parsed, and a page may include the script twice.
whenParsed(() => {
  if (customElements.get("highwater-play")) return;
  customElements.define("highwater-play", PlayElement);
  onThemeChange(connected, () => connected.forEach((play) => play.applyTheme()));
});
