// A mirror and tiered storage in the playground.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768 } });

const click = (page, id) => page.getByTestId(id).click();
const says = (page, text) => page.getByText(text).first().waitFor();

test("on a phone, a failover says what the target lacks, and synced offsets end the skipping", async (t) => {
  const { page } = await open(t, { path: "", width: 390, height: 780 });
  await reader.shape(page, { "mirror-on": true });
  // At 3 s, the source is still healthy.
  await reader.seek(page, 12);
  await page.getByRole("button", { name: "Lose the source" }).click();
  await says(page, "The source is down");
  await page.getByRole("button", { name: "Fail over" }).click();
  await page.getByTestId("group-result").filter({ hasText: /skips \d+ record/ }).waitFor();
  await says(page, /The target lacks \d+ record/);
  await says(page, "Writes stop until you fail over");
  assert.equal(await page.getByTestId("rf").inputValue(), "2");
  await assertAccessible(page);
  await click(page, "what-if-synced");
  await says(page, /no record is skipped \(before: [1-9]/);
  await click(page, "show-source");
  assert.equal(await page.getByTestId("rf").inputValue(), "3");
  await page.waitForURL(/show=source/);
  await page.reload();
  await says(page, /no record is skipped/);
  assert.equal(await page.getByTestId("show-source").getAttribute("aria-pressed"), "true");
});

test("the source's failures give no all-clear below a target", async (t) => {
  const { page } = await open(t, { path: "", hash: "mirror-failover" });
  const summary = await page.getByTestId("summary").filter({ hasText: "only the source" }).innerText();
  assert.doesNotMatch(summary, /With these settings/);
});

test("under a load, tiered storage shortens a rebuild", async (t) => {
  const { page } = await open(t, { path: "" });
  await reader.fail(page, "disk-dies");
  await reader.toResult(page);
  await reader.shape(page, { "load-2": true, "tiered-on": true });
  await says(page, /back in sync after .*, not 1 h 39 min/);
  await page.getByTestId("before-diagram").filter({ hasText: "1 h 33 min left" }).waitFor();
});

test("the target can be shown, and a listed failure shows the source again", async (t) => {
  const { page } = await open(t, { path: "" });
  await reader.shape(page, { "mirror-on": true });
  // At 3 s, the source is still healthy.
  await reader.seek(page, 12);
  await click(page, "show-target");
  await says(page, /offset \d+ → \d+, not committed/);
  await says(page, "MirrorMaker: running");
  await reader.fail(page, "disk-dies");
  assert.equal(await page.getByTestId("show-source").getAttribute("aria-pressed"), "true");
});
