// Bundles and packs the npm package.

import { execFileSync, execSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

import { build, type Plugin } from "esbuild";

import tools from "../../package.json" with { type: "json" };
import { copyLicenses, repository } from "./folders.ts";

/** The source file of each export. */
const EXPORTS = { ".": "index", "./elements": "elements", "./remark": "remark", "./markdown-it": "markdown-it", "./assets": "assets" };

const DEPENDENCIES = [
  "fflate", "github-slugger", "highlight.js", "markdown-it", "markdown-it-cjk-friendly", "markdown-it-footnote", "markdown-it-mark", "mdast-util-from-markdown",
  "mdast-util-gfm-strikethrough", "mdast-util-gfm-table", "mdast-util-to-markdown", "picscrub", "smol-toml", "xss", "yaml",
] as const;

/** The removal of private comments relies on the parser's offsets, which a minor release can change. */
const rangePrefix = (name: string) => (name.startsWith("markdown-it") ? "" : "^");

const dependencies = Object.fromEntries(DEPENDENCIES.map((name) => [name, rangePrefix(name) + tools.devDependencies[name]]));

/** A native module that only `highwater markdown` needs. */
const optionalDependencies = { "@resvg/resvg-js": `^${tools.devDependencies["@resvg/resvg-js"]}` };

const source = (name: string) => join(repository, `web/npm/src/${name}.ts`);
const types = (name: string) => `./types/npm/src/${name}.d.ts`;

function manifest(version: string): object {
  const exports = Object.entries(EXPORTS).map(([path, name]) => [path, { types: types(name), default: `./lib/${name}.js` }] as const);
  return {
    name: "highwater",
    version,
    description: "Interactive figures of Kafka replication: custom elements, Markdown plugins and the simulator.",
    keywords: ["kafka", "replication", "simulator", "remark-plugin", "markdown-it-plugin"],
    license: tools.license,
    type: "module",
    sideEffects: false,
    engines: tools.engines,
    bin: { highwater: "lib/cli.js" },
    types: types("index"),
    exports: { ...Object.fromEntries(exports), "./package.json": "./package.json" },
    dependencies,
    optionalDependencies,
  };
}

/** Provides the modules of src/modules.d.ts from what web/tooling/build/api.ts wrote. */
export function engine(dist: string): Plugin {
  const texts = JSON.parse(readFileSync(join(dist, "api/texts.json"), "utf8")) as object;
  const compressed = (name: string) => gzipSync(readFileSync(join(dist, `${name}_bg.wasm`))).toString("base64");
  const catalogs = Object.fromEntries(["en", "ko"].map((lang) => [lang, readFileSync(join(dist, `words/cluster-${lang}.txt`), "utf8")]));
  const modules = {
    "wasm:api": { contents: readFileSync(join(dist, "api/module.js")), loader: "js" },
    "package:data": { contents: JSON.stringify({ ...texts, wasm: compressed("analysis") }), loader: "json" },
    "wasm:application": { contents: readFileSync(join(dist, "api/cluster.js")), loader: "js" },
    "package:application": { contents: JSON.stringify({ catalogs, wasm: compressed("cluster") }), loader: "json" },
  } as const;
  return {
    name: "engine",
    setup(bundler) {
      bundler.onResolve({ filter: /^(wasm:(api|application)|package:(data|application))$/ }, ({ path }) => ({ path, namespace: "engine" }));
      bundler.onLoad({ filter: /./, namespace: "engine" }, ({ path }) => modules[path as keyof typeof modules]);
    },
  };
}

/** `npm run typecheck` checks the sources; this only emits their declarations. */
function writeTypes(folder: string): void {
  const sources = [...Object.values(EXPORTS), "application-types", "error", "report", "settings", "types"].map(source);
  const web = join(repository, "web");
  const flags = ["--ignoreConfig", "--declaration", "--emitDeclarationOnly", "--isolatedDeclarations", "--noCheck", "--noResolve", "--rootDir", web, "--outDir", join(folder, "types")];
  execFileSync(process.execPath, [join(web, "node_modules/typescript/bin/tsc"), ...flags, ...sources], { stdio: "inherit" });
  cpSync(join(repository, "web/elements/figure/figure.d.ts"), join(folder, "types/elements/figure/figure.d.ts"));
}

interface Options {
  dist: string;
  /** The contents of the embed archive. */
  assets: string;
  /** Where the package is assembled. */
  folder: string;
  /** The folder for the tarball. */
  output: string;
  version: string;
}

export async function packNpm({ dist, assets, folder, output, version }: Options): Promise<void> {
  await build({
    absWorkingDir: repository,
    entryPoints: [...Object.values(EXPORTS), "cli"].map(source),
    outdir: join(folder, "lib"),
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2020",
    external: ["node:*", ...Object.keys({ ...dependencies, ...optionalDependencies })],
    define: { PACKAGE_VERSION: JSON.stringify(version) },
    plugins: [engine(dist)],
    logLevel: "warning",
  });
  writeTypes(folder);
  copyLicenses(folder);
  cpSync(assets, join(folder, "assets"), { recursive: true });
  cpSync(join(repository, "crates/raster/fonts"), join(folder, "fonts"), { recursive: true });
  // The other pages of the manual are not in the package, so links to them become text.
  const manual = readFileSync(join(repository, "docs/package.md"), "utf8");
  writeFileSync(join(folder, "README.md"), manual.replace(/\[([^\]]+)\]\(([\w-]+\.md)[^)]*\)/g, "$1 (`docs/$2`)"));
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest(version), null, 2)}\n`);
  execSync("npm pack --loglevel=error", { cwd: folder, env: { ...process.env, npm_config_pack_destination: output } });
}
