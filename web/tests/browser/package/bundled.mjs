import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { build } from "esbuild";
import MarkdownIt from "markdown-it";

import { launch, openPage } from "../browser.mjs";
import { serve } from "../serve.mjs";
import { command, importInstalled, native, project, write } from "./project.mjs";
import { CAPTION, fence, GOOD } from "./samples.mjs";

test("defineElements does nothing on a server", async () => {
  const { defineElements } = await importInstalled("highwater/elements");
  await assert.doesNotReject(defineElements());
});

test("a bundled application under a sub-path shows the poster, plays the figure and runs the engine", async (t) => {
  const { default: plugin } = await importInstalled("highwater/markdown-it");
  const entry = write("app.js", `
    import { library, run } from "highwater";
    import { defineElements } from "highwater/elements";
    window.app = { library, run, defineElements };
  `);
  await build({ entryPoints: [entry], outdir: join(project, "app"), bundle: true, splitting: true, format: "esm" });
  command("assets", "app/highwater");
  write("app/index.html", `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="app.js"></script>${new MarkdownIt().use(plugin).render(fence(GOOD, "controls=rf,min"))}`);

  const [browser, server] = await Promise.all([launch({ screenshots: false }), serve(join(project, "app"), { prefix: "/blog/" })]);
  t.after(() => Promise.all([browser.close(), server.close()]));
  const { page, problems } = await openPage(browser, server.url, { path: "", started: false });
  assert.equal(await page.getByAltText(CAPTION).evaluate((poster) => poster.naturalWidth), 768);

  const define = (base) => page.evaluate((base) => Promise.all([1, 2].map(() => window.app.defineElements({ base }))), base);
  await assert.rejects(define(undefined), /could not load .*highwater assets/);
  await define("/blog/highwater");
  await page.waitForFunction(() => document.querySelector("highwater-figure").state);
  const figure = page.locator("highwater-figure");
  assert.equal(await figure.evaluate(({ state }) => state.text), CAPTION);
  assert.equal(await figure.getByRole("slider").count(), 2);
  assert.equal(await figure.evaluate((figure) => figure.next().then(() => figure.state.text)), "Done.");

  const report = await page.evaluate(async () => window.app.run((await window.app.library())["two-crashes"]));
  assert.deepEqual(report, JSON.parse(native("run", "two-crashes", "--json").stdout));
  const wrongBase = new URL("/highwater/", server.url).href;
  assert.deepEqual(problems.filter((problem) => !problem.includes(wrongBase)), []);
});
