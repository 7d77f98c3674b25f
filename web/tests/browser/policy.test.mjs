// Every page under the Content Security Policy of docs/embedding.md. A violation is a console error, which fails the test.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { DIST, useBrowser } from "./browser.mjs";
import { atLeast } from "../support/found.mjs";
import * as reader from "./reader.mjs";

const [policy] = /^default-src .*/m.exec(readFileSync(new URL("../../../docs/embedding.md", import.meta.url), "utf8"));
const { open } = useBrowser({ headers: { "content-security-policy": policy } });

test("the nginx example sends this policy", () => {
  assert.ok(readFileSync(new URL("../../../docs/deployment.md", import.meta.url), "utf8").includes(`Content-Security-Policy "${policy}";`));
});

test("the manual has its figures and its search", async (t) => {
  const { page } = await open(t, { path: "docs/scenario-language.html", started: false });
  await page.locator("highwater-figure").first().scrollIntoViewIfNeeded();
  await page.locator(".go").first().waitFor();
  await page.getByRole("searchbox").fill("rebalance");
  await page.locator(".results a").first().waitFor();
});

test("the workbench draws, answers and searches", async (t) => {
  const { page } = await open(t, { lang: "en", hash: "two-crashes" });
  await page.getByTestId("tradeoff").waitFor();
  await reader.toEnd(page);
  const group = page.locator("[data-testid=diagram] g[style*=translate]").first();
  assert.notEqual(await group.evaluate((element) => getComputedStyle(element).transform), "none");
  await reader.ask(page, "ask-inspect", "The whole cluster");
  await page.getByTestId("show-more").selectOption("comparing");
  await reader.toResult(page);
  await page.getByTestId("ask-compare").click();
  await page.locator(".answered table").first().waitFor();
  await reader.press(page, "search");
  await page.getByTestId("search-answer").locator("h3").waitFor();
});

test("before.html reports", async (t) => {
  const { page } = await open(t, { path: "before.html", started: false });
  await page.locator("#example").click();
  await page.locator("#answer h2").waitFor();
});

test("offline.html starts although its inline script is blocked", async (t) => {
  const { page, problems } = await open(t, { path: "offline.html", started: false, expectProblems: true });
  await page.locator(".go").waitFor();
  assert.deepEqual(problems.map((problem) => /inline (script|style)/.exec(problem)?.[1]), ["style", "script", "script"]);
});

test("every other page starts", async (t) => {
  const paths = readdirSync(DIST, { recursive: true })
    .filter((path) => path.endsWith(".html") && !["workbench.html", "before.html", "offline.html"].includes(path));
  assert.ok(paths.length > 250);
  const { page, problems } = await open(t, { path: "before.html", started: false, expectProblems: true });
  const site = page.url();
  // The pages of scenarios and recordings come from one template each, so every tenth stands for them.
  const isGenerated = (path) => /^(docs|en|ko|played)\/(?!(index|learn|library)\.html)/.test(path);
  for (const path of atLeast(30, paths.filter((path, index) => !isGenerated(path) || index % 10 === 0))) {
    await page.goto(new URL(path, site).href);
    if (path.startsWith("played/")) {
      assert.equal(await page.evaluate(() => getComputedStyle(document.querySelector("table")).borderCollapse), "collapse", path);
    } else if (path === "index.html") {
      await page.getByTestId("summary").click();
      await page.getByTestId("tradeoff").waitFor();
    } else if (path === "write.html") {
      await page.getByTestId("start-figure").click();
      await page.getByTestId("share").click();
      await page.getByRole("radio", { name: "velog" }).check();
      await page.locator("dialog img").evaluate((image) => image.decode());
    } else if (path.endsWith("library.html") || path.startsWith("docs/")) {
      await page.getByRole("searchbox").waitFor();
    } else {
      const scene = await page.evaluate(async () => {
        const figure = document.querySelector("highwater-figure");
        await figure.next();
        return figure.state?.scene;
      });
      assert.ok(scene >= 1, path);
    }
    assert.deepEqual(problems, [], path);
  }
});
