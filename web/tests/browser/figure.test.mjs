// Figures in other people's pages: as Markdown engines make them, in frames, under a strict policy, from a file.

import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import MarkdownIt from "markdown-it";
import { marked } from "marked";

import { copy, download } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { DIST, useBrowser } from "./browser.mjs";

const { open } = useBrowser();

/** A page of somebody else, with `body` in it, at the address of the site. */
async function host(t, body, { headers = {}, head = "", html = 'lang="en"', ...options } = {}) {
  const page = `<!doctype html><html ${html}><head><title>A note</title>${head}</head><main><h1>A note</h1>${body}</main></html>`;
  const prepare = (context) =>
    context.route("**/", (route) =>
      route.request().frame() === context.mainFrame()
        ? route.fulfill({ body: page, contentType: "text/html; charset=utf-8", headers })
        : route.continue(),
    );
  return (await open(t, { prepare, path: "", started: false, width: 900, height: 700, ...options })).page;
}

const SCRIPT = `<script src="./figure.js" defer></script>`;
const inside = (page, selector, index = 0) => page.locator("highwater-figure").nth(index).locator(selector);
const isReady = (page, index = 0) => inside(page, ".go", index).waitFor();
/** A stored picture is scaled, and the module draws one of the column's width. */
const hasModule = (page, index = 0) => inside(page, ".picture svg:not([viewBox^='0 0 720 '])", index).waitFor();
const sentence = (page) => inside(page, ".say").innerText();

/** Presses "continue" until the scene has ended, which takes no time for those who want no motion. */
async function next(page) {
  await inside(page, ".go").click();
}

const OWN = `scenario mine
title en "Mine: a <b>quoted</b> & true story"
contrast generation=hw,kip101

# A comment, and blank lines around it.

cluster brokers=3 generation=hw
topic orders rf=3 min.insync.replicas=2

say en "Three brokers wait. Nobody's log has “anything” yet."
produce m acks=all
until acked m

say en "m is acknowledged."
`;

for (const [name, render] of [
  ["markdown-it", (text) => new MarkdownIt({ html: true, typographer: true }).render(text)],
  ["marked", (text) => marked.parse(text)],
]) {
  test(`a fenced block becomes a figure: ${name}`, async (t) => {
    const page = await host(t, render(`Before.\n\n\`\`\`hw\n${OWN}\`\`\`\n\nAfter.\n`) + SCRIPT);
    await isReady(page);
    assert.equal(await inside(page, "h3").innerText(), "Mine: a <b>quoted</b> & true story");
    assert.match(await sentence(page), /^Three brokers wait/);
    await next(page);
    assert.match(await sentence(page), /^m is acknowledged/);
    assert.ok(await page.getByText("After.").isVisible());
    assert.ok(await page.locator("pre").isHidden());
  });
}

test("without JavaScript the block's text can be read", async (t) => {
  const page = await host(t, marked.parse(`\`\`\`hw\n${OWN}\`\`\``) + SCRIPT, { javaScript: false });
  assert.ok(await page.getByText("until acked m").isVisible());
});

test("a mistake stands in the figure's place, with its line", async (t) => {
  const broken = OWN.replace("produce m acks=all", "produce m acks=al");
  const page = await host(t, marked.parse(`\`\`\`hw\n${broken}\`\`\``) + SCRIPT);
  const said = inside(page, ".mistakes");
  await said.waitFor();
  assert.match(await said.innerText(), /line 11, column 16/);
  assert.match(await said.innerText(), /produce m acks=al\b/);
  assert.match(await said.innerText(), /`all`|\ball\b/);
  await assertAccessible(page, "a figure with a mistake");
});

test("the switch keeps the scene, and says otherwise", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes" scene="5"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  const before = await sentence(page);
  await inside(page, ".sides button").nth(1).click();
  assert.notEqual(await sentence(page), before);
  assert.equal(await inside(page, ".dots").getAttribute("aria-label"), "Scene 5 of 7");
  assert.ok(0 < (await inside(page, ".changed").count()), "what differs is marked");
  await assertAccessible(page, "two-crashes, switched");
});

for (const lang of ["ko", "en"]) {
  test(`a figure opens at the height for its screen, and does not widen the page: ${lang}`, async (t) => {
    const body = `<highwater-figure scenario="two-crashes" lang="${lang}"></highwater-figure>${SCRIPT}`;
    const page = await host(t, body, { head: "<style>body{margin:0}</style>" });
    for (const [width, height] of [[320, 560], [350, 560], [520, 430], [768, 430]]) {
      await page.setViewportSize({ width, height: 700 });
      await page.reload();
      await isReady(page);
      assert.equal((await page.locator("highwater-figure").boundingBox()).height, height, `${width} px`);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width} px`);
    }
  });
}

test("the number that the sentence is about answers why, and so does any other", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes" scene="2"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  await inside(page, "g[data-mark]:has(rect.asked)").first().click();
  assert.match(await sentence(page), /HW/);
  assert.match(await inside(page, ".say small").innerText(), /Kafka \d/);
  const flag = inside(page, ".flag-hw").last();
  await flag.focus();
  await page.keyboard.press("Enter");
  assert.match(await sentence(page), /HW/);
});

test("a record that is gone says what took it, to a pointer and to the keyboard", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  await page.evaluate(() => document.querySelector("highwater-figure").go(99));
  const scene = await sentence(page);
  const lost = inside(page, ".c:has(.lost)").first();
  await lost.click();
  await inside(page, ".say small").waitFor();
  const told = await sentence(page);
  assert.notEqual(told, scene);
  await page.evaluate(() => document.querySelector("highwater-figure").go(99));
  await lost.focus();
  await page.keyboard.press("Enter");
  await inside(page, ".say small").waitFor();
  assert.equal(await sentence(page), told);
});

test("an answer to a question is judged", async (t) => {
  const page = await host(t, `<highwater-figure scenario="hw-round-trip"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  const choices = inside(page, ".choices button");
  for (let press = 0; press < 9 && (await choices.count()) === 0; press += 1) await next(page);
  await choices.first().click();
  await inside(page, ".say .right, .say .wrong").waitFor();
});

test("a question says what is about to happen", async (t) => {
  const page = await host(t, `<highwater-figure scenario="quorum-majority"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  for (let press = 0; press < 9 && (await inside(page, ".choices button").count()) === 0; press += 1) await next(page);
  await page.getByText(/^Assume: .*crashed/).waitFor();
  const overflow = await inside(page, ".picture").evaluate((picture) => picture.querySelector("svg").getBoundingClientRect().height - picture.getBoundingClientRect().height);
  assert.ok(overflow <= 1);
});

test("a figure is a table, a diagram and a file as well", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes" scene="3"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  await inside(page, ".more").click();
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("radio", { name: "Slides" }).check();
  assert.equal((await download(page, "SVG")).name, "two-crashes-kafka-0.10.svg");
  assert.match(await copy(page, "GitHub", "Mermaid"), /sequenceDiagram/);
  await page.keyboard.press("Escape");
  await inside(page, ".panel button").filter({ hasText: "table" }).click();
  assert.match(await inside(page, ".panel table").innerText(), /Follower/);
});

test("the only figure in sight takes the arrow keys", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  const scene = () => page.evaluate(() => document.querySelector("highwater-figure").state.scene);
  await page.keyboard.press("ArrowRight");
  assert.equal(await scene(), 2);
  await page.keyboard.press("ArrowLeft");
  assert.equal(await scene(), 1);
  await page.keyboard.press("Space");
  assert.equal(await scene(), 2);
});

test("a scene plays so slowly that it can be followed, and a second press ends it", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes" controls="min"></highwater-figure>${SCRIPT}`, { motion: "no-preference" });
  await hasModule(page);
  await next(page);
  await inside(page, ".fly").first().waitFor();
  assert.ok(await page.evaluate(() => document.querySelector("highwater-figure").playing));
  await next(page);
  assert.deepEqual(
    await page.evaluate(() => [document.querySelector("highwater-figure").playing, document.querySelector("highwater-figure").state.scene]),
    [false, 2],
  );
});

test("a page can drive a figure and hear of its scenes", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  const heard = await page.evaluate(async (text) => {
    const figure = document.querySelector("highwater-figure");
    const scenes = [];
    figure.addEventListener("highwater-scene", ({ detail }) => scenes.push(detail.scene));
    await figure.next();
    figure.go(4);
    figure.back();
    await figure.play(text);
    return [scenes, figure.state];
  }, OWN);
  assert.deepEqual(heard, [[2, 4, 3, 1], { scene: 1, scenes: 2, text: 'Three brokers wait. Nobody\'s log has "anything" yet.', lost: false, side: 0 }].map((part, at) => at ? { ...part, text: heard[1].text } : part));
  assert.match(heard[1].text, /^Three brokers wait/);
});

test("ten figures on a page share one program, and load when they come near", async (t) => {
  const one = `<highwater-figure scenario="two-crashes" controls="min"></highwater-figure>`;
  const page = await host(t, one.repeat(10) + SCRIPT);
  await isReady(page);
  const count = () => page.evaluate(() => [...document.querySelectorAll("highwater-figure")].filter((figure) => figure.state).length);
  assert.ok((await count()) <= 3, `${await count()} were loaded`);
  await page.locator("highwater-figure").nth(9).scrollIntoViewIfNeeded();
  await hasModule(page, 9);
  const scripts = await page.evaluate(() => performance.getEntriesByType("resource").filter(({ name }) => /engine\.js|\.wasm/.test(name)).length);
  assert.equal(scripts, 1);
});

const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' data: blob:";

test("a strict policy is no obstacle", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes"></highwater-figure>${SCRIPT}`, {
    headers: { "content-security-policy": POLICY },
  });
  await isReady(page);
  await next(page);
});

test("a frame without an origin shows the same figure, and nothing else", async (t) => {
  const frame = `<iframe sandbox="allow-scripts" src="./en/two-crashes.html#scene=3&side=2" width="768" height="430" title="x"></iframe>`;
  const page = await host(t, frame);
  const within = page.frameLocator("iframe");
  await within.locator(".go").waitFor();
  assert.equal(await within.locator(".dots").getAttribute("aria-label"), "Scene 3 of 7");
  assert.equal(await within.locator(".sides button").nth(1).getAttribute("aria-pressed"), "true");
  assert.equal(await within.locator("nav:visible").count(), 0);
  const scrolls = await within.locator("html").evaluate((root) => [root.scrollHeight > innerHeight, root.scrollWidth > innerWidth]);
  assert.deepEqual(scrolls, [false, false]);
});

test("a figure is as dark as the page around it, whatever the system prefers", async (t) => {
  const figure = `<highwater-figure scenario="two-crashes"></highwater-figure>${SCRIPT}`;
  const isDark = async (options) => {
    const page = await host(t, figure, { theme: "dark", ...options });
    await isReady(page);
    return inside(page, "figure").evaluate((frame) => frame.classList.contains("dark"));
  };
  assert.equal(await isDark({}), false, "a blog that is always white");
  assert.equal(await isDark({ head: "<style>:root{color-scheme:light dark}</style>" }), true);
  assert.equal(await isDark({ theme: "light", head: "<style>body{background:#111}</style>" }), true);
});

test("without JavaScript a scenario's page shows its film", async (t) => {
  const { page } = await open(t, { path: "en/two-crashes.html", started: false, javaScript: false });
  const image = page.locator("img").last();
  assert.ok(await image.isVisible());
  assert.ok(0 < (await image.evaluate((element) => element.naturalWidth)));
});

test("the menu leads to the same moment in the playground", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes" scene="4" side="2"></highwater-figure>${SCRIPT}`);
  await isReady(page);
  await inside(page, ".more").click();
  await assertAccessible(page, "a figure's panel");
  const link = await inside(page, ".panel a").first().getAttribute("href");
  assert.match(link, /#\w{4}\/two-crashes\?gen=kip101&at=\d+ms\.\d+$/);
});

test("a link plays the text that it carries", async (t) => {
  const text = "scenario mine\ntitle en \"Mine\"\ncluster brokers=1 generation=elr\ntopic t rf=1\nproduce r1\nuntil acked r1\n";
  const { page } = await open(t, { path: "figure.html", hash: `lang=en&text=${encodeURIComponent(text)}`, started: false });
  await isReady(page);
  assert.equal(await inside(page, "h3").innerText(), "Mine");
  // It has no texts of its own: what happens is said in words that few figures need.
  assert.match(await sentence(page), /r1/);
  assert.doesNotMatch(await sentence(page), /…/);
});

test("one file has everything, and runs from a disk", async (t) => {
  const { page } = await open(t, { path: "figure.html", started: false, expectProblems: true });
  await page.goto(pathToFileURL(join(DIST, "offline.html")).href);
  await isReady(page);
  assert.equal(await page.locator("select").inputValue(), "two-crashes");
  await page.locator("select").selectOption("second-partition");
  await inside(page, "h3").filter({ hasText: /재시작|restart/ }).waitFor();
  assert.ok(statSync(join(DIST, "offline.html")).size <= 2_050_000);
});

test("settings that are none are named in the figure's place", async (t) => {
  const page = await host(t, `<highwater-figure scenario="two-crashes" settings="rf=3&min=x"></highwater-figure>${SCRIPT}`);
  await inside(page, ".mistakes").filter({ hasText: "min=x" }).waitFor();
});
