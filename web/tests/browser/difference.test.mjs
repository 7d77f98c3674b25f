// The front page as a newcomer gets it: a failure holds at its result, and a changed setting shows two runs.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { path: "", lang: "en", width: 1366, height: 768 } });
const PHONE = { width: 390, height: 664, touch: true };
const MOVING = { motion: "no-preference", held: true };

const text = (page, id) => page.getByTestId(id).innerText();
const click = (page, id) => page.getByTestId(id).click();
const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();
const pictures = (page) => page.getByTestId(/^(before-)?diagram$/).evaluateAll((all) => all.map((it) => it.ariaLabel));

/** The description has the ISR of each partition that is drawn. */
async function drawsOnly(page, partition) {
  const drawn = async () => (await pictures(page)).join().match(/(?<=orders-)\d(?=, \d in sync)/g)?.join();
  assert.ok(await reader.comes(page, async () => (await drawn()) === String(partition)), await drawn());
}

const { assertInView } = reader;

test("the crash holds at its result; a drag shows both runs at once, and its release plays them before their result", async (t) => {
  const { page } = await open(t, MOVING);
  await click(page, "crash-leader");
  await page.clock.runFor(30_000);
  await shows(page, "result", /No record is lost.*wait 10 s, and then resume by themselves/);
  await shows(page, "next", "the same crash with acks=1");

  const { x, y, width, height } = await page.getByTestId("rf").boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 4, y + height / 2);
  await page.getByTestId("before-diagram").waitFor();
  const held = await reader.position(page);
  await page.mouse.up();
  await page.getByTestId("result").waitFor({ state: "detached" });
  await page.clock.runFor(30_000);
  await shows(page, "result", "2×");
  assert.equal(await reader.position(page), held);
  await click(page, "play");
  assert.ok(await reader.comes(page, async () => (await reader.position(page)) < held));
});

test("Before outlasts further changes, and is in the link and in undo", async (t) => {
  const { page } = await open(t);
  await reader.toFirstResult(page);
  await click(page, "acks-1");
  await page.getByTestId("rf").fill("4");
  await shows(page, "before-heading", /RF 3, acks=all.*#J kept/);
  await assertInView(page, ["before-diagram", "diagram", "result"], "side by side");
  const both = await pictures(page);
  assert.ok(await reader.comes(page, () => page.url().includes("rf=4")));
  const linked = await open(t, { hash: new URL(page.url()).hash, motion: "no-preference" });
  assert.deepEqual([await pictures(linked.page), await text(linked.page, "result")], [both, await text(page, "result")]);
  for (const leave of [() => click(page, "close-before"), () => reader.fail(page, "disk-dies")]) {
    await leave();
    await page.getByTestId("before-diagram").waitFor({ state: "detached" });
    assert.equal(await page.getByTestId("rf").inputValue(), "4");
    await click(page, "undo");
    await page.getByTestId("before-diagram").waitFor();
    assert.deepEqual(await pictures(page), both);
  }
});

test("on a phone, the page grows with five replicas", async (t) => {
  const { page } = await open(t, { ...PHONE, hash: "first-two-disks-die?kafka=4.4&rf=4" });
  await page.getByTestId("rf").fill("5");
  await reader.shown(page);
  assert.ok(await page.locator(".stage-frame").evaluate((frame) => frame.scrollHeight <= frame.clientHeight));
  await page.getByTestId("menu-4").tap();
  await page.locator(".menu").waitFor();
});

test("the summary opens the table, and the level of detail is remembered", async (t) => {
  const { page } = await open(t);
  await click(page, "summary");
  await page.getByTestId("failure-table").waitFor();
  await page.getByTestId("detail").selectOption("charts");
  await page.getByTestId("chart-isr").waitFor();
  await page.reload();
  await page.getByTestId("chart-isr").waitFor();
});

test("a press on off leaves unclean election off", async (t) => {
  const { page } = await open(t);
  await click(page, "unclean-off");
  await reader.shown(page);
  assert.equal(await page.getByTestId("unclean-off").getAttribute("aria-pressed"), "true");
});

test("a disk that the user destroys dies in both runs", async (t) => {
  const { page } = await open(t, { hash: "playground?kafka=4.4", held: true });
  await click(page, "menu-0");
  await assertInView(page, ["broker-destroy-disk", "broker-menu-close"], "the menu");
  await click(page, "broker-destroy-disk");
  await page.getByTestId("rf").fill("1");
  await reader.toResult(page);
  await shows(page, "heading", "everything lost");
  await shows(page, "before-diagram", "disk failed");
});

test("the link below a library figure carries the reader's choice", async (t) => {
  const { page } = await open(t, { path: "en/too-many-consumers.html", started: false });
  await page.getByText("consumers=8", { exact: true }).click();
  await page.locator("main > nav a[href*='consumers=8']").click();
  await page.getByTestId("power-g8").waitFor();
});

test("a failure on a large cluster opens one partition, and the play controls stay on the screen", async (t) => {
  const { page } = await open(t);
  await click(page, "more");
  await reader.shape(page, { brokers: 6, partitions: 6, consumers: 4, "sites-three": true });
  await reader.fail(page, "zone-power-cut");
  await reader.toResult(page);
  await assertInView(page, ["open-partition-5", "diagram", "result", "play"], "six partitions");
  await click(page, "open-partition-4");
  await drawsOnly(page, 4);
  await assertAccessible(page, "six partitions");
});

for (const [name, options] of [["a phone", PHONE], ["a laptop with Details", { query: { details: "1" } }]]) {
  test(`on ${name}, a large running cluster keeps its consumers, the opened partition and the play controls`, async (t) => {
    const { page } = await open(t, { ...options, hash: "playground?kafka=4.4" });
    // On a phone, the settings follow a picture that is higher than the screen.
    const inView = { withSettings: options !== PHONE };
    await reader.shape(page, { brokers: 6, partitions: 6, consumers: 4 });
    await click(page, "open-partition-3");
    await click(page, "power-3");
    await drawsOnly(page, 3);
    await shows(page, "diagram", /P0 P1|orders-0, orders-1/);
    await assertInView(page, ["play"], "one partition", inView);
    await click(page, "open-partitions");
    await page.locator("[data-testid=diagram][aria-label*=orders-3][aria-label*=orders-0]").waitFor();
    await assertInView(page, ["play"], "all partitions", inView);
  });
}

test("Compare shows the previous and the present settings as two runs, and then another release", async (t) => {
  const { page } = await open(t, { hash: "playground?kafka=4.4", query: { details: "1" } });
  await click(page, "acks-1");
  await reader.show(page, "comparing");
  await shows(page, "before-heading", "acks=all");
  await reader.toResult(page);
  await assertInView(page, ["before-diagram", "diagram", "result"], "Compare");
  await page.getByTestId("compare-with").filter({ hasText: "2.8" }).click();
  await shows(page, "before-heading", "2.8");
  await assertAccessible(page, "Compare");
  await click(page, "undo");
  await shows(page, "before-heading", "acks=all");
});

test("a finding neither draws nor scores the links that its script cuts", async (t) => {
  const { page } = await open(t, { hash: "playground?kafka=4.4&acks=1" });
  await click(page, "find-worst");
  await click(page, "to-result");
  await shows(page, "result", "1 acknowledged record is lost");
  assert.doesNotMatch(await text(page, "result"), /Writes/);
  await shows(page, "diagram", "2 in sync");
  assert.match(await page.getByTestId("script").textContent(), /^cut /m);
  // The script idles for 41 s, and has its cuts just before the end.
  await reader.seek(page, Math.floor((await reader.length(page)) * 0.98));
  const cuts = page.locator("[data-testid=diagram] .d-link.d-stalled");
  assert.equal(await cuts.count(), 0);
  // They decide what follows from the user's own action.
  await click(page, "power-2");
  await cuts.first().waitFor({ state: "attached" });
});

test("before any fault, a change gets no verdict but a failure to try", async (t) => {
  const { page } = await open(t, { ...PHONE, hash: "playground?kafka=4.4" });
  await click(page, "acks-1");
  await shows(page, "unfinished", /^Nothing has failed yet, so acks=1 /);
  await assertInView(page, ["clearer"], "the suggestion");
});

test("on a phone, closing Why? brings the pictures back into view", async (t) => {
  const { page } = await open(t, PHONE);
  await reader.toFirstResult(page);
  await click(page, "acks-1");
  await click(page, "result-why");
  await page.getByTestId("cause-close").scrollIntoViewIfNeeded();
  await click(page, "cause-close");
  await page.waitForFunction(() => document.querySelector(".figure").getBoundingClientRect().top >= -1);
});

test("the menu of failures leads to the library", async (t) => {
  const { page } = await open(t);
  await page.getByTestId("scenario-picker").selectOption("page:library");
  await page.waitForURL(/\/en\/library\.html/);
});

test("on a small phone, both runs, the next step and pause fit too", async (t) => {
  for (const lang of ["en", "ko"]) {
    const { page } = await open(t, { ...PHONE, width: 344, lang });
    for (const id of ["crash-leader", "to-result", "next", "to-result"]) await click(page, id);
    await assertInView(page, ["before-diagram", "diagram", "result", "next", "play"], lang);
  }
});

test("on a small phone, nothing covers the cost of a linked comparison", async (t) => {
  const { page } = await open(t, { ...PHONE, width: 350, lang: "ko", hash: "crash-mid-write?kafka=4.4&min=3&before=kafka=4.4" });
  await page.locator(".moments button").last().dispatchEvent("click");
  await shows(page, "result", "대가");
  const [cost, controls] = [await page.locator(".result p", { hasText: "대가" }).boundingBox(), await page.getByTestId("play").boundingBox()];
  assert.ok(cost.y + cost.height <= controls.y + 1, JSON.stringify([cost, controls]));
});
