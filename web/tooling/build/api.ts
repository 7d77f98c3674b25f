// Writes api/, from which and the modules `analysis` and `cluster` web/npm builds the npm package. No page loads it.

import { join } from "node:path";

import { build } from "esbuild";

import { moduleTexts } from "./bundle.ts";
import { catalogFiles } from "./catalogs.ts";
import { data } from "./data.ts";
import { staging, write } from "./site.ts";

export async function writeApi(buildId: string): Promise<void> {
  const { alias, define } = moduleTexts();
  await build({
    alias,
    entryPoints: { module: join(staging, "analysis.js"), cluster: join(staging, "cluster.js") },
    outdir: join(staging, "api"),
    bundle: true,
    format: "esm",
    // Otherwise a user's bundler would look for the .wasm file that wasm-bindgen's script loads by default.
    define: { ...define, "import.meta.url": "undefined" },
    logLevel: "warning",
    logOverride: { "duplicate-object-key": "silent" },
  });
  write("api/texts.json", JSON.stringify({
    buildId,
    catalogs: catalogFiles,
    scenarios: Object.fromEntries(data.scenarios.map(({ slug, text }) => [slug, text])),
  }));
}
