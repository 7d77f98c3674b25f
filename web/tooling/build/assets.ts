// Writes the figure's assets as classic scripts (see figure/assets.ts), and the files that inline them: offline.html and the scripts for blogs.

import { gzipSync } from "node:zlib";

import { blogScriptName } from "../../publish/export/blog.ts";
import { singleFile } from "../../publish/export/html.ts";
import { escapeHtml, tag } from "../../publish/export/markup.ts";
import { RUNTIME_ASSET, RUNTIME_PREFIX } from "../../publish/export/runtime.ts";
import type { Asset } from "../../elements/figure/assets.ts";
import { catalogFiles } from "./catalogs.ts";
import { data } from "./data.ts";
import { isRelease, read, write } from "./site.ts";

export const script = (name: string, asset: Asset): string => `highwater.give(${JSON.stringify(name)}, ${JSON.stringify(asset)});\n`;

/** A page that is not UTF-8 decodes scripts in its own encoding, unless they begin with this. */
const BYTE_ORDER_MARK = "\ufeff";

export function compressed(content: string | Buffer): Asset {
  return { gzip: gzipSync(content, { level: isRelease ? 9 : 1 }).toString("base64") };
}

export function writeAssets(buildId: string): void {
  const engine = script("engine", compressed(read("player_bg.wasm")));
  const catalogs = Object.entries(catalogFiles);
  const scenarios = data.scenarios.map(({ slug, text }) => [`scenario-${slug}`, text]);
  write("figure/engine.js", engine);
  write("figure/build.js", script("build", buildId));
  for (const [name, text] of [...catalogs, ...scenarios]) write(`figure/${name}.js`, BYTE_ORDER_MARK + script(name, text));

  // esbuild escapes `</script`, and base64 has no `<`.
  const inline = (texts: string[][]) => texts.map(([name, text]) => script(name, compressed(text))).join("");
  const runtime = read("offline.js").toString() + read("share.js").toString() + engine + inline(catalogs);
  write(RUNTIME_ASSET, BYTE_ORDER_MARK + RUNTIME_PREFIX + JSON.stringify(runtime));
  const library = inline(scenarios);
  for (const catalog of catalogs) {
    const name = blogScriptName(catalog[0]);
    write(name, BYTE_ORDER_MARK + read(name).toString() + engine + inline([catalog]) + library);
  }

  const title = (slug: string) => `${data.ko.scenarios[slug].title} · ${data.en.scenarios[slug].title}`;
  const options = data.scenarios.map(({ slug }) => tag("option", { value: slug }, escapeHtml(title(slug))));
  const list = tag("select", { class: "scenarios", "aria-label": "Highwater", disabled: "" }, options.join(""));
  // The second script is for a host whose Content Security Policy blocks inline ones.
  const scripts = tag("script", {}, library) + tag("script", { src: "offline.js", async: "" });
  write("offline.html", singleFile({ lang: "ko", title: "Highwater", body: list + tag("highwater-figure", { scenario: "two-crashes" }), runtime, scripts }));
}
