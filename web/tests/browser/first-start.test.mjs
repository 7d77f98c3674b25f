// The server of `cargo xtask serve`: progress, then the preview, then trunk, for which a file server stands in.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";

import { transformSync } from "esbuild";

import { assertAccessible } from "./axe.mjs";
import { DIST, useBrowser } from "./browser.mjs";
import { serve } from "./serve.mjs";

const { open } = useBrowser();

test("one address shows the progress, the preview and the site, and closes with its parent", { timeout: 120_000 }, async (t) => {
  const [unused, trunk] = await Promise.all([serve(DIST), serve(DIST)]);
  await unused.close();
  const { url } = unused;
  const parent = spawn(process.execPath, ["--eval", "process.stdin.resume()"]);
  const args = ["node_modules/.bin/tsx", "tooling/serve/main.ts", new URL(url).port, parent.pid, join(DIST, "words")];
  const server = spawn(process.execPath, args, { cwd: new URL("../..", import.meta.url), stdio: ["pipe", "inherit", "inherit"] });
  t.after(() => Promise.all([parent.kill(), server.kill(), trunk.close()]));
  const update = (state) => server.stdin.write(`${JSON.stringify(state)}\n`);
  const status = (path) => fetch(url + path, { method: "HEAD" }).then((response) => response.status, () => "refused");
  while ((await status("")) === "refused" && server.exitCode === null) await delay(100);

  assert.equal(await status("en.txt"), 503, "an earlier preview is not served");
  const { page } = await open(t, { path: `${url}en/library.html`, started: false, expectProblems: true });
  assert.equal(await page.locator("[aria-current]").innerText(), "Build the playground");
  await assertAccessible(page, "the progress");

  update({ step: "site", hasPreview: true });
  await page.getByRole("link", { name: "The playground is ready" }).waitFor();
  assert.equal(await status("en.txt"), 200);

  const { page: preview } = await open(t, { path: `${url}en.txt`, started: false, expectProblems: true });
  const navigation = () => preview.evaluate(() => performance.getEntriesByType("navigation")[0].type);
  await preview.evaluate(transformSync(readFileSync(new URL("../../tooling/serve/reload.ts", import.meta.url)), { loader: "ts", format: "iife" }).code);
  for (let poll = 0; poll < 2; poll += 1) await preview.waitForResponse((response) => response.request().method() === "HEAD");
  assert.equal(await navigation(), "navigate");
  const reloaded = preview.waitForEvent("load");

  update({ trunkPort: Number(new URL(trunk.url).port) });
  await page.locator("main.library").waitFor();
  await reloaded;
  assert.equal(await navigation(), "reload");

  parent.kill();
  assert.deepEqual(await once(server, "exit"), [0, null]);
});

// The page loads files from this folder until it is closed, which is after its test.
const folder = mkdtempSync(join(tmpdir(), "highwater-preview-"));
after(() => rmSync(folder, { recursive: true }));

test("the preview has a working playground without the site generator", async (t) => {
  // The release's modules and catalogs stand in for those that the command compiles.
  const modules = join(process.env.HIGHWATER_CLI, "../../modules/release");
  const options = { cwd: new URL("../..", import.meta.url), env: { ...process.env, HIGHWATER_STAGING: folder, HIGHWATER_MODULES: modules } };
  cpSync(join(DIST, "words"), join(folder, "words"), { recursive: true });
  execFileSync(process.execPath, ["node_modules/.bin/tsx", "tooling/build/preview.ts"], options);
  const headers = { "highwater-preview": "1" };
  const prepare = (page) => page.context().route("**/preview/**", (route) => {
    const [, name] = new URL(route.request().url()).pathname.split("/preview/");
    return route.fulfill({ path: join(folder, name), headers });
  });
  const { page } = await open(t, { path: "preview/index.html", hash: "disk-dies", lang: "en", prepare });
  assert.match(await page.getByTestId("diagram").getAttribute("aria-label"), /Broker 0, Leader/);
});
