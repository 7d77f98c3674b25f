// A post with one figure, as the markdown-it plugin of a built site writes it.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { build } from "esbuild";
import MarkdownIt from "markdown-it";

import { engine } from "../../npm/build/npm.ts";
import type markdownItHighwater from "../../npm/src/markdown-it.ts";

const POST = "```hw\nscenario two-brokers-down\ncontrols min\n```\n";

export async function pluginPage(dist: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "highwater-plugin-"));
  try {
    const outfile = join(folder, "plugin.mjs");
    await build({ entryPoints: ["npm/src/markdown-it.ts"], outfile, bundle: true, format: "esm", platform: "node", plugins: [engine(dist)] });
    const plugin = await import(pathToFileURL(outfile).href) as { default: typeof markdownItHighwater };
    const parser = new MarkdownIt();
    plugin.default(parser, { script: "figure.js" });
    return `<!doctype html><html lang="ko"><link rel="icon" href="data:,"><main style="max-width:768px">${parser.render(POST)}</main>`;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
