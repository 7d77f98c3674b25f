// Each slider is dragged on the default scenario, which then plays to its outcome.

import assert from "node:assert/strict";
import { test } from "node:test";

import { useBrowser } from "./browser.mjs";
import { drag } from "./mouse.mjs";
import { control, show, toEnd } from "./reader.mjs";

const { open } = useBrowser();

const LOST = /1 acknowledged record is (still )?lost/;

async function assertOutcome(page, setting, outcome) {
  await toEnd(page);
  const sentence = await page.getByTestId("outcome-change").filter({ hasText: setting }).innerText();
  assert.match(sentence, outcome);
  assert.deepEqual(await page.getByTestId("outcome-note").filter({ hasText: /early|differently/ }).allInnerTexts(), []);
}

for (const [id, value, setting, outcome] of [
  // With two replicas there is no third one to cut off.
  ["rf", 2, "replication.factor=2", /which faults happen/],
  // Before KIP-101 a follower truncates to its high watermark, whatever these settings are.
  ["rf", 5, "replication.factor=5", LOST],
  ["min-isr", 1, "min.insync.replicas=1", LOST],
  ["min-isr", 3, "min.insync.replicas=3", LOST],
  ["brokers", 5, "brokers=5", LOST],
  ["lag", 1, "replica.lag.time.max.ms=", LOST],
]) {
  test(`two-crashes plays to its outcome after ${id} is dragged to ${value}`, async (t) => {
    const { page } = await open(t, { hash: "two-crashes", lang: "en" });
    await drag(await control(page, id), value);
    await page.keyboard.press("Escape");
    await show(page, "settings");
    await assertOutcome(page, setting, outcome);
  });
}

test("two-crashes plays to its outcome after unclean election is switched", async (t) => {
  const { page } = await open(t, { hash: "two-crashes", lang: "en" });
  await (await control(page, "unclean-on")).click();
  await assertOutcome(page, "unclean.leader.election.enable=", LOST);
});
