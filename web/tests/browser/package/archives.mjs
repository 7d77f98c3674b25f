// No link in either archive is dead: neither those in the files nor those that scripts create.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { allowLocalLinks } from "../author.mjs";
import { launch, openPage } from "../browser.mjs";
import { serve } from "../serve.mjs";
import { project, version } from "./project.mjs";
import { GOOD } from "./samples.mjs";

/** Runs in the page. */
function linksInHtml(documents) {
  return documents.flatMap(({ url, html }) => {
    const parsed = new DOMParser().parseFromString(html, "text/html");
    const roots = [parsed, ...[...parsed.querySelectorAll("template")].map(({ content }) => content)];
    const elements = roots.flatMap((root) => [...root.querySelectorAll('[href], [src], meta[property="og:image"]')]);
    return elements.map((element) => new URL(element.getAttribute("href") ?? element.getAttribute("src") ?? element.content, url).href);
  });
}

async function linksInFiles(page, folder, base) {
  const names = readdirSync(folder, { recursive: true });
  const read = (name) => readFileSync(join(folder, name), "utf8");
  const documents = names.filter((name) => name.endsWith(".html")).map((name) => ({ url: base + name, html: read(name) }));
  const index = names.includes("library.json") ? JSON.parse(read("library.json")).scenarios : [];
  const listed = index.flatMap(({ page, picture, film, workbench }) => [workbench, ...[page, picture, film].flatMap(Object.values)]);
  const scenarios = names.flatMap((name) => /^figure\/scenario-(.*)\.js$/.exec(name)?.[1] ?? []);
  const posters = scenarios.flatMap((name) => [`en/${name}-1.svg`, `ko/${name}-1.svg`]);
  return [...await page.evaluate(linksInHtml, documents), ...[...listed, ...posters].map((path) => base + path)];
}

/** Includes links in shadow roots and closed panels, but not those that a style sheet removes. */
function linksOnPage(page) {
  return page.locator("a[href]").evaluateAll((links) => links.filter((link) => getComputedStyle(link).display !== "none").map(({ href }) => href));
}

/** The URLs in the snippets for every destination of the Share dialog. */
async function sharedLinks(page) {
  await page.getByRole("button", { name: /^Share/ }).first().click();
  const dialog = page.locator("highwater-share dialog");
  await dialog.waitFor();
  await allowLocalLinks(page);
  const snippets = [];
  for (const destination of await dialog.locator("label:has([type=radio])").all()) {
    await destination.click();
    for (const alternative of await dialog.locator("summary").all()) await alternative.click();
    await dialog.locator("progress").first().waitFor({ state: "detached" });
    snippets.push(...await dialog.locator("textarea").evaluateAll((fields) => fields.map(({ value }) => value)));
  }
  const links = snippets.join(" ").match(/http:[^\s"<>)]+/g);
  assert.ok(links?.length > 3, "the dialog has snippets with links");
  return links;
}

async function deadLinks(links, base) {
  const own = links.map((link) => new URL(link)).filter(({ origin }) => origin === new URL(base).origin);
  assert.ok(own.length > 0, "there are links to check");
  const dead = [];
  for (const path of new Set(own.map(({ pathname }) => pathname))) {
    if (!(await fetch(new URL(path, base), { method: "HEAD" })).ok) dead.push(path);
  }
  return dead;
}

for (const name of ["site", "embed"]) {
  test(`the ${name} archive has no dead link`, async (t) => {
    mkdirSync(join(project, name));
    execFileSync("tar", ["-xzf", `highwater-${name}-${version}.tar.gz`, "-C", name], { cwd: project });
    const folder = join(project, name, "highwater");
    const [browser, server] = await Promise.all([launch({ screenshots: false }), serve(folder, { prefix: "/blog/highwater/" })]);
    t.after(() => Promise.all([browser.close(), server.close()]));

    /** Failed requests are among the page's problems. */
    const check = (title, options, collect) => t.test(title, async () => {
      const { page, problems, close } = await openPage(browser, server.url, { lang: "en", started: false, ...options });
      assert.deepEqual(await deadLinks(await collect(page), server.url), []);
      assert.deepEqual(problems, []);
      await close();
    });
    const whenPlaying = (page) => page.waitForFunction(() => document.querySelector("highwater-figure")?.state);
    const fromFigure = async (page) => {
      await whenPlaying(page);
      await page.getByText("⋯").click();
      return [...await linksOnPage(page), ...await sharedLinks(page)];
    };

    await check("in its files", { path: "figure.html" }, (page) => linksInFiles(page, folder, server.url));
    await check("in a library figure", { path: "figure.html", hash: "scenario=two-crashes" }, fromFigure);
    // The embed archive has the same scripts and fewer pages, so it fails first.
    if (name === "site") return;
    await check("in an author's figure", { path: "figure.html", hash: `text=${encodeURIComponent(GOOD)}` }, fromFigure);
    await check("in the editor", { path: "write.html", hash: `text=${encodeURIComponent(GOOD)}` }, (page) => whenPlaying(page).then(() => linksOnPage(page)));
    await check("in the compact playground", { path: "", query: { embed: "1" }, started: true }, linksOnPage);
    await check("in the playground", { hash: "two-crashes", query: { view: "detailed" }, started: true }, async (page) => {
      return [...await linksOnPage(page), ...await sharedLinks(page)];
    });
  });
}
