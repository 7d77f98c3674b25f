// The healthy cluster and its leader's crash play before the module arrives, and the live page goes on from the same moment.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";

const { open } = useBrowser({ defaults: { path: "", lang: "en", width: 1366, height: 768, motion: "no-preference", started: false } });

/** Opens the page with its module held back until `release`. */
async function openDelayed(t, options = {}) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const prepare = async (page) => {
    await page.route("**/*.wasm*", (route) => released.then(() => route.continue()));
    await options.prepare?.(page);
  };
  return { ...(await open(t, { pool: null, ...options, prepare })), release };
}

/** Advances the held clock until a condition holds. */
async function runUntil(page, stepMs, holds) {
  for (let steps = 0; !(await holds()); steps += 1) {
    assert.ok(steps < 2_000, `never true: ${holds}`);
    await page.clock.runFor(stepMs);
  }
}

const records = async (picture) => (await picture.locator("text").allTextContents()).filter((it) => /^#|crashed/.test(it));

test("the healthy cluster runs until the module arrives, and the live page goes on with its counters", async (t) => {
  const { page, release } = await openDelayed(t, { held: true });
  const acknowledged = async () => Number(await page.locator(".counters .acknowledged b").innerText());
  await page.locator("#early-next").waitFor();
  const atFirst = await acknowledged();
  await runUntil(page, 200, async () => (await acknowledged()) > atFirst);
  release();
  await runUntil(page, 1, async () => (await page.getByTestId("crash-leader").count()) === 1);
  assert.equal(await acknowledged(), atFirst + 1);
});

test("the live page takes over in the middle of the film, with its picture and caption", async (t) => {
  const { page, release } = await openDelayed(t, { held: true });
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await runUntil(page, 200, async () => (await records(page.locator(".playing"))).includes("crashed"));
  const [picture, caption] = [await records(page.locator(".playing")), await page.locator(".what").innerText()];
  assert.ok(caption.includes("crashes"));
  release();
  await runUntil(page, 1, async () => (await page.getByTestId(/^(now|diagram)$/).count()) === 2);
  assert.deepEqual(await records(page.getByTestId("diagram")), picture);
  assert.ok((await page.getByTestId("now").innerText()).includes(caption));
  await page.clock.runFor(20_000);
  await page.getByTestId("result").waitFor();
});

test("the film ends at the result, and a press on its next step is kept", async (t) => {
  const { page, release } = await openDelayed(t, { width: 390, height: 664 });
  for (const name of ["Crash the leader", "Show the result"]) await page.getByRole("button", { name }).click();
  assert.match(await page.locator(".now").innerText(), /No record is lost.\s+Writes wait 9 s/);
  await assertAccessible(page, "the end of the film");
  await page.getByRole("button", { name: "the same crash with acks=1" }).click();
  release();
  await page.getByTestId("heading").filter({ hasText: "acks=1" }).waitFor();
  await page.locator(".next:focus").waitFor();
});

test("a film that has ended hands over a page that holds at the result", async (t) => {
  const { page, release } = await openDelayed(t);
  for (const name of ["Crash the leader", "Show the result"]) await page.getByRole("button", { name }).click();
  const picture = await records(page.locator(".playing"));
  assert.ok(picture.includes("crashed"));
  release();
  await page.getByTestId("result").waitFor();
  assert.deepEqual(await records(page.getByTestId("diagram")), picture);
});

test("the film is not fetched for another run or with reduced motion, and the page starts without it", async (t) => {
  for (const [options, count] of [[{ hash: "playground" }, 0], [{ query: { embed: "1" } }, 0], [{ motion: "reduce" }, 0], [{}, 1]]) {
    let requests = 0;
    const prepare = (page) => page.route("**/film/*", (route) => {
      requests += 1;
      return route.fulfill({ body: "<p>Not found" });
    });
    const { page, close } = await open(t, { ...options, prepare });
    await page.getByTestId("diagram").waitFor();
    assert.equal(requests, count, JSON.stringify(options));
    await close();
  }
});

test("the film can be paused and stepped through its moments, and the live page holds at the same one", async (t) => {
  const { page, release } = await openDelayed(t, { width: 390, height: 664, held: true });
  const shown = async () => [await page.locator("[aria-current=step]").getAttribute("aria-label"), await page.locator(".what").innerText()];
  for (const name of ["Crash the leader", "Pause"]) await page.getByRole("button", { name }).click();
  const paused = await shown();
  await page.clock.runFor(10_000);
  assert.deepEqual(await shown(), paused);
  await page.getByRole("button", { name: "4 Result" }).click();
  assert.match((await shown())[1], /No record is lost/);
  for (const name of ["Step back", "Step back", "Step back", "Step forward"]) await page.getByRole("button", { name, exact: true }).click();
  const [moment, caption] = await shown();
  assert.equal(moment, "2 Crash");
  assert.ok((await records(page.locator(".playing"))).includes("crashed") && caption.includes("crashes"));
  release();
  await runUntil(page, 1, async () => (await page.getByTestId("diagram").count()) === 1);
  await page.clock.runFor(10_000);
  assert.equal(await page.locator("[aria-current=step]").getAttribute("aria-label"), moment);
  assert.ok((await page.getByTestId("now").innerText()).includes(caption));
  await page.locator("[data-testid=step]:focus").waitFor();
});
