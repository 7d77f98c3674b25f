// Time under a reader's hands: every control by mouse, touch and keys, and what a screen reader hears and
// a reader sees who asked for less motion.

import assert from "node:assert/strict";
import { test } from "node:test";

import { DETAILED, useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser(DETAILED);
const { length, position, shown } = reader;

/** A run that asks the reader nothing. */
const ROUND = "divergence-200";
/** A phone has no choice of how far a step goes. */
const TABLET = { width: 820, height: 740 };

const isPlaying = (page) => page.getByTestId("play").and(page.getByLabel("Pause")).isVisible();

/** Uses every control of time once; `use` presses the one with this name. */
async function useControls(page, use) {
  const end = await length(page);
  assert.equal(await position(page), 0);
  await use("step");
  const first = await position(page);
  assert.ok(0 < first && first < end, `a step leads to ${first}`);
  await use("step");
  await page.waitForFunction((first) => Number(document.querySelector("[data-testid=scrubber]").value) > first, first);
  await use("step-back");
  assert.equal(await position(page), first);
  await use("to-end");
  assert.equal(await position(page), end);
  await use("to-start");
  assert.equal(await position(page), 0);
  await use("play");
  assert.ok(await isPlaying(page), "it plays");
  await page.waitForFunction(() => Number(document.querySelector("[data-testid=scrubber]").value) > 0);
  await use("play");
  assert.equal(await isPlaying(page), false, "it stands");
}

const speed = (page) => page.getByTestId("speed").evaluate((select) => select.selectedOptions[0].text);

for (const touch of [false, true]) {
  test(`every control of time works by ${touch ? "touch" : "mouse"}`, async (t) => {
    const size = touch ? TABLET : {};
    const { page } = await open(t, { lang: "en", hash: ROUND, motion: "no-preference", touch, ...size });
    const press = (target) => (touch ? target.tap() : target.click());
    const ends = { "to-start": reader.toStart, "to-end": reader.toEnd };
    await useControls(page, (id) => ends[id]?.(page) ?? press(page.getByTestId(id)));
    assert.equal(await speed(page), "1×");
    await page.getByTestId("speed").selectOption({ label: "4×" });
    assert.equal(await speed(page), "4×");
    for (const mode of ["mode-event", "mode-round", "mode-meaning"]) {
      await press(page.getByTestId(mode));
      assert.equal(await page.getByTestId(mode).getAttribute("aria-pressed"), "true");
      await reader.toStart(page);
      await page.getByTestId("step").click();
      assert.ok((await position(page)) > 0, mode);
    }
    const line = page.getByTestId("scrubber");
    await line.scrollIntoViewIfNeeded();
    const { x, y, width, height } = await line.boundingBox();
    const [middle, centre] = [x + width / 2, y + height / 2];
    await (touch ? page.touchscreen.tap(middle, centre) : page.mouse.click(middle, centre));
    const share = (await position(page)) / (await length(page));
    assert.ok(0.4 < share && share < 0.6, `the middle of the line is ${share} of the run`);
    if (touch) return;
    await page.mouse.move(middle, centre);
    await page.mouse.down();
    await page.mouse.move(x + width * 0.9, centre, { steps: 4 });
    await page.mouse.up();
    assert.ok((await position(page)) > 0.8 * (await length(page)), "the line can be dragged");
  });
}

test("every control of time works by keys", async (t) => {
  const { page } = await open(t, { lang: "en", hash: ROUND, motion: "no-preference" });
  // On a slow processor, each key takes longer than a frame.
  await (await page.context().newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: 6 });
  await page.getByTestId("play").focus();
  const keys = { step: "ArrowRight", "step-back": "ArrowLeft", "to-end": "End", "to-start": "Home", play: "Space" };
  await useControls(page, (id) => page.keyboard.press(keys[id]));
  const before = await speed(page);
  await page.keyboard.press("]");
  assert.equal(await speed(page), "2×");
  await page.keyboard.press("[");
  assert.equal(await speed(page), before);
  await page.keyboard.press("Home");
  await page.keyboard.press("Shift+ArrowRight");
  assert.equal(await position(page), 1, "with Shift it is a single event");
  await page.keyboard.press("Shift+ArrowLeft");
  assert.equal(await position(page), 0);
  await page.getByTestId("scrubber").focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  assert.equal(await position(page), 2);
  await page.keyboard.press("End");
  assert.equal(await position(page), await length(page));
  // Keys belong to the page only while the focus is there.
  await page.evaluate(() => document.activeElement.blur());
  const here = await position(page);
  await page.keyboard.press("Home");
  assert.equal(await position(page), here);
});

// crates/playground/tests/sequences.rs steps through the whole run.
test("as many steps back as forwards show what was there, under the same digest", async (t) => {
  const { page } = await open(t, { lang: "en", hash: "kip101-loss?gen=kip101" });
  const digest = () => page.getByTestId("digest").textContent();
  const [before, seen, at] = [await digest(), [], []];
  await page.getByTestId("mode-event").click();
  while (seen.length < 15) {
    at.push(await position(page));
    seen.push(await shown(page));
    await page.getByTestId("step").click();
  }
  assert.equal(new Set(at).size, seen.length, "each step moves");
  while (seen.length > 0) {
    await page.getByTestId("step-back").click();
    assert.equal(await position(page), at.pop());
    assert.deepEqual(await shown(page), seen.pop(), `at ${await position(page)}`);
  }
  assert.equal(await digest(), before);
});

/** Notes from now on what the live region says, each with the time of the page. */
const listen = (page) =>
  page.evaluate(() => {
    globalThis.said = [];
    const live = document.querySelector("[data-testid=live]");
    new MutationObserver(() => globalThis.said.push([Date.now(), live.textContent])).observe(live, {
      characterData: true,
      childList: true,
      subtree: true,
    });
  });

/** What was said until now. Fails when something was said too soon after what was said before. */
async function saidUnhurried(page) {
  const said = await page.evaluate(() => globalThis.said);
  for (let index = 1; index < said.length; index += 1) {
    const gap = said[index][0] - said[index - 1][0];
    assert.ok(1_500 <= gap, `${gap} ms before "${said[index][1]}"`);
  }
  return said.map(([, text]) => text);
}

const HELD = { lang: "en", hash: ROUND, held: true };

test("while a film plays a screen reader is told something at most every second and a half", async (t) => {
  const { page } = await open(t, { ...HELD, motion: "no-preference" });
  await listen(page);
  await page.getByTestId("play").click();
  await page.clock.runFor(20_000);
  const said = await saidUnhurried(page);
  assert.ok(4 <= said.length, `${said.length} messages`);
  assert.equal(said[0], "0 ms: Broker 1 crashed.");
  const news = said.map((text) => text.replace(/^[^:]*: /, ""));
  assert.equal(new Set(news).size, news.length, `something is told twice: ${said.join("\n")}`);
});

test("who steps quickly is told where that has led to, and not each step", async (t) => {
  const { page } = await open(t, HELD);
  await listen(page);
  await page.getByTestId("play").focus();
  for (let step = 0; step < 6; step += 1) await page.keyboard.press("ArrowRight");
  await page.clock.runFor(1_600);
  const news = await page.getByTestId("now").locator(".what").innerText();
  const said = await saidUnhurried(page);
  assert.equal(said.length, 2, "the first step, and where all have led to");
  assert.ok(said[1].endsWith(news), said[1]);
});

test("while a film plays fast a screen reader is told nothing, and when it stands, where", async (t) => {
  const { page } = await open(t, { ...HELD, motion: "no-preference" });
  await page.getByTestId("speed").selectOption({ label: "2×" });
  await listen(page);
  await page.getByTestId("play").click();
  await page.clock.runFor(4_000);
  assert.ok(await isPlaying(page));
  assert.ok(3 < (await position(page)));
  assert.deepEqual(await saidUnhurried(page), []);
  await page.getByTestId("play").click();
  await page.clock.runFor(1_600);
  const news = await page.getByTestId("now").locator(".what").innerText();
  const said = await saidUnhurried(page);
  assert.equal(said.length, 1);
  assert.ok(said[0].endsWith(news), said[0]);
});

/**
 * Plays until the film is over and looks every 400 ms: at which positions something moved though the film stood
 * there, and how often a flag stood elsewhere at the next position.
 */
async function movements(page) {
  await page.getByTestId("play").click();
  const places = (selector) =>
    page.evaluate((selector) => {
      const box = (element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return [x, y, width, height].map(Math.round).join(" ");
      };
      return [...document.querySelectorAll(`[data-testid=stage] ${selector}`)].map(box).join("\n");
    }, selector);
  const look = async () => ({ at: await position(page), all: await places("*"), flags: await places(".flag-hw") });
  const moved = [];
  let jumps = 0;
  let before = await look();
  while (before.at < (await length(page))) {
    await page.clock.runFor(400);
    const now = await look();
    if (now.at === before.at && now.all !== before.all) moved.push(now.at);
    if (now.at !== before.at && now.flags !== before.flags) jumps += 1;
    before = now;
  }
  return { moved, jumps };
}

test("with reduced motion a film goes from stop to stop and nothing moves between", async (t) => {
  const { page } = await open(t, { ...HELD, motion: "reduce" });
  const { moved, jumps } = await movements(page);
  assert.deepEqual(moved, []);
  assert.ok(2 <= jumps, `flags stood elsewhere at ${jumps} stops`);
});

test("without that preference messages travel between two stops", async (t) => {
  const { page } = await open(t, { ...HELD, motion: "no-preference" });
  const { moved } = await movements(page);
  assert.ok(moved.length > 0);
});
