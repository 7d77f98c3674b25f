// The Share dialog. What it copies is pasted into a page of another origin and played there.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { deflateSync } from "node:zlib";

import MarkdownIt from "markdown-it";

import { allowLocalLinks, copy, download, publish, SETUP, template, WRITE, write } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { DIST, useBrowser } from "./browser.mjs";

const { open } = useBrowser({ ...WRITE, prefix: "/tools/highwater/" });
const markdown = new MarkdownIt({ html: true, typographer: true });

const shows = (page, selector, hasText) => page.locator(selector, { hasText }).waitFor();

async function shareFigure(page) {
  await page.locator(".more").click();
  await page.locator(".panel [aria-haspopup]").click();
}

test("from a blank editor to an embed that plays in another page, also on a phone", async (t) => {
  const { page } = await open(t);
  await template(page, "Blank");
  await page.keyboard.type(`${SETUP}say "Before."\nproduce m\nuntil acked m\nsay "Acknowledged."\n`);
  await page.getByTestId("share").click();
  assert.equal(await page.getByLabel("Start at scene 2").isChecked(), false);
  const post = await publish(t, page, await copy(page, "Tistory", "iframe"));
  const frame = post.frameLocator("iframe");
  await shows(frame, ".say", "Before.");
  await frame.locator(".go").click();
  await shows(frame, ".say", "Acknowledged.");
  await post.setViewportSize({ width: 390, height: 800 });
  assert.deepEqual(await frame.locator("highwater-figure.narrow").boundingBox(), await post.locator("iframe").boundingBox());
});

test("an author's text stays text in every snippet", async (t) => {
  const text = '</iframe><i id="x">]](a) ``` {{b}} &lt; $c$ *d* 100% + \\ 한글';
  const { page } = await open(t);
  await write(page, `${SETUP}title ${JSON.stringify(text)}\n\nsay ${JSON.stringify(text)}`);
  await page.getByTestId("share").click();
  const title = (root) => root.locator("h3").textContent();
  for (const [destination, alternative, read] of [
    ["Tistory", "iframe", (post) => title(post.frameLocator("iframe"))],
    ["velog", undefined, (post) => post.locator("a").textContent()],
    ["GitHub", undefined, (post) => post.locator("a img").getAttribute("alt")],
    ["own site", undefined, title],
    ["own site", "Markdown block", title],
  ]) {
    const snippet = await copy(page, destination, alternative);
    const post = await publish(t, page, markdown.render(snippet));
    assert.equal(await read(post), text, snippet);
    assert.equal(await post.locator("#x").count(), 0, snippet);
    if (alternative === "Markdown block") await shows(page, ".warning", "Jekyll");
    else assert.doesNotMatch(snippet, /\{\{/);
    await post.close();
  }
});

test("a figure on another site shares its settings, side and scene, and loads the dialog only then", async (t) => {
  const { page } = await open(t, { path: "before.html" });
  const script = `<script src="${new URL("figure.js", page.url())}"></script>`;
  const post = await publish(t, page, `${script}<highwater-figure lang="en" scenario="two-crashes" settings="rf=4" side="2" scene="3"></highwater-figure>`);
  const state = (page) => Promise.all([".say", ".stage", ".sides [aria-pressed=true]"].map((selector) => page.locator(selector).textContent()));
  const expected = await state(post);
  assert.equal(await post.locator("script[src*=share]").count(), 0);
  await shareFigure(post);
  await post.getByLabel("Start at scene 3").check();
  await page.goto(await copy(post, "Notion"));
  assert.deepEqual(await state(page), expected);
  assert.deepEqual(await state(await publish(t, page, await copy(post, "own site"))), expected);
  assert.match(await copy(post, "own site", "Markdown block"), /^```hw\n/);
  await shows(post, ".warning", "starts at the first scene");
  await post.getByLabel("Add my settings").check();
  assert.match(await post.locator("details[open] textarea").inputValue(), /^```hw .*side=2 scene=3 settings=rf=4/);
  assert.match(await copy(post, "GitHub", "Mermaid"), /^```mermaid\nsequenceDiagram/);
  await post.keyboard.press("Escape");
  await post.locator(".panel [aria-haspopup]:focus").waitFor();
});

test("the playground shares its run as an element and as pictures, however long its text", async (t) => {
  const text = encodeURIComponent(`${SETUP}# ${String.fromCharCode(...Array.from({ length: 2100 }, (_, index) => 0xac00 + index))}\nproduce m\nuntil acked m\n`);
  const { page } = await open(t, { path: "index.html", hash: `own-text?rf=2&at=3&text=${text}`, started: true });
  await page.getByTestId("share").click();
  await allowLocalLinks(page);
  await shows(page, ".warning", "more than 2,000");
  const frame = (await publish(t, page, await copy(page, "own site"))).frameLocator("iframe");
  assert.match(await frame.getByTestId("open-full").getAttribute("href"), /own-text\?rf=2&at=20ms\.1$/);
  await copy(page, "Naver");
  for (const type of ["PNG", "GIF"]) {
    const { name, content } = await download(page, type);
    assert.equal(name, `mine.${type.toLowerCase()}`);
    assert.ok(content.subarray(0, 4).includes(type));
  }
  await page.keyboard.press("Escape");
  await page.getByTestId("share").click();
  await page.locator("dialog img").waitFor();
  await assertAccessible(page, "the Share dialog");
});

test("an address that readers can't reach is pointed out, and can be replaced", async (t) => {
  const { page } = await open(t, { path: "figure.html", expectProblems: true });
  await shareFigure(page);
  await shows(page, ".address", "can't reach 127.0.0.1");
  for (const [address, note] of [["localhost:8080", "can't reach"], ["http://example.org", "without HTTPS"], ["my blog", "not a web address"], ["example.org/hw/index.html", "now use"]]) {
    await page.getByLabel("Public address").fill(address);
    await shows(page, ".address", note);
  }
  assert.match(await copy(page, "Link"), /^https:\/\/example.org\/hw\/figure.html#scenario=two-crashes&/);

  await page.goto(pathToFileURL(join(DIST, "offline.html")).href);
  await shareFigure(page);
  await shows(page, ".address", "공개 주소에 배포한");
  assert.equal(await page.locator("script[src*=share]").count(), 0, "the file has the dialog inline");
});

test("without a public address, every destination has a download and no dead link", async (t) => {
  const { page } = await open(t, { path: "en/acks-and-a-crash.html" });
  await shareFigure(page);
  await page.getByRole("radio", { name: "Obsidian" }).waitFor();
  const destinations = await page.getByRole("radio").all();
  assert.equal(destinations.length, 9);
  for (const destination of destinations) {
    await destination.check();
    assert.ok(await page.getByRole("button", { name: "↓" }).first().isVisible());
    assert.doesNotMatch(await page.locator(".steps").textContent(), /127\.0\.0\.1/);
  }
  await page.goto(await page.getByRole("link", { name: "GitHub Pages" }).getAttribute("href"));
  await shows(page, "h2", "GitHub Pages");
});

test("a picture is named after its side, or has both", async (t) => {
  const { page } = await open(t, { path: "en/acks-and-a-crash.html" });
  await shareFigure(page);
  await page.getByRole("radio", { name: "Slides" }).check();
  assert.equal((await download(page, "SVG")).name, "acks-and-a-crash-acks-all.svg");
  await page.getByRole("radio", { name: "acks=1" }).check();
  const other = await download(page, "SVG");
  assert.equal(other.name, "acks-and-a-crash-acks-1.svg");
  assert.doesNotMatch(other.content.toString(), /acks=all/);
  await page.getByLabel("Both sides").check();
  assert.match((await download(page, "SVG")).content.toString(), />acks=1<[^]*>m2 lost<[^]*>acks=all<[^]*>m2 kept<[^]*Gain/);
  for (const type of ["PNG", "GIF"]) {
    const { name, content } = await download(page, type);
    assert.equal(name, `acks-and-a-crash-both.${type.toLowerCase()}`);
    assert.ok(content.subarray(0, 4).includes(type));
  }
  await page.getByLabel("Narrow").check();
  const { content: png } = await download(page, "PNG");
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
  assert.ok(width === 720 && height > width, `${width} × ${height}`);
});

test("a link has its text compressed, and is refused if that is truncated or too long", async (t) => {
  const text = `${readFileSync(join(DIST, "scenarios/course/minimum-in-sync.hw"), "utf8").split("\nlesson")[0]}say "Mine."`;
  const { page } = await open(t, { path: "figure.html", hash: new URLSearchParams({ text }).toString() });
  await shareFigure(page);
  const link = await copy(page, "Link");
  t.diagnostic(`${link.length} characters`);
  assert.ok(link.length <= 4530 / 2);
  const tooLong = deflateSync("#".repeat(20e6)).toString("base64url");
  for (const [address, selector, expected] of [
    [`${link}&scene=99`, ".say", "Mine."],
    [link.slice(0, 900), ".mistakes", "incomplete"],
    [link.replace(/#.*/, `#lang=en&z=${tooLong}`), ".mistakes", "more than 250"],
    [link.replace(/figure.html.*/, `?lang=en#own-text?z=${tooLong}`), "main", "more than 250"],
  ]) {
    await page.goto("about:blank");
    await page.goto(address);
    await shows(page, selector, expected);
  }
});
