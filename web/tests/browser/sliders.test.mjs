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
  // Before KIP-101 a follower truncates to its high watermark, whatever these settings are.
  ["rf", 5, "replication.factor=5", LOST],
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

test("a move draws the picture once, since a longer result has its room already", async (t) => {
  const { page } = await open(t, { hash: "crash-mid-write?kafka=4.4", lang: "en", width: 1366, height: 768, query: { details: "0" } });
  await page.getByTestId("scrubber").fill("60");
  const slider = page.getByTestId("rf");
  const move = (value) => slider.evaluate(async (input, value) => {
    const diagram = () => document.querySelector("[data-testid=diagram]");
    const [before, batches] = [diagram().getAttribute("viewBox"), []];
    const observer = new MutationObserver((changes) => batches.push(changes.map((change) => change.attributeName).sort()));
    observer.observe(diagram(), { attributeFilter: ["viewBox", "aria-label"] });
    input.value = value;
    input.dispatchEvent(new Event("input", { bubbles: true }));
    await new Promise((resolve) => setTimeout(resolve, 500));
    observer.disconnect();
    return { isResized: diagram().getAttribute("viewBox") !== before, batches };
  }, value);
  await move(2);
  assert.deepEqual(await move(1), { isResized: false, batches: [["aria-label"]] });
});

for (const width of [350, 1366]) {
  test(`on a slow device at ${width} px, each move and key takes effect before the next`, async (t) => {
    const { page } = await open(t, { hash: "disk-dies?kafka=4.4", lang: "en", width, query: { details: "0" } });
    const shown = await page.getByTestId("rf").evaluate(async (slider) => {
      // By this clock, all work takes longer than a frame.
      let now = Date.now();
      Date.now = () => (now += 20);
      const move = (value) => Object.assign(slider, { value }).dispatchEvent(new Event("input", { bubbles: true }));
      const undo = () => slider.dispatchEvent(new KeyboardEvent("keydown", { key: "z", bubbles: true }));
      const states = [];
      for (const act of [() => move(4), () => move(5), undo]) {
        act();
        await Promise.resolve();
        const picture = document.querySelector(".runs").lastElementChild;
        states.push(`rf ${slider.value}, ${picture.querySelectorAll("[data-broker]").length} brokers`);
      }
      return states;
    });
    assert.deepEqual(shown, ["rf 4, 4 brokers", "rf 5, 5 brokers", "rf 3, 3 brokers"]);
  });
}

test("the worker gets no request until a drag pauses, and then none for the positions on the way", async (t) => {
  const { page } = await open(t, { hash: "disk-dies?kafka=4.4", lang: "en", held: true });
  await page.getByTestId("tradeoff").waitFor();
  const requests = await page.evaluateHandle(() => {
    const [sent, { postMessage }] = [[], Worker.prototype];
    Worker.prototype.postMessage = function (message) {
      sent.push(JSON.stringify(message));
      postMessage.call(this, message);
    };
    return sent;
  });
  for (const value of [4, 5]) {
    await page.getByTestId("rf").evaluate((input, value) => Object.assign(input, { value }).dispatchEvent(new Event("input", { bubbles: true })), value);
  }
  assert.deepEqual(await requests.jsonValue(), []);
  await page.clock.runFor(100);
  assert.deepEqual(new Set((await requests.jsonValue()).join().match(/rf=[45]/g)), new Set(["rf=5"]));
});
