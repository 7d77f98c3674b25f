// A load in the playground, and brokers and topics that are added during a run.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768 } });

const click = (page, id) => page.getByTestId(id).click();
const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();

test("on a phone, a result that depends on a copy offers 500 GB, which takes hours", async (t) => {
  const { page } = await open(t, { path: "", width: 390, height: 780 });
  await page.getByTestId("scenario-picker").selectOption("first-two-disks-die");
  await reader.toResult(page);
  await click(page, "what-if-loaded");
  await shows(page, "copies", "for 2 h 47 min");
  await shows(page, "diagram", /\d+%.* left/);
  await shows(page, "cluster", "500 GB");
  await assertAccessible(page);
  await reader.shape(page, { "load-0": true });
  await page.getByTestId("what-if-loaded").waitFor();
});

test("a copy that never ends names its limit, and undo takes back one slider", async (t) => {
  const { page } = await open(t, { path: "" });
  await reader.fail(page, "disk-dies");
  await reader.toResult(page);
  await reader.shape(page, { "load-2": true, producers: 7, "write-rate": 6 });
  // Two followers and the consumer share the leader's 100 MB/s.
  await shows(page, "copies", /never catches up. The network of broker \d leaves it 33.3 MB\/s, while 50 MB\/s are written/);
  await reader.shape(page, { "write-rate": 7 });
  await page.getByText("even without a failure").first().waitFor();
  await click(page, "undo");
  await shows(page, "copies", "for 1 h 39 min");
});

test("a broker can be retired once another has been added", async (t) => {
  const { page } = await open(t, { held: true });
  await reader.show(page, "operations");
  assert.ok(await page.getByTestId("operate-retire-broker").isDisabled());
  await click(page, "operate-add-broker");
  await reader.toSecond(page, 5);
  await click(page, "operate-retire-broker");
  await reader.toSecond(page, 20);
  await click(page, "operate-create-topic");
  assert.match(await page.getByTestId("script").textContent(), /add-broker 3.*retire-broker .*create-topic payments/s);
});
