// Builds a site with each generator by its recipe, checks it in Chromium and prints a table.

import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";

import { serve } from "../browser/serve.mjs";
import { launch } from "../../tooling/scripts/browser.ts";
import { CHECKS, load, newPage, openSite } from "./checks.ts";
import { type Generator, GENERATORS } from "./generators.ts";
import { hasPlugin, readRecipe, type Recipe, withoutPlugin } from "./recipe.ts";
import { AFTER, BEFORE, install, run, writeSite } from "./site.ts";

const USAGE = `usage: npm --prefix web run hosts -- PACKAGE.tgz [GENERATOR…] [--keep] [--record]
  GENERATOR  ${GENERATORS.map(({ id }) => id).join(", ")}; all by default
  --keep     keep the sites, with a screenshot of each
  --record   rewrite web/tests/hosts/markup, which the browser tests replay`;

const describe = (error: unknown) => (error instanceof Error ? error.message : String(error));

function readArguments() {
  try {
    const options = { keep: { type: "boolean" }, record: { type: "boolean" } } as const;
    const { values, positionals: [path, ...ids] } = parseArgs({ options, allowPositionals: true });
    if (!path) throw new Error("name the package that `cargo xtask package` has built");
    const tarball = resolve(process.env.INIT_CWD ?? ".", path);
    if (!existsSync(tarball)) throw new Error(`${tarball} does not exist`);
    const unknown = ids.find((name) => !GENERATORS.some(({ id }) => id === name));
    if (unknown) throw new Error(`unknown generator: ${unknown}`);
    return { ...values, tarball, generators: GENERATORS.filter(({ id }) => ids.length === 0 || ids.includes(id)) };
  } catch (error) {
    console.error(`${describe(error)}\n${USAGE}`);
    process.exit(2);
  }
}

const { tarball, generators, keep, record } = readArguments();
const root = mkdtempSync(join(tmpdir(), "highwater-hosts-"));
const browser = await launch();
const failures: string[] = [];

/** Saves the first block as it is after the site's own scripts have run, without icons. */
async function recordMarkup(generator: Generator, url: string): Promise<void> {
  const page = await newPage(browser, url);
  await page.route(/figure\.js/, (route) => route.abort());
  await load(page, generator, url);
  const html = await page.locator("body").innerHTML();
  const block = html.split(`${BEFORE}</p>`)[1].split(`<p>${AFTER}`)[0];
  writeFileSync(new URL(`markup/${generator.id}.html`, import.meta.url), `${block.replaceAll(url, "").replace(/<svg.*?<\/svg>/gs, "").trim()}\n`);
  await page.close();
}

/** Returns the cells of a row. */
async function checkSite(generator: Generator, recipe: Recipe): Promise<string[]> {
  const method = hasPlugin(recipe) ? "plugin" : "script";
  const folder = join(root, `${generator.id}-${method}`);
  mkdirSync(folder);
  const server = await serve(join(folder, generator.output), { prefix: "/notes/" });
  const cells = [generator.name, method];
  try {
    cells[0] += ` ${install(generator, folder, tarball)}`;
    writeSite(generator, recipe, folder);
    for (const command of recipe.commands) run(command, folder, { SITE_URL: server.url });
    if (record && method === "script") await recordMarkup(generator, server.url);
    const visit = await openSite(browser, generator, server.url, hasPlugin(recipe));
    try {
      for (const check of Object.values(CHECKS)) cells.push((await check(visit)) === false ? "–" : "ok");
    } finally {
      if (keep) await visit.page.screenshot({ path: `${folder}.png` });
      await visit.page.close();
    }
  } catch (error) {
    cells.push("FAILED");
    failures.push(`${generator.name}, ${method}: ${describe(error)}`);
  }
  await server.close();
  return cells;
}

const columns = ["Generator".padEnd(21), "Method", ...Object.keys(CHECKS)];
const printRow = (cells: string[]) => console.log(`| ${columns.map(({ length }, index) => (cells[index] ?? "").padEnd(length)).join(" | ")} |`);

printRow(columns);
printRow(columns.map(({ length }) => "-".repeat(length)));
for (const generator of generators) {
  const recipe = readRecipe(generator.name);
  printRow(await checkSite(generator, withoutPlugin(recipe)));
  if (hasPlugin(recipe)) printRow(await checkSite(generator, recipe));
}
await browser.close();
for (const failure of failures) console.error(`\n${failure}`);
if (keep) console.error(`\nSites and screenshots: ${root}`);
else rmSync(root, { recursive: true });
process.exitCode = failures.length > 0 ? 1 : 0;
