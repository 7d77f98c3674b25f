// Addresses, links and the figure's API as released at fdaeafd.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { DIST, useBrowser } from "./browser.mjs";
import { position } from "./reader.mjs";

const { open } = useBrowser();
const released = (name) => readFileSync(new URL(`../../compat/fdaeafd/${name}`, import.meta.url), "utf8").trim();

test("every released address exists", () => {
  const addresses = released("addresses.txt").split("\n");
  assert.ok(addresses.length > 400);
  assert.deepEqual(addresses.filter((address) => !existsSync(join(DIST, address))), []);
});

test("library.json keeps its keys", () => {
  const [first] = JSON.parse(readFileSync(join(DIST, "library.json"), "utf8")).scenarios;
  const keys = "slug title about lesson questions errors kips releases page picture film workbench".split(" ");
  assert.deepEqual(keys.filter((key) => !(key in first)), []);
});

test("released links open at their position", async (t) => {
  const links = released("links.txt").split("\n").filter((_, row) => row % 8 === 1);
  for (const [hash] of links.map((row) => row.split(" "))) {
    const { page } = await open(t, { hash });
    assert.equal(await position(page), Number(/at=(\d+)/.exec(hash)[1]), hash);
    assert.ok(await page.getByTestId("notice").isHidden(), hash);
  }
});

test("the figure keeps its attributes, methods and events", async (t) => {
  const body = `<!doctype html><title>A note</title><link rel="icon" href="data:,">
    <highwater-figure scenario="two-crashes" scene="2" side="2" lang="en" theme="dark"></highwater-figure>
    <highwater-figure src="mine.hw" settings="min=1" lang="ko"></highwater-figure>
    <script src="figure.js" defer></script>`;
  const text = released("scenarios/acks-min-isr.hw");
  const prepare = async (page) => {
    await page.route("**/note.html", (route) => route.fulfill({ body, contentType: "text/html" }));
    await page.route("**/mine.hw", (route) => route.fulfill({ body: text }));
  };
  const { page } = await open(t, { path: "note.html", prepare, started: false, height: 1400 });
  const figures = page.locator("highwater-figure");
  for (const index of [0, 1]) await figures.nth(index).locator(".go").waitFor();
  assert.equal(await figures.first().locator("figure.dark").count(), 1);
  const second = await figures.nth(1).evaluate((figure) => figure.state);
  assert.equal(second.side, 0);
  assert.match(second.text, /프로듀서/);

  const { state, scenes, mistake } = await figures.first().evaluate(async (figure, text) => {
    const seen = { state: figure.state, scenes: [] };
    document.addEventListener("highwater-scene", ({ detail }) => seen.scenes.push(detail.scene));
    document.addEventListener("highwater-mistake", ({ detail }) => (seen.mistake = detail));
    await figure.next();
    figure.back();
    figure.go(6);
    await figure.play("scenario x\nnonsense");
    const block = document.body.appendChild(document.createElement("pre"));
    Object.assign(block, { className: "language-hw", textContent: text });
    window.highwater.upgrade(document.body);
    return structuredClone(seen);
  }, text);
  assert.deepEqual([state.scene, state.scenes, state.side, state.lost], [2, 7, 1, false]);
  assert.match(state.text, /m2/);
  assert.deepEqual(scenes, [3, 2, 6]);
  assert.equal(typeof mistake.title, "string");
  assert.ok(mistake.mistakes.length >= 2 && mistake.mistakes.every((part) => typeof part === "string"));
  await figures.nth(2).locator(".go").waitFor();
});
