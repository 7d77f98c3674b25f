// before.html with checkpoints, a docker-compose file and a consumer group.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";

const { open } = useBrowser({ prefix: "/notes/highwater/" });

const example = (name) => readFile(new URL(`../../../crates/cluster-check/src/files/examples/${name}`, import.meta.url), "utf8");

async function paste(t, text, options = {}) {
  const { page } = await open(t, { lang: "en", width: 1366, height: 768, ...options, path: "before.html", started: false });
  await page.locator("#description").fill(text);
  await page.locator("#question button.primary").click();
  return { page, answer: page.getByTestId("explanation") };
}

async function follow(page, control) {
  const [tab] = await Promise.all([page.context().waitForEvent("page"), control.click()]);
  await tab.getByTestId("diagram").waitFor();
  return tab;
}

test("two epoch files are drawn on a phone, with the mark where the new epoch starts", async (t) => {
  const { page, answer } = await paste(t, "0\n1\n0 0\n0\n2\n0 0\n3 9007199254740993\n", { width: 390, height: 800 });
  await answer.getByRole("heading", { name: "may diverge at offset 9007199254740993" }).waitFor();
  const mark = await answer.locator(".explain-divergence").first().getAttribute("x1");
  assert.equal(await answer.locator("g", { hasText: "e3" }).locator("rect").getAttribute("x"), mark);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await assertAccessible(page, "epoch files");
});

test("a docker-compose file opens in the playground, and a failure keeps its cluster", async (t) => {
  const { page, answer } = await paste(t, (await example("compose.yaml")).replaceAll("NODE_ID: ", "NODE_ID: 70"));
  const tab = await follow(page, answer.getByRole("link", { name: "Open this cluster" }));
  await tab.getByTestId("min-isr").fill("3");
  await tab.getByTestId("summary").click();
  await tab.locator("[data-testid=failure-table][aria-busy=false]").waitFor();
  await tab.getByTestId("alike").locator("summary").click();
  const zoneLoss = await tab.getByTestId(/^yours-zone-power-cut-/).first().getAttribute("data-testid");
  for (const failure of [zoneLoss.replace("yours-", ""), "crash-before-copy"]) {
    await tab.getByTestId(`yours-${failure}`).click();
    await tab.locator(`[data-testid="yours-${failure}"][aria-current="true"]`).waitFor();
    assert.match(await tab.getByTestId("diagram").textContent(), /703/);
    assert.equal(await tab.getByTestId("min-isr").inputValue(), "3");
  }
});

test("a group's name stays text, long tables expand, and links open the library", async (t) => {
  const rows = Array.from({ length: 30 }, (_, partition) => `<i>g</i> t ${partition} 1 3 2`);
  const { page, answer } = await paste(t, ["GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG", ...rows].join("\n"));
  await answer.getByText("Consumer group <i>g</i>").waitFor();
  assert.equal(await answer.locator("svg").count(), 12);
  await answer.getByRole("button", { name: "Show all 30" }).click();
  await answer.getByText("t-29").waitFor();
  const tab = await follow(page, answer.getByRole("link", { name: "Lag 0" }));
  assert.equal(await tab.getByTestId("scenario-picker").inputValue(), "lag-zero");
});

test("topics and checkpoints in one paste are both answered", async (t) => {
  const { page, answer } = await paste(t, `${await example("high-watermarks.txt")}Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1`);
  await answer.getByText("committed through offset 239").waitFor();
  assert.match(await page.getByTestId("read").innerText(), /kafka-topics/);
});

test("a damaged entry is reported with its line", async (t) => {
  const { page, answer } = await paste(t, "0\n2\n0 0\n4 l7\n");
  await page.getByText("line 4: expected a checkpoint entry").waitFor();
  assert.equal(await answer.count(), 0);
});

test("a paste arrives although the module has replaced the form since the last frame", async (t) => {
  const module = Promise.withResolvers();
  const prepare = (page) => page.route(/cluster_bg/, (route) => module.promise.then(() => route.continue()));
  const { page } = await open(t, { path: "before.html", started: false, waitUntil: "domcontentloaded", prepare });
  await page.locator(".boot #description").focus();
  await page.evaluate(() => void (globalThis.requestAnimationFrame = () => 0));
  module.resolve();
  await page.locator("#question").waitFor({ state: "attached" });
  await page.keyboard.insertText("acks=1");
  assert.equal(await page.locator("#description").inputValue(), "acks=1");
});
