// The header, the library's cards, the chapters' challenges, and released addresses of the front page.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { UNLISTED } from "./unlisted.mjs";

const { open } = useBrowser({ prefix: "/notes/highwater/" });

const visit = async (t, path, options) => (await open(t, { path, started: false, ...options })).page;

for (const [lang, locale, names] of [
  ["en", "ko-KR", ["Playground", "Learn", "Library", "My cluster", "Write", "Manual"]],
  ["ko", "en-US", ["플레이그라운드", "배우기", "라이브러리", "내 클러스터", "작성", "매뉴얼"]],
]) {
  test(`the header leads through the site and keeps the language: ${lang}`, async (t) => {
    const page = await visit(t, `${lang}/two-crashes.html`, { locale, width: 320 });
    const landmarks = ["[data-testid=diagram]", "#partitions", ".library", "#question", "[data-testid=start-post]", ".manual"];
    const links = page.locator(".site-header nav:visible a");
    for (const [index, landmark] of landmarks.entries()) {
      await links.nth(index).click();
      await page.locator(landmark).waitFor();
      assert.deepEqual(await links.allInnerTexts(), names);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 320, names[index]);
    }
  });
}

test("released addresses of the front page lead to their content", async (t) => {
  const page = await visit(t, "icon.svg");
  const site = new URL(".", page.url()).href;
  for (const [from, to, landmark] of [
    ["", "", "[data-testid=diagram]"],
    ["#two-crashes?gen=hw&at=12", "#", "[data-testid=diagram]"],
    ["en/index.html#two-crashes", "workbench.html#", "[data-testid=diagram]"],
    ["#vanish", "learn-failures.html?lang=ko#vanish", "#vanish:target"],
    ["index.html?lang=en#words", "en/learn.html#words", "#words:target"],
    ["en/index.html#epoch", "en/learn-failures.html#epoch", "#epoch:target"],
    ["?lecture", "learn.html?lecture", ".lecture .go"],
    ["?lecture&lang=en#last", "en/learn-failures.html?lecture", ".lecture [scenario=last-replica-standing]"],
    ["#library", "library.html", ".library"],
    ["en/index.html#library", "en/library.html", ".library"],
  ]) {
    await page.goto("about:blank");
    await page.goto(site + from, { waitUntil: "commit" });
    await page.locator(landmark).waitFor();
    assert.ok(page.url().startsWith(site + to), `${from} led to ${page.url()}`);
  }
});

test("each chapter of part 2 ends with a challenge that opens in the playground", async (t) => {
  const page = await visit(t, "en/learn-failures.html");
  const challenges = await page.locator("section > .challenge:last-child")
    .evaluateAll((links) => links.map((link) => [link.href, link.lastChild.textContent.trim()]));
  assert.equal(challenges.length, 6);
  for (const [href, goal] of challenges) {
    await page.goto(href);
    assert.ok((await page.getByTestId("challenge").innerText()).includes(goal), goal);
  }
});

for (const theme of ["light", "dark"]) {
  test(`every card of the library has a thumbnail and opens its scenario: ${theme}`, async (t) => {
    const page = await visit(t, "en/library.html", { theme });
    const { scenarios } = await page.evaluate(async () => (await fetch("../library.json")).json());
    const decoded = await page.locator(".library img").evaluateAll((images) =>
      Promise.all(images.map((image) => Object.assign(image, { loading: "eager" }).decode())));
    assert.equal(decoded.length + (await page.locator(".variants a").count()), scenarios.length - UNLISTED.length);
    await assertAccessible(page, "the library");
    await page.locator(".library li").first().click({ position: { x: 20, y: 20 } });
    await page.waitForURL(`**/${scenarios[0].page.en}`);
  });
}
