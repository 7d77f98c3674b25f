// What a newcomer reads from the screen is what happened in the run.

import assert from "node:assert/strict";
import { test } from "node:test";

import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768 } });

const click = (page, id) => page.getByTestId(id).click();
const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();
const labels = (page) => page.locator("[data-testid=diagram] text").allTextContents();

test("the partition is named, followers fetch, and only Details has the controller's state", async (t) => {
  const { page } = await open(t);
  const first = await labels(page);
  assert.ok(first.some((label) => label.startsWith("orders-0")), first.join());
  assert.equal(first.filter((label) => label.includes("follower of broker 0")).length, 2);
  await shows(page, "diagram", /Controller.*leader: 0/);
  await click(page, "power-0");
  await reader.toSecond(page, 16);
  await shows(page, "diagram", /Controller.*leader: 1/);
  await shows(page, "diagram", "follower of broker 1");
  const simple = (await open(t, { query: { details: "0" } })).page;
  await shows(simple, "diagram", /Controller.*Broker 0/);
  assert.ok(!(await labels(simple)).includes("leader: 0"));
});

test("no record has a number that could be its offset", async (t) => {
  const { page } = await open(t);
  await reader.toSecond(page, 9);
  const names = (await labels(page)).filter((label) => label.startsWith("#"));
  assert.ok(names.includes("#I") && names.every((name) => !/\d/.test(name)), names.join());
});

test("the ISR, the ELR, a high watermark, a log end offset and an epoch are defined on press", async (t) => {
  const { page } = await open(t, { query: { view: "detailed" } });
  for (const id of ["power-1", "power-2"]) await click(page, id);
  await reader.toSecond(page, 25);
  for (const [id, term] of [["region-isr", "in-sync replicas"], ["region-elr", "eligible leader replicas"], ["hw-0-0", "high watermark"], ["leo-0-0", "log end offset"]]) {
    await click(page, id);
    await shows(page, "answer", `(${term}): `);
  }
  await page.getByTestId(/^epoch-0/).first().click();
  await shows(page, "answer", "Leader epoch: ");
});

test("the running cluster has few stops for the keyboard", async (t) => {
  const { page } = await open(t, { path: "", hash: "playground?kafka=4.4" });
  const stops = await page.locator("main").evaluate((main) =>
    [...main.querySelectorAll("button, select, input, a")].filter((it) => it.checkVisibility() && it.tabIndex >= 0 && !it.disabled).map((it) => it.dataset.testid));
  assert.ok(stops.length <= 50, stops.join());
  assert.ok(stops.indexOf("crash-leader") < stops.indexOf("rf") && stops.indexOf("power-2") < stops.indexOf("term-HW"), stops.join());
});

test("a scenario's choice is carried over, and has its switch", async (t) => {
  const { page } = await open(t, { hash: "too-many-consumers?consumers=8" });
  assert.equal(await page.getByTestId("side-8").getAttribute("aria-pressed"), "true");
  await shows(page, "other-cluster", "not on the one in the picture");
  await reader.toEnd(page);
  assert.equal(await page.getByTestId(/^power-g\d$/).count(), 8);
  await reader.show(page, "settings");
  assert.match(await page.locator("main").innerText(), /acknowledged\s+4[^]*All 4 acknowledged/);
});

test("harm to consumers is named, without a grid of replication factors", async (t) => {
  const { page } = await open(t);
  await click(page, "show-grid");
  for (const [slug, harm] of [["retention", /\d+ skipped/], ["effect-and-commit", /\d+ twice/]]) {
    await reader.visit(page, slug);
    await shows(page, "no-grid", harm);
  }
});

test("a rebalance is drawn, and the lesson's caption stays", async (t) => {
  const { page } = await open(t, { hash: "one-more-consumer" });
  const captions = new Set();
  let wasDrawn = false;
  for (let tenth = 1; tenth <= 10; tenth += 1) {
    await reader.seek(page, Math.floor(((await reader.length(page)) * tenth) / 10));
    captions.add(await page.getByTestId("now").innerText());
    wasDrawn ||= (await labels(page)).some((label) => label.includes("rebalancing"));
  }
  assert.ok(wasDrawn);
  assert.deepEqual([...captions].filter((caption) => /HW|__consumer_offsets/.test(caption)), []);
});

test("a setting that the script has changed shows its value", async (t) => {
  const { page } = await open(t, { hash: "unclean-election" });
  assert.ok(await page.getByTestId("unclean-now").isHidden());
  await reader.toEnd(page);
  await shows(page, "unclean-now", /now on/i);
});

test("the library lists the challenges and marks a solved one, which leads to the next", async (t) => {
  const { page } = await open(t, { pool: null });
  const solved = page.locator("#challenges .solved:visible");
  const toLibrary = async () => {
    await page.getByTestId("scenario-picker").selectOption("page:challenges");
    await page.locator("#challenges:target").waitFor();
  };
  await toLibrary();
  assert.deepEqual([await page.locator("#challenges a").count(), await solved.count()], [6, 0]);
  await page.locator("#challenges a[href$='=late']").click();
  await shows(page, "challenge", "Challenge");
  await page.getByTestId("detail").selectOption("charts");
  for (const second of [60, 70]) {
    await click(page, "link-0-1");
    await reader.toSecond(page, second);
  }
  await click(page, "next-challenge");
  assert.equal(await page.getByTestId("challenge").getAttribute("data-won"), "false");
  await toLibrary();
  assert.equal(await solved.getAttribute("data-challenge"), "late");
});

test("the editor previews a live run, and leads back to the playground", async (t) => {
  const { page } = await open(t);
  await page.goto(await page.getByTestId("script-edit").evaluate((link) => link.href));
  await page.locator("highwater-figure .go").click();
  await page.locator("highwater-figure .c").first().waitFor();
  await page.locator(".cm-line", { hasText: "traffic 1/s" }).click();
  await page.keyboard.press("End");
  await page.keyboard.type("\ntraffic 10/s");
  await click(page, "to-playground");
  await reader.toSecond(page, 10);
  assert.match(await page.getByTestId("script").textContent(), /^traffic 10\/s$/m);
  assert.ok(await reader.comes(page, async () => Number(await page.getByTestId("count-acknowledged").innerText()) > 50));
});

test("on arrival, red is only in the table of failures, whose rows name another run", async (t) => {
  const { page } = await open(t);
  await page.locator("[data-testid=failure-table][aria-busy=false]").waitFor();
  const red = page.locator("main :is(.loss, .alarm, .track .lost)").filter({ visible: true });
  const places = await red.evaluateAll((all) => all.map((it) => it.closest("tr")?.querySelector("th").textContent));
  assert.deepEqual([...new Set(places)], ["One down, two disks die", "Power cut everywhere"]);
});

test("the timeline shows a rebalance, and records that were processed twice", async (t) => {
  const { page } = await open(t, { hash: "one-more-consumer" });
  await page.locator(".track .rebalancing").first().waitFor();
  assert.equal(await page.locator(".ticks .alarm").count(), 0);
  await page.locator(".legend", { hasText: "rebalancing" }).waitFor();
  await reader.visit(page, "effect-and-commit");
  await page.locator(".ticks .alarm").first().waitFor({ state: "attached" });
});

test("combined nodes can't be had with ZooKeeper, in either order", async (t) => {
  const { page } = await open(t);
  await reader.shape(page, { "controllers-combined": true });
  await reader.under(page, "2.8");
  await shows(page, "notice", "only KRaft has combined nodes");
  assert.equal(await page.getByTestId("generation").inputValue(), "4.4");
  await reader.shape(page, { "controllers-always-up": true });
  await reader.under(page, "2.8");
  await reader.shape(page, { "controllers-combined": true });
  await shows(page, "notice", "only KRaft has combined nodes");
  assert.doesNotMatch(await page.getByTestId("script").textContent(), /process\.roles/);
});

test("a weaker client and a later setting get their caveats", async (t) => {
  const { page } = await open(t);
  await click(page, "menu-producer");
  await page.getByTestId("producer-client").selectOption("sarama");
  await page.keyboard.press("Escape");
  await shows(page, "unfinished", "acks=1");
  await page.getByTestId("clearer").waitFor();
  await reader.show(page, "scenario");
  await shows(page, "script-settings", "client=sarama");
  await reader.show(page, "operations");
  await click(page, "operate-set-min-isr");
  await click(page, "acks-all");
  await shows(page, "cost-min-isr", "only 1 copy");
});
