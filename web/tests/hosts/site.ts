// Makes a small site in a folder: the files in `sites/`, two pages and a recipe.

import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";

import type { Generator } from "./generators.ts";
import type { Recipe } from "./recipe.ts";

export const SCENARIO = readFileSync(new URL("post.hw", import.meta.url), "utf8").trim();
export const BEFORE = "Before the figure.";
export const AFTER = "After the figure.";
export const CODE = "echo ordinary code";
export const LINK = "The other page";

const ENVIRONMENT = {
  ...process.env,
  // An author has no Rust.
  PATH: process.env.PATH?.split(delimiter).filter((folder) => !existsSync(join(folder, "cargo"))).join(delimiter),
  // npx must not download a package that is missing.
  npm_config_yes: "false",
  ASTRO_TELEMETRY_DISABLED: "1",
  NO_UPDATE_NOTIFIER: "1",
};

export function run(command: string, cwd: string, variables: Record<string, string> = {}): string {
  const env = { ...ENVIRONMENT, ...variables };
  const { status, stdout, stderr } = spawnSync(command, { cwd, env, shell: true, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });
  if (status !== 0) throw new Error(`\`${command}\` failed:\n${stdout}${stderr}`);
  return stdout;
}

/** Installs Highwater's package, and the generator if it comes from npm. Returns the generator's version. */
export function install({ from, manifest = {} }: Generator, folder: string, tarball: string): string {
  const packages = typeof from === "string" ? [] : from;
  writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
  run(`npm install --no-audit --no-fund "$TARBALL" ${packages.join(" ")}`, folder, { TARBALL: tarball });
  const version = run(typeof from === "string" ? from : `npm pkg get version --prefix node_modules/${from[0]}`, folder);
  return /\d+(\.\d+)+/.exec(version)?.[0] ?? "";
}

const fence = (lang: string, text: string) => `\`\`\`${lang}\n${text}\n\`\`\``;
const blockTitled = (title: string) => fence("hw", SCENARIO.replace(/^title .*/m, `title en "${title}"`));

/** The post's second figure is far out of view. */
function pages({ post, other, slides }: Generator): Recipe["files"] {
  const top = [slides ? "## A post" : "# A post", BEFORE, fence("hw", SCENARIO), AFTER];
  const middle = slides
    ? ["---", "## Other", blockTitled("Other figure"), "---", fence("sh", CODE), "---"]
    : [other ? `[${LINK}](${other.link})` : "", fence("sh", CODE), ...Array<string>(40).fill("More text.")];
  const files: Recipe["files"] = [[post, [...top, ...middle, blockTitled("Last figure")].join("\n\n")]];
  if (other) files.push([other.file, `# Other\n\n${blockTitled("Other figure")}`]);
  return files;
}

export function writeSite(generator: Generator, recipe: Recipe, folder: string): void {
  const template = new URL(`sites/${generator.id}`, import.meta.url);
  if (existsSync(template)) cpSync(template, folder, { recursive: true });
  for (const [path, text] of [...pages(generator), ...recipe.files]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    appendFileSync(join(folder, path), `\n${text}\n`);
  }
}
