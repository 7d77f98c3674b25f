// Figures in other sites: the markup that generators have emitted, and what a page does around a figure.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { marked } from "marked";

import { useBrowser } from "./browser.mjs";

const { open } = useBrowser({ prefix: "/notes/highwater/" });

const read = (path) => readFileSync(new URL(`../hosts/${path}`, import.meta.url), "utf8");
const SCENARIO = read("post.hw").trim();
const ESCAPED = SCENARIO.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const BLOCK = `<pre><code class="language-hw">${ESCAPED}</code></pre>`;
const SCRIPT = `<script src="highwater/figure.js" defer></script>`;
const FAR = `<div style="height:5000px"></div>`;

async function openPost(t, body, { contentType = "text/html; charset=utf-8", ...options } = {}) {
  const html = `<!doctype html><html lang="en"><link rel="icon" href="data:,">${SCRIPT}<body>${body}`;
  const prepare = async (page) => {
    let site;
    await page.route("**/*", async (route) => {
      const { origin, pathname } = new URL(route.request().url());
      site ??= origin;
      if (origin !== site) return route.abort();
      if (pathname === "/notes/") return route.fulfill({ body: html, contentType });
      // Many servers name no charset for scripts.
      if (pathname.endsWith(".js")) return route.fulfill({ response: await route.fetch(), contentType: "text/javascript" });
      return route.continue();
    });
  };
  return (await open(t, { prepare, path: "../", started: false, width: 900, ...options })).page;
}

const sources = (page) => page.locator("highwater-figure").evaluateAll((all) => all.map(({ dataset }) => decodeURIComponent(dataset.source).trim()));
const nextFrame = (page) => page.evaluate(() => new Promise(requestAnimationFrame));

async function navigate(page, html) {
  await page.evaluate((html) => (document.body.innerHTML = html), html);
  await nextFrame(page);
}

test("each generator's block becomes one figure, and the text around it stays", async (t) => {
  const names = readdirSync(new URL("../hosts/markup", import.meta.url), { recursive: true }).filter((name) => name.endsWith(".html"));
  assert.equal(names.filter((name) => !name.startsWith("options")).length, 13);
  const page = await openPost(t, "");
  await page.addStyleTag({ content: "pre, div { display: block }" });
  for (const name of names) {
    await t.test(name, async () => {
      await navigate(page, `<div><p>Before.</p>${read(`markup/${name}`)}<p>After.</p></div>`);
      assert.deepEqual(await sources(page), [SCENARIO]);
      await page.locator(".go").click();
      assert.equal(await page.locator(".say").innerText(), "Another broker leads.");
      const text = (await page.locator("body").innerText()).replace(/[\s¶]+/g, " ");
      assert.equal(text, name.includes("title") ? "Before. A title After." : "Before. After.");
    });
  }
});

test("the manual's first block plays", async (t) => {
  const [, markdown] = /````markdown\n(.*?)````/s.exec(read("../../../docs/embedding.md"));
  const page = await openPost(t, marked.parse(markdown));
  await page.locator(".go").click();
  assert.match(await page.locator(".say").innerText(), /^m is acknowledged/);
});

test("lines that are elements without line breaks keep their numbers", async (t) => {
  const lines = ESCAPED.split("\n").map((line) => `<div><div>${line.replaceAll(" ", "&nbsp;")}</div></div>`);
  assert.deepEqual(await sources(await openPost(t, `<pre data-language="hw"><code>${lines.join("")}</code></pre>`)), [SCENARIO]);
});

test("code that is not meant as a figure stays code", async (t) => {
  const page = await openPost(t, "");
  for (const html of [
    `<pre>${ESCAPED}</pre>`,
    BLOCK.replace("language-hw", "language-text"),
    read("markup/sphinx.html").replace("highlight-hw", "highlight-text"),
    `<div class="highlight"><pre>\`\`\`hw\n${ESCAPED}\n\`\`\`</pre></div>`,
    `<div class="highlight"><pre>scenario login\nGiven a user</pre></div>`,
    `<div data-highwater="off">${BLOCK}</div>`,
    `<div contenteditable>${BLOCK}</div>`,
  ]) {
    await navigate(page, html);
    assert.deepEqual(await sources(page), [], html);
  }
});

test("a page that will be hydrated keeps its DOM, and still gets the figure's events", async (t) => {
  const html = read("markup/docusaurus.html");
  const page = await openPost(t, `<div id="__docusaurus" lang="ko">${html}</div>`);
  await page.locator(".go", { hasText: "계속" }).waitFor();
  assert.equal(await page.locator("#__docusaurus").innerHTML(), html);
  await page.evaluate(() => document.addEventListener("highwater-scene", ({ detail }) => (document.title = detail.scene)));
  await page.locator(".go").click();
  assert.equal(await page.title(), "3");
});

for (const root of ["app", "static"]) {
  test(`a figure follows its block when the page edits, copies or reuses it: ${root}`, async (t) => {
    const page = await openPost(t, `<main id="${root}"><div class="highlight">${BLOCK}</div></main>`);
    await page.locator("code").evaluate(({ firstChild }) => (firstChild.data = firstChild.data.replace("One write", "Edited")));
    await page.locator("h3", { hasText: "Edited" }).waitFor();
    await navigate(page, await page.locator("body").innerHTML());
    assert.equal((await sources(page)).length, 1);
    await page.locator("code").evaluate((code) => Object.assign(code, { className: "language-sh", textContent: "ls" }));
    await page.locator("code").waitFor();
    assert.deepEqual(await sources(page), []);
  });
}

test("a page without a charset that loads the script twice shows Korean", async (t) => {
  const page = await openPost(t, `<highwater-figure lang="ko" scenario="two-crashes"></highwater-figure>${SCRIPT}`, { contentType: "text/html" });
  assert.notEqual(await page.evaluate(() => document.characterSet), "UTF-8");
  assert.equal(await page.locator(".go").innerText(), "계속 ❯");
  assert.equal(await page.locator("h3").innerText(), /^title ko "(.*)"/m.exec(read("../../../scenarios/two-crashes.hw"))[1]);
});

test("data-source and data-controls are read, and a broken encoding is named", async (t) => {
  const page = await openPost(t, `<highwater-figure data-source="${encodeURIComponent(SCENARIO)}" data-controls="unclean"></highwater-figure>`);
  assert.equal(await page.locator(".controls > *").getAttribute("aria-label"), "unclean election");
  await page.locator("highwater-figure").evaluate(({ dataset }) => (dataset.source = "100%"));
  assert.match(await page.locator(".mistakes").innerText(), /data-source is not percent-encoded/);
});

test("the page gets only the keys that a figure doesn't use, also after an answer's button is gone", async (t) => {
  const page = await openPost(t, `<highwater-figure scenario="hw-round-trip"></highwater-figure>`);
  await page.evaluate(() => document.addEventListener("keydown", ({ key }) => (document.title += key)));
  const choices = page.locator(".choices button");
  for (let press = 0; press < 9 && (await choices.count()) === 0; press += 1) await page.locator(".go").press("Enter");
  await choices.first().click();
  for (const key of ["ArrowRight", "ArrowLeft", "Space", "/"]) await page.keyboard.press(key);
  assert.equal(await page.title(), "/");
});

test("a figure follows a background that fades, in any color space", async (t) => {
  const style = "<style>main { background: oklch(0.98 0 0); transition: background-color 0.3s } [data-night] { background: oklch(0.2 0.02 260) }</style>";
  const page = await openPost(t, `${style}<main>${BLOCK}</main>`);
  await page.locator("figure:not(.dark) .go").waitFor();
  await page.locator("main").evaluate((main) => main.toggleAttribute("data-night"));
  await page.locator("figure.dark").waitFor();
});

test("the embedded playground follows the page's theme without reloading", async (t) => {
  const page = await openPost(t, `<highwater-play></highwater-play><script src="highwater/embed.js"></script>`, { theme: "dark" });
  const frame = page.frameLocator("iframe");
  await frame.locator("html[data-theme=light]").getByTestId("rf").fill("4");
  await page.evaluate(() => (document.body.style.background = "#111"));
  assert.equal(await frame.locator("html[data-theme=dark]").getByTestId("rf").inputValue(), "4");
  await page.unrouteAll({ behavior: "wait" });
});

test("figures that were never in view print, in light colors", async (t) => {
  const page = await openPost(t, `<style>body { background: #111 }</style>${FAR}${BLOCK}<highwater-figure scenario="two-crashes"></highwater-figure>`);
  await page.waitForFunction(() => [...document.querySelectorAll("highwater-figure")].every((figure) => figure.prefetched));
  assert.equal(await page.locator(".picture").count(), 0);
  await page.pdf();
  assert.equal(await page.locator(".picture:has(.d-row)").count(), 2);
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator("figure.dark").first().evaluate((frame) => getComputedStyle(frame).backgroundColor), "rgb(255, 255, 255)");
});

test("two figures share a slide's height", async (t) => {
  const page = await openPost(t, `<div class="marpit"><section style="height:700px"><h1>Two</h1>${BLOCK}${BLOCK}</section></div>`);
  await page.locator(".go").nth(1).waitFor();
  await nextFrame(page);
  const [slide, last] = await Promise.all(["section", "figure"].map((selector) => page.locator(selector).last().boundingBox()));
  const free = slide.y + slide.height - last.y - last.height;
  assert.ok(0 <= free && free < 80, `${free} px are free`);
});
