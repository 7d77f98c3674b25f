// A reload, a link and an export show what the user saw. `stored.rs` of the playground's tests tries many more cases.

import assert from "node:assert/strict";
import { test } from "node:test";

import { copy, download } from "./author.mjs";
import { STARTED, useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { path: "", hash: "playground?kafka=4.4", lang: "en", width: 1366, height: 768 } });

const text = (page, id) => page.getByTestId(id).innerText();
const click = (page, id) => page.getByTestId(id).click();
const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();
const resultLines = (page) => page.getByTestId("result").locator("> p").allInnerTexts();

/** Reloads the page once its address has the last change. */
async function reload(page, pattern) {
  assert.ok(await reader.comes(page, () => pattern.test(page.url())), page.url());
  await page.reload();
  await page.locator(STARTED).first().waitFor();
}

/** The words in the picture that Share saves. */
async function sharedPicture(page) {
  await page.getByRole("radio", { name: "Slides" }).check();
  const { content } = await download(page, "↓ SVG");
  return content.toString().replaceAll(/<[^>]+>|\s+/g, "");
}

test("the result of a zone cut is in its link, its embed and its picture", async (t) => {
  const { page } = await open(t);
  await reader.shape(page, { brokers: 4, partitions: 2, "sites-two": true });
  await page.getByTestId("menu-0").press("Enter");
  await click(page, "rack-link-b");
  await reader.toSecond(page, 100);
  await reader.toResult(page);
  const lines = await resultLines(page);
  assert.equal(lines.length, 2);
  await click(page, "share");
  const { hash } = new URL(await copy(page, "Link"));
  assert.ok((await sharedPicture(page)).includes(lines.join("").replaceAll(/\s+/g, "")));
  for (const query of [{}, { embed: "1" }]) {
    const other = await open(t, { hash, query });
    await other.page.getByTestId("result").waitFor();
    assert.deepEqual(await resultLines(other.page), lines);
    await other.close();
  }
});

test("a remedy leaves the result and Why? in place, and both survive a reload", async (t) => {
  const { page } = await open(t, { hash: "kip101-loss" });
  await reader.toResult(page);
  const lines = await resultLines(page);
  await click(page, "prevent");
  await shows(page, "remedy", "no record is lost");
  await reload(page, /open=remedy/);
  await shows(page, "remedy", "no record is lost");
  assert.deepEqual(await resultLines(page), lines);
  await click(page, "share");
  assert.ok((await sharedPicture(page)).includes(lines[0].replaceAll(/\s+/g, "")));
  await page.keyboard.press("Escape");
  await click(page, "result-why");
  const cause = await text(page, "cause");
  await reload(page, /open=why/);
  assert.equal(await text(page, "cause"), cause);
});

test("two designs keep their letters and their settings through a stress cell and a reload", { timeout: 120_000 }, async (t) => {
  const { page } = await open(t);
  const headline = "A recovers by itself when any zone fails. B stops if zone a fails.";
  for (const id of ["summary", "design-three", "pin", "design-two", "show-stress"]) await click(page, id);
  await shows(page, "stress-column", "setup B");
  await shows(page, "stress-4-3", "%");
  await click(page, "stress-4-3");
  await shows(page, "watching", "This run has min.insync.replicas=3.");
  assert.equal(await page.getByTestId("min-isr").inputValue(), "2");
  await click(page, "show-failures");
  await shows(page, "tradeoff", headline);
  await click(page, "stop-watching");
  await click(page, "reference-zone-power-cut-a");
  await reload(page, /edit=a/);
  await shows(page, "tradeoff", headline);
  await shows(page, "own-column", /^A/);
});

test("the level of detail and the language survive a reload, and Back still returns to the earlier run", async (t) => {
  const { page } = await open(t, { hash: "disk-dies?kafka=4.4", query: { details: "1" }, pool: null });
  const first = await text(page, "title");
  await reader.fail(page, "power-cut");
  await page.getByTestId("detail").selectOption("requests");
  await page.goBack();
  await shows(page, "title", first);
  await click(page, "lang-ko");
  await reload(page, /view=detailed&lang=ko/);
  assert.deepEqual([await page.getByTestId("detail").inputValue(), await page.locator("html").getAttribute("lang")], ["requests", "ko"]);
  await click(page, "share");
  assert.match(await copy(page, "링크"), /\?lang=ko&view=detailed#/);
});
