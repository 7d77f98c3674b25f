// Defines <highwater-figure> and <highwater-play> from application code.

export type { FigureState, HighwaterFigure } from "../../elements/figure/figure.d.ts";

export interface ElementOptions {
  /** The URL of the folder that `highwater assets` wrote, or of a Highwater site. By default `/highwater/`. */
  base?: string | URL;
}

const SCRIPTS = { "highwater-figure": "figure.js", "highwater-play": "embed.js" };

const loads = new Map<string, Promise<void>>();

function loadScript(src: string): Promise<void> {
  const load = loads.get(src) ?? new Promise<void>((resolve) => {
    const script = Object.assign(document.createElement("script"), { src });
    script.onload = script.onerror = () => {
      script.remove();
      loads.delete(src);
      resolve();
    };
    document.head.append(script);
  });
  loads.set(src, load);
  return load;
}

/** Resolves when both elements are defined. It can be called repeatedly, and does nothing on a server. */
export async function defineElements({ base = "/highwater/" }: ElementOptions = {}): Promise<void> {
  if (typeof document === "undefined" || typeof customElements === "undefined") return;
  if (document.readyState === "loading") await new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));
  const folder = new URL(String(base).replace(/\/?$/, "/"), document.baseURI);
  await Promise.all(Object.entries(SCRIPTS).map(async ([name, file]) => {
    const { href } = new URL(file, folder);
    if (!customElements.get(name)) await loadScript(href);
    // The load event is no proof: development servers answer any URL with their index page.
    if (!customElements.get(name)) throw new Error(`could not load ${href}; run \`highwater assets FOLDER\` and pass that folder's URL as \`base\``);
  }));
}
