// The manual on the site, under a sub-path, and the examples of its page on embedding.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import MarkdownIt from "markdown-it";
import { parse } from "node-html-parser";

import { publish } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { DIST, useBrowser } from "./browser.mjs";
import { atLeast } from "../support/found.mjs";
import { examplesOf, read } from "../support/manual.mjs";

const { open } = useBrowser({ prefix: "/highwater/", defaults: { started: false } });

const built = (path) => readFileSync(join(DIST, path), "utf8");
const PAGES = readdirSync(join(DIST, "docs"), { recursive: true }).filter((name) => name.endsWith(".html")).map((name) => `docs/${name}`);

test("every link of the manual and of the search leads to a page and its anchor", () => {
  const links = [
    ...PAGES.flatMap((path) => parse(built(path)).querySelectorAll("a[href]").map((link) => [path, link.getAttribute("href")])),
    ...["en", "ko"].flatMap((lang) => JSON.parse(built(`search/${lang}.json`)).map(({ address }) => ["search", address])),
  ];
  assert.ok(links.length > 2000);
  const dead = links.filter(([from, href]) => {
    const { host, pathname, hash } = new URL(href, `http://site/${from}`);
    if (host !== "site") return false;
    const html = built(pathname);
    return hash !== "" && !hash.includes("=") && !html.includes(` id="${decodeURIComponent(hash.slice(1))}"`);
  });
  assert.deepEqual(dead, []);
});

test("the header leads to the manual in the reader's language, and the switch keeps the section", async (t) => {
  const { page } = await open(t, { path: "index.html", lang: "ko", started: true });
  await page.getByRole("link", { name: "매뉴얼" }).click();
  await page.locator(".contents").getByRole("link", { name: "호환성" }).click();
  await page.getByText("영어로만 제공됩니다").waitFor();
  await page.locator(".contents").getByRole("link", { name: "내 클러스터", exact: true }).click();
  await page.getByRole("link", { name: "English" }).click();
  await page.getByRole("heading", { name: "My cluster", level: 1 }).waitFor();
  await page.goto(new URL("before.html?lang=ko#for-scripts", page.url()).href);
  await page.locator("h2:has(:target)", { hasText: "스크립트에서" }).waitFor();
});

test("every whole scenario is a figure that plays, beside its text", async (t) => {
  for (const path of atLeast(3, PAGES.filter((path) => built(path).includes("<highwater-figure data-source") && !built(path).includes('class="untranslated"')))) {
    const { page, close } = await open(t, { path });
    for (const figure of atLeast(1, await page.locator("highwater-figure").all())) {
      await figure.scrollIntoViewIfNeeded();
      await figure.locator(".go").waitFor();
      for (const side of [0, 1]) {
        await figure.evaluate((element, side) => element.choose(side), side);
        assert.equal(await figure.locator(".notice.warning").count(), 0, path);
      }
      assert.ok(await figure.evaluate((element) => element.previousElementSibling.checkVisibility()), path);
    }
    await close();
  }
  const { page } = await open(t, { path: "docs/ko/tutorial.html" });
  await page.getByRole("link", { name: "편집기에서 열기" }).last().click();
  await page.locator(".cm-line", { hasText: "contrast acks=1,all" }).waitFor();
  await page.locator(".go").first().waitFor();
});

for (const [path, width, theme] of [["docs/embedding.html", 390, "dark"], ["docs/ko/hazards.html", 1366, "light"], ["docs/ko/cli.html", 320, "light"]]) {
  test(`${path} fits ${width} px and is accessible`, async (t) => {
    const { page } = await open(t, { path, width, theme });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await assertAccessible(page, path);
  });
}

test("a report that mentions the hazards links to them", async (t) => {
  const { page } = await open(t, { path: "before.html", lang: "ko" });
  await page.locator("textarea").first().fill("Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=2\n\tTopic: a\tPartition: 0\tLeader: none\tReplicas: 1\tIsr: \tElr: 2,3\tLastKnownElr: 1");
  await page.locator("button.primary").click();
  await page.locator("#findings > summary").click();
  const [manual] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name: "주의 사항" }).click()]);
  await manual.locator("h2:has(:target)", { hasText: "장애 중" }).waitFor();
});

const examples = (language) => examplesOf("docs/embedding.md").filter((example) => example.language === language).map(({ text }) => text);

test("the HTML and Markdown of the page on embedding work in another site", async (t) => {
  const { page } = await open(t, { path: "docs/index.html" });
  const site = new URL("..", page.url()).href;
  await page.context().route("**/my.hw", (route) => route.fulfill({ body: read("web/tests/hosts/post.hw") }));
  const [script, ...snippets] = [...examples("html"), ...examples("markdown").map((text) => new MarkdownIt().render(text))]
    .map((html) => html.replace(/(https:\/\/example\.org)?\/highwater\//g, site));
  for (const html of snippets) {
    const post = await publish(t, page, script + html);
    if (html.includes("<img")) await post.waitForFunction(() => document.images[0].naturalWidth > 0);
    else if (/<iframe|<highwater-play/.test(html)) await post.frameLocator("iframe").locator(".d-row").first().waitFor();
    else await post.locator(".go").nth(html.includes("my.hw") ? 1 : 0).waitFor();
    await post.close();
  }
});

test("its script, its link and its entry of library.json are right", async (t) => {
  const { page } = await open(t, { path: "en/two-crashes.html" });
  await page.locator(".go").waitFor();
  await page.evaluate(`(async () => { ${examples("js")[0]} })()`);
  await page.locator("highwater-share dialog").waitFor();
  await page.waitForFunction(() => document.querySelector("highwater-figure").state?.scenes < 3);

  await page.goto(new URL(`../${examples("text").at(-1).trim()}`, page.url()).href);
  await page.waitForFunction(() => document.querySelector("[data-testid=scrubber]")?.value === "16");
  assert.equal(await page.getByTestId("notice").isVisible(), false);

  const shown = JSON.parse(examples("json")[0]);
  const entry = JSON.parse(built("library.json")).scenarios.find(({ slug }) => slug === shown.slug);
  assert.deepEqual(Object.keys(shown).sort(), Object.keys(entry).sort());
  for (const key of Object.keys(shown).filter((key) => !JSON.stringify(shown[key]).includes("…"))) assert.deepEqual(shown[key], entry[key]);
});
