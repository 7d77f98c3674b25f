// Bundles the scripts and style sheets.

import { readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";

import { build, type BuildOptions, type Plugin, transform } from "esbuild";

import { blogScriptName } from "../../publish/export/blog.ts";
import { LABEL_KEYS } from "../../elements/figure/labels.ts";
import { byLanguage, catalogs, catalogVersion, LANGUAGES } from "./catalogs.ts";
import { isRelease, read, staging } from "./site.ts";

const imports = (figureModule = "player"): Plugin => ({
  name: "imports",
  setup(bundler) {
    bundler.onResolve({ filter: /^wasm:player$/ }, () => ({ path: join(staging, `${figureModule}.js`) }));
    // `wasm:NAME` is wasm-bindgen's script for the binary NAME.
    bundler.onResolve({ filter: /^wasm:/ }, ({ path }) => ({ path: join(staging, `${path.slice("wasm:".length)}.js`) }));
    bundler.onLoad({ filter: /\.css$/ }, async ({ path }) => {
      const { code } = await transform(await readFile(path), { loader: "css", minify: isRelease });
      return { contents: code, loader: "text" };
    });
  },
});

/** The options that provide what the modules import in `web/wasm/src/texts.rs`. */
export function moduleTexts() {
  const files = readdirSync(join(staging, "scenarios/playground")).filter((name) => name.endsWith(".hw"));
  const failures = Object.fromEntries(files.map((name) => [basename(name, ".hw"), read(`scenarios/playground/${name}`).toString()]));
  return {
    alias: { "highwater-texts": resolve("pages/worker/texts.ts") },
    define: { CATALOG_VERSION: JSON.stringify(catalogVersion), FAILURE_TEXTS: JSON.stringify(failures) },
  };
}

export async function bundle(buildId: string): Promise<void> {
  const texts = moduleTexts();
  const common: BuildOptions = { alias: texts.alias, bundle: true, minify: isRelease, outdir: staging, target: "es2020", logLevel: "warning" };
  const define = {
    ...texts.define,
    FIGURE_MODULE: JSON.stringify("player"),
    BLOG_LANG: "undefined",
    ANALYSIS_BYTES: String(read("analysis_bg.wasm").length),
    BUILD_ID: JSON.stringify(buildId),
    FIGURE_LABELS: JSON.stringify(byLanguage((lang) => Object.fromEntries(LABEL_KEYS.map((key) => [key, catalogs[lang][key]])))),
  };
  const classicScripts = (figureModule: string, entryPoints: Record<string, string>, constants = {}) => build({
    ...common,
    // wasm-bindgen's script reads import.meta only when it is given no module.
    define: { ...define, ...constants, FIGURE_MODULE: JSON.stringify(figureModule), "import.meta.url": "undefined" },
    plugins: [imports(figureModule)],
    format: "iife",
    entryPoints,
  });
  const moduleScripts = (entryPoints: Record<string, string>, options: BuildOptions = {}) => build({
    ...common,
    ...options,
    define,
    plugins: [imports()],
    // wasm-bindgen lists a snippet once for each function imported from it.
    logOverride: { "duplicate-object-key": "silent" },
    loader: { ".hw": "text" },
    format: "esm",
    entryPoints,
  });
  await Promise.all([
    build({
      ...common,
      entryPoints: { workbench: "pages/playground/main.css", figure: "elements/figure/page.css", story: "pages/shared/main.css", write: "pages/write/page.css", before: "pages/my-cluster/main.css" },
    }),
    build({ ...common, format: "iife", entryPoints: { site: "pages/shared/main.ts", embed: "elements/play/main.ts", "note-frame": "pages/write/note/frame.ts" } }),
    // It has to run in browsers that are too old for everything else.
    build({ ...common, define, target: "es5", entryPoints: ["pages/boot.js"] }),
    moduleScripts({
      workbench: "pages/playground/main.ts", search: "pages/search/main.ts",
      write: "pages/write/main.ts", note: "pages/write/note/main.ts", "note-archive": "pages/write/note/archive.ts", "note-paste": "pages/write/note/paste.ts",
    }),
    moduleScripts({ worker: "pages/worker/main.ts" }, { splitting: true }),
    moduleScripts({ services: "pages/worker/services.ts" }),
    classicScripts("player", { figure: "elements/figure/main.ts", "figure-page": "elements/figure/page.ts", offline: "elements/figure/offline.ts", share: "publish/share/main.ts", before: "pages/my-cluster/main.ts" }),
    // The editor's module contains the player, so its preview needs no second download.
    classicScripts("editor", { "write-figure": "elements/figure/main.ts" }),
    // assets.ts adds the engine and the texts.
    ...LANGUAGES.map((lang) => classicScripts("player", { [basename(blogScriptName(lang), ".js")]: "elements/figure/main.ts" }, { BLOG_LANG: JSON.stringify(lang) })),
  ]);
}
