// Writes the figure's assets as classic scripts (see figure/assets.ts), and offline.html, which inlines them all.

import { gzipSync } from "node:zlib";

import type { Asset } from "../figure/assets.ts";
import { catalogFiles } from "./catalogs.ts";
import { data } from "./data.ts";
import { writePage } from "./page.ts";
import { isRelease, read, write } from "./site.ts";

const script = (name: string, asset: Asset) => `highwater.give(${JSON.stringify(name)}, ${JSON.stringify(asset)});\n`;

/** A page that is not UTF-8 decodes scripts in its own encoding, unless they begin with this. */
const BYTE_ORDER_MARK = "\ufeff";

function compressed(content: string | Buffer): Asset {
  return { gzip: gzipSync(content, { level: isRelease ? 9 : 1 }).toString("base64") };
}

export function writeAssets(buildId: string): void {
  const engine = script("engine", compressed(read("player_bg.wasm")));
  const texts = [
    ...Object.entries(catalogFiles),
    ...data.scenarios.map(({ slug, text }) => [`scenario-${slug}`, text]),
  ];
  write("figure/engine.js", engine);
  write("figure/build.js", script("build", buildId));
  for (const [name, text] of texts) write(`figure/${name}.js`, BYTE_ORDER_MARK + script(name, text));

  // esbuild escapes `</script`, and base64 has no `<`.
  const scripts = [read("offline.js").toString(), read("share.js").toString(), engine, ...texts.map(([name, text]) => script(name, compressed(text)))];
  const choices = data.scenarios.map(({ slug }) => ({ slug, title: `${data.ko.scenarios[slug].title} · ${data.en.scenarios[slug].title}` }));
  writePage("offline.html", "offline", "ko", { choices, scripts: scripts.join("") });
}
