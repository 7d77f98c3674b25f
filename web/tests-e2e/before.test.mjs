// before.html: what somebody who runs a cluster asks of a topic, as it stands and before a change, in the browser.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";

const { open } = useBrowser({ prefix: "/notes/highwater/" });

/** The strictest policy that lets WebAssembly run. */
const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'";

const before = async (t, options = {}) => {
  const { page } = await open(t, { lang: "en", ...options, path: "before.html", started: false });
  return page;
};

test("a topic is judged as it stands, kinds of event can be left out, and an advised plan is played", async (t) => {
  const page = await before(t, { width: 1366, height: 768 });
  const example = page.locator("#example");
  assert.ok(await example.evaluate((button) => button.getBoundingClientRect().bottom < innerHeight), "it is in sight at once");
  await example.click();
  const verdict = page.locator("#answer h2");
  await verdict.filter({ hasText: "In the current state, a crash of broker 0 leaves orders-1 without a leader" }).waitFor();
  const events = page.locator("#answer tbody tr th");
  assert.equal(await events.count(), 10);
  await assertAccessible(page, "a topic as it stands");

  for (const kind of ["process crash", "power loss", "disk loss"]) {
    await page.getByLabel(kind).uncheck();
  }
  await verdict.filter({ hasText: "No single event loses an acknowledged record, but a controlled shutdown of broker 0 stops writes" }).waitFor();
  assert.equal(await events.count(), 4);

  await page.getByRole("button", { name: "Simulate this plan first" }).click();
  await verdict.filter({ hasText: "During this change, a controlled shutdown of broker 0 loses every" }).waitFor();
  assert.equal(await page.getByLabel("Reassign partitions").isChecked(), true);
});

test("the way back to the story can be read on a phone", async (t) => {
  const page = await before(t, { width: 350, height: 740 });
  const { width, height } = await page.getByRole("link", { name: "Highwater" }).boundingBox();
  assert.ok(50 < width && 20 < height, `${width} × ${height}`);
});

test("settings alone are judged, and a line that is none is named", async (t) => {
  const page = await before(t);
  const description = page.getByLabel("The present state of the topic");
  const settings = "All configs for topic orders are:\n  min.insync.replicas=1 sensitive=false synonyms={}\n";
  await description.fill(settings);
  await page.getByRole("button", { name: "Play it" }).click();
  await page.locator("#answer pre", { hasText: "--entity-name orders --add-config min.insync.replicas=2" }).waitFor();
  await description.fill(`${settings}and so on`);
  await page.getByRole("button", { name: "Play it" }).click();
  await page.getByRole("status").filter({ hasText: "In the topic description, line 3: expected a setting" }).waitFor();
});

test("under a strict policy the example's answer names the event that loses everything", async (t) => {
  const prepare = (page) =>
    page.route("**/*", async (route) => {
      const response = await route.fetch();
      const headers = { ...response.headers(), "content-security-policy": POLICY };
      await route.fulfill({ response, headers });
    });
  const page = await before(t, { prepare, hash: "reassign" });
  await page.locator("#example").click();
  const verdict = page.locator("#answer h2");
  await verdict.waitFor();
  assert.equal(
    await verdict.innerText(),
    "During this change, a controlled shutdown of broker 0 loses every acknowledged record of orders-1.",
  );
  const row = page.locator("#answer tr", { hasText: "a controlled shutdown of broker 0" });
  assert.deepEqual(await row.locator("td").allInnerTexts(), ["all records lost", "–"]);

  // What was entered stays in the other language.
  await page.getByRole("link", { name: "한국어" }).click();
  await verdict.filter({ hasText: "브로커 0의 정상 재시작 한 번이면" }).waitFor();
});

test("a plan that is no JSON is told with its line, and so is a bad description", async (t) => {
  const page = await before(t, { hash: "reassign" });
  await page.locator("#example").click();
  await page.locator("#answer h2").waitFor();
  const plan = page.getByLabel("The plan (JSON)");
  await plan.fill('{"partitions": [\n  {"topic": "orders" "partition": 1}\n]}');
  await page.getByRole("button", { name: "Play it" }).click();
  const said = page.getByRole("status");
  await said.filter({ hasText: "In the plan, line 2, column 22: expected a comma or `}`" }).waitFor();
  assert.equal(await plan.getAttribute("aria-invalid"), "true");
  assert.equal(await page.locator("#answer").isVisible(), false);
  await assertAccessible(page, "a mistake in the plan");

  const description = page.getByLabel("The present state of the topic");
  await description.fill("Error while executing topic command");
  await page.getByLabel("Set min.insync.replicas").check();
  await page.getByRole("button", { name: "Play it" }).click();
  await said.filter({ hasText: "In the topic description, line 1: expected a line of" }).waitFor();
});

for (const lang of ["ko", "en"]) {
  for (const theme of ["light", "dark"]) {
    test(`an answer fits on 320 px, and axe finds nothing (${lang}, ${theme})`, async (t) => {
      const page = await before(t, { lang, theme, width: 320 });
      await page.locator("#example").click();
      await page.locator("#answer h2").waitFor();
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 320);
      await assertAccessible(page, "an answer before a change");
    });
  }
}
