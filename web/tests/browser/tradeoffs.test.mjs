// What each setting buys and costs: the table of failures, the stress test, the score and the charts.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { atLeast } from "../support/found.mjs";
import { nativeJson } from "../support/native.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768, held: true } });

const text = (page, id) => page.getByTestId(id).innerText();
const click = (page, id) => page.getByTestId(id).click();
const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();
const finished = (page, id) => page.locator(`[data-testid=${id}][aria-busy=false]`).waitFor({ timeout: 90_000 });
const toSecond = (page, second) => reader.seek(page, second * 4);

const command = (line) => nativeJson(...line.split(" "));

test("the table equals `highwater failures`", async (t) => {
  const { page } = await open(t);
  await page.getByTestId("rf").fill("2");
  await click(page, "acks-1");
  const { failures, summary } = await command("failures --kafka 4.4 --rf 2 --acks 1");
  await shows(page, "tradeoff", summary);
  for (const { scenario, outcome, baseline } of atLeast(11, failures.filter((it) => !it.replacedBy))) {
    for (const [column, { acknowledged, lost }] of [["yours", outcome], ["reference", baseline.outcome]]) {
      const title = await page.getByTestId(`${column}-${scenario}`).getAttribute("title");
      assert.ok(title.startsWith(`acknowledged: ${acknowledged}\nlost: ${lost}\n`), `${column}-${scenario}: ${title}`);
    }
  }
});

test("both columns can be watched, and watching the reference keeps the user's settings", async (t) => {
  const { page } = await open(t);
  await click(page, "acks-1");
  await click(page, "yours-crash-before-copy");
  await toSecond(page, 5);
  await shows(page, "now", /Broker 0 crash/i);
  await reader.toEnd(page);
  assert.deepEqual([await text(page, "score-lost"), await text(page, "score-latency")], ["1", "25 ms"]);
  await click(page, "reference-crash-before-copy");
  await reader.toEnd(page);
  assert.deepEqual([await text(page, "score-lost"), await text(page, "score-latency")], ["0", "45 ms"]);
  assert.match(await text(page, "reference"), /^A: acks=1/);
  await click(page, "reference-crash-before-copy");
  assert.match(await text(page, "reference"), /^(B|Usual): acks=all/);
});

test("pinned settings stay while the controls move", async (t) => {
  const { page } = await open(t);
  await page.getByTestId("rf").fill("5");
  await click(page, "pin");
  await page.getByTestId("rf").fill("4");
  await shows(page, "differing", /Storage5× the data4× the data/);
  await click(page, "pin");
  await shows(page, "tradeoff", "more storage (4× instead of 3×)");
});

test("two designs are copied as Markdown and as rich text, and their link opens the same table", async (t) => {
  const { page } = await open(t);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  for (const id of ["design-three", "pin", "design-two"]) await click(page, id);
  await shows(page, "tradeoff", "A recovers by itself when any zone fails. B stops if zone a fails.");
  await shows(page, "reference-zone-power-cut-a", "Writes resume by themselves");
  await shows(page, "yours-zone-power-cut-a", "Writes stop until zone a returns.");
  await click(page, "copy-document");
  const [markdown, html] = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    return Promise.all(["text/plain", "text/html"].map(async (type) => (await item.getType(type)).text()));
  });
  assert.match(markdown, /^\| Zone a fails \| Writes resume .* \| Writes stop until zone a returns\./m);
  assert.match(html, /<table.*Writes stop until zone a returns\./s);
  const other = await open(t, { hash: new URL(markdown.match(/\(<(.*)>\)/)[1]).hash });
  await shows(other.page, "tradeoff", "B stops if zone a fails.");
  assert.equal(await text(other.page, "differing"), await text(page, "differing"));
  await click(page, "both-zone-power-cut-a");
  await shows(page, "before-diagram", "zone c");
  assert.doesNotMatch(await page.getByTestId("diagram").textContent(), /zone c/);
});

test("a change that makes no difference is one press from a failure where it does", async (t) => {
  const { page } = await open(t);
  await reader.fail(page, "disk-dies");
  await click(page, "unclean-on");
  await shows(page, "cost-unclean", "what it lacks is lost");
  await shows(page, "unfinished", "the outcome is the same");
  await click(page, "clearer");
  await reader.toResult(page);
  assert.equal(await text(page, "title"), "Stale brokers return first");
  await shows(page, "result", /need not wait until broker 0 returns.*20 acknowledged records are lost/);
  assert.equal(await page.getByTestId("clearer").count(), 0);
});

test("the charts and the score follow the moment", async (t) => {
  const { page } = await open(t, { hash: "two-disks-die" });
  const labels = () => Promise.all(["isr", "latency"].map((id) => page.getByTestId(`chart-${id}`).locator("span").innerText()));
  assert.deepEqual(await labels(), ["ISR 3 · min 2", "Latest ack 40 ms"]);
  await toSecond(page, 25);
  assert.equal((await labels())[0], "ISR 1 · min 2");
  assert.deepEqual([await text(page, "score-outage"), await text(page, "score-reads")], ["22 s", "22 s"]);
  await shows(page, "chart-lag", /Consumer lag 0/);
  await page.getByTestId("rf").fill("5");
  await page.clock.runFor(100);
  await shows(page, "chart-isr", /0–5$/);
});

test("the score counts preloaded records among those that could be lost", async (t) => {
  const { page } = await open(t, { hash: "two-crashes" });
  await shows(page, "score-acknowledged", /^1$/);
});

test("a consumer scenario has the group's score", async (t) => {
  const { page } = await open(t, { hash: "lag-zero" });
  await reader.toEnd(page);
  const figures = await Promise.all(["skipped", "reprocessed", "lag", "wait", "rebalancing"].map((id) => text(page, `score-${id}`)));
  assert.deepEqual(figures, ["4", "0", "0", "2 s", "rebalancing 3 s"]);
});

test("the stress test equals `highwater stress`, and its incidents open", { timeout: 240_000 }, async (t) => {
  const { page } = await open(t);
  await click(page, "show-stress");
  await click(page, "change-mix");
  await page.getByTestId("max-faults").fill("3");
  await page.getByTestId("weight-lost-disk").fill("6");
  await shows(page, "mix", /up to 3 of 5 brokers.*lost disk 40%/);
  const { positions } = await command("stress --kafka 4.4 --max-faults 3 --mix lost-disk=6");
  await finished(page, "stress");
  for (const { rf, minIsr, incidentsWithLoss, lossPercentInterval } of atLeast(15, positions.filter((it) => !it.unclean))) {
    const cell = await text(page, `stress-${rf}-${minIsr}`);
    assert.deepEqual(cell.match(/\d+/g).slice(0, 3).map(Number), [incidentsWithLoss, ...lossPercentInterval], cell);
  }
  const [first, second] = positions.find((it) => it.rf === 2).lossIncidents;
  await click(page, "stress-2-1");
  assert.deepEqual([await text(page, "title"), await page.getByTestId("rf").inputValue()], [`Incident ${first}`, "3"]);
  await shows(page, "rf-now", "2");
  await reader.toEnd(page);
  assert.ok(Number(await text(page, "score-lost")) > 0);
  await click(page, "use-watched");
  await page.getByTestId("incident").selectOption(String(second));
  assert.equal(await text(page, "title"), `Incident ${second}`);
});

for (const [width, theme, lang] of [[320, "light", "en"], [390, "dark", "ko"]]) {
  test(`at ${width} px, ${theme}, ${lang}, every tab fits, and axe finds nothing`, { timeout: 240_000 }, async (t) => {
    const { page } = await open(t, { width, theme, lang, held: false, hash: "long-maintenance?min=3&unclean=on" });
    await reader.toEnd(page);
    for (const [tab, id] of [["failures", "failure-table"], ["grid", "grid"], ["stress", "stress"]]) {
      await click(page, `show-${tab}`);
      await finished(page, id);
      await reader.assertNotSideways(page, tab);
      await assertAccessible(page, tab);
    }
    await click(page, "acks-1");
    assert.ok(await page.getByTestId("cost-acks").isVisible());
  });
}
