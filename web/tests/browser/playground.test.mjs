// The playground as a newcomer uses it: it runs, breaks, replays, compares and is shared.

import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { copy } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { atLeast } from "../support/found.mjs";
import { nativeJson } from "../support/native.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768 } });
const MOVING = { motion: "no-preference", held: true };

const text = (page, id) => page.getByTestId(id).innerText();
const click = (page, id) => page.getByTestId(id).click();
const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();
const score = (page) => page.locator(".score").innerText();
const { toSecond } = reader;

/** Lets page time pass until an element has a text. */
async function playUntil(page, id, hasText) {
  for (let ms = 0; !(await page.getByTestId(id).filter({ hasText }).isVisible()); ms += 500) {
    assert.ok(ms < 30_000, `${id} never shows ${hasText}`);
    await page.clock.runFor(500);
  }
}

async function copied(page, destination, alternative) {
  await click(page, "share");
  const snippet = await copy(page, destination, alternative);
  await page.keyboard.press("Escape");
  return snippet;
}

test("records flow without any input", async (t) => {
  const { page } = await open(t, MOVING);
  const before = Number(await text(page, "score-acknowledged"));
  const frames = new Set();
  for (let look = 0; look < 20; look += 1) {
    await page.clock.runFor(250);
    frames.add(await page.getByTestId("packets").innerHTML());
  }
  assert.ok(frames.size > 6, `${frames.size} different frames`);
  assert.ok(Number(await text(page, "score-acknowledged")) >= before + 2);
  assert.equal(new URL(page.url()).hash, "#playground?kafka=4.4");
});

test("with reduced motion it starts paused and steps", async (t) => {
  const { page } = await open(t, { held: true });
  await page.clock.runFor(5_000);
  assert.equal(await text(page, "score-acknowledged"), "3");
  await reader.stepUntil(page, async () => (await text(page, "score-acknowledged")) === "4", "a fourth record");
});

test("it pauses off screen", async (t) => {
  const { page } = await open(t, { ...MOVING, width: 390, height: 320 });
  const moves = async () => {
    const before = await score(page);
    await page.clock.runFor(3_000);
    return (await score(page)) !== before;
  };
  await page.evaluate(() => scrollTo(0, 5_000));
  assert.ok(await reader.comes(page, async () => !(await moves())));
  await page.evaluate(() => scrollTo(0, 0));
  assert.ok(await reader.comes(page, moves));
});

for (const [way, press] of Object.entries({ mouse: (it) => it.click(), touch: (it) => it.tap(), keyboard: (it) => it.press("Space") })) {
  test(`by ${way} one press crashes the leader, and another starts it`, async (t) => {
    const { page } = await open(t, { ...MOVING, ...(way === "touch" && { touch: true, width: 390 }) });
    await press(page.getByTestId("power-0"));
    await shows(page, "countdown", /Session timeout in \d+ s/);
    await playUntil(page, "score-waiting", /\d waiting/);
    await playUntil(page, "now", /broker 1/i);
    await press(page.getByTestId("power-0"));
    assert.match(await page.getByTestId("script").textContent(), /= leader\nstop leader-1 crash\n[^]*start leader-1/);
  });
}

test("a link is cut and healed in the picture, and the menu has the other faults", async (t) => {
  const { page } = await open(t, { held: true });
  const link = page.getByTestId(/^link-(0-1|1-0)$/);
  await link.click();
  await shows(page, "countdown", "ISR lag check");
  await link.click();
  await page.getByTestId("menu-2").press("Enter");
  await click(page, "broker-power-cut");
  assert.match(await page.getByTestId("script").textContent(), /\ncut .*\nheal [^]*stop last-follower-1 power-cut/);
  assert.equal(await reader.focused(page), "menu-2");
});

test("a few presses from arrival lose a record, explain it and cure it", async (t) => {
  const { page } = await open(t, MOVING);
  await click(page, "show-grid");
  await click(page, "cell-2-1");
  await playUntil(page, "score-lost", /[1-9]/);
  await shows(page, "advice", /replication.factor=3 would have lost nothing.*more storage \(3×.*this failure only/);
  await click(page, "why-lost");
  await page.getByTestId("answer").locator(".chain, .fate").first().waitFor();
  await click(page, "use-watched");
  await page.getByTestId("rf").fill("3");
  assert.equal(await text(page, "score-lost"), "0");
  await shows(page, "heading", "replication.factor=3");
  await playUntil(page, "result", "Gain: no record is lost");
});

test("the cells equal `highwater sweep` on the history's text", async (t) => {
  const { page } = await open(t, { held: true, hash: "followers-lag" });
  await toSecond(page, 85);
  await click(page, "power-1");
  await click(page, "show-grid");
  const folder = await mkdtemp(join(tmpdir(), "highwater-"));
  t.after(() => rm(folder, { recursive: true }));
  const file = join(folder, "history.hw");
  await writeFile(file, await page.getByTestId("script").textContent());
  const { positions } = await nativeJson("sweep", file);
  assert.equal(positions.length, 30);
  for (const unclean of [false, true]) {
    await page.locator("[data-testid=grid][aria-busy=false]").waitFor();
    for (const { rf, minIsr, outcome, assessment } of atLeast(15, positions.filter((it) => it.unclean === unclean))) {
      const cell = page.getByTestId(`cell-${rf}-${minIsr}`);
      const figures = new Map((await cell.getAttribute("title")).split("\n").map((line) => line.split(": ")));
      for (const key of ["acknowledged", "lost", "rejected", "unknown", "duplicated"]) {
        assert.equal(Number(figures.get(key)), assessment.measures[key].value, `${rf}, ${minIsr}: ${key}`);
      }
      assert.equal(parseFloat(figures.get("without writes")), Math.round(outcome.withoutWritesMs / 100) / 10, `${rf}, ${minIsr}`);
      const label = outcome.lost > 0 ? `${outcome.lost} lost` : `${Math.round(outcome.withoutWritesMs / 1000)} s|stops|offline`;
      assert.match(await cell.innerText(), new RegExp(`^(${label})`));
    }
    await click(page, "unclean-on");
  }
});

test("an action that cannot be replayed is reported, and there is no all-clear", async (t) => {
  const { page } = await open(t, { held: true });
  await click(page, "power-1");
  await page.getByTestId("rf").fill("1");
  await click(page, "show-grid");
  await shows(page, "remarks", /"Kill the process" cannot be replayed/);
  await shows(page, "advice", "does not show");
  assert.equal(await page.getByTestId("cell-1-1").getAttribute("class"), "unknown");
  assert.match(await (await reader.control(page, "verdict")).innerText(), /No verdict/);
});

test("a failure keeps the settings, and its advice can be watched", async (t) => {
  const { page } = await open(t, { held: true });
  await click(page, "acks-1");
  await reader.fail(page, "leader-isolated");
  await click(page, "show-grid");
  await reader.toEnd(page);
  assert.ok(Number(await text(page, "score-lost")) > 0);
  assert.equal(await page.locator(".strip:not(:has(+ .strip)) .lost").count(), 1);
  await click(page, "apply-advice");
  await reader.toEnd(page);
  assert.equal(await text(page, "score-lost"), "0");
  assert.equal(await page.locator(".strip:not(:has(+ .strip)) .lost").count(), 0);
});

test("Find the worst plays the explorer's answer", { timeout: 240_000 }, async (t) => {
  const { page } = await open(t);
  await click(page, "find-worst");
  await page.getByTestId("search-play").waitFor({ timeout: 90_000 });
  await page.getByTestId("now").filter({ hasText: /producer|broker/i }).waitFor();
  const sentences = [];
  for (const moment of await page.locator(".moments button").all()) {
    await moment.click();
    await moment.and(page.locator("[aria-current]")).waitFor();
    sentences.push(await page.locator(".say").innerText());
  }
  assert.ok(sentences.length > 3, sentences.join("\n"));
  assert.equal(await text(page, "score-lost"), "1");
  assert.deepEqual(sentences.filter((sentence) => sentence.includes("The link") || sentence.includes("Nothing has happened")), []);
  await shows(page, "result", /lost/);
  // The links that it cuts would count as an outage under other settings.
  const found = await page.getByTestId("script").textContent();
  await click(page, "acks-1");
  await page.getByTestId("search-play").waitFor({ timeout: 90_000 });
  assert.notEqual(await page.getByTestId("script").textContent(), found);
  assert.equal(await page.getByTestId("before-diagram").count(), 0);
  await reader.fail(page, "disk-dies");
  await shows(page, "title", "A disk dies");
  assert.equal(await page.getByTestId("generation").inputValue(), "4.4");
});

test("a challenge is judged as it is played", async (t) => {
  const { page } = await open(t, { query: { challenge: "settings" }, held: true });
  await reader.fail(page, "rolling-restart");
  await page.getByTestId("min-isr").fill("2");
  await reader.toEnd(page);
  await shows(page, "by-hand", "does not count");
  assert.equal(await page.getByTestId("challenge").getAttribute("data-won"), "false");
  await click(page, "start-over");
  for (const id of [0, 1, 2]) {
    await click(page, `menu-${id}`);
    await click(page, "broker-stop-clean");
    await toSecond(page, 10 + 30 * id);
    await click(page, `power-${id}`);
    await toSecond(page, 30 + 30 * id);
  }
  await shows(page, "challenge", "Solved");
  await shows((await open(t, { query: { challenge: "none" } })).page, "notice", "does not exist");
});

test("the detailed view is one press away", async (t) => {
  const { page } = await open(t);
  await page.getByTestId("detail").selectOption("requests");
  await shows(page, "stage", "LEO");
});

test("a grid that cannot be computed says so", async (t) => {
  const prepare = (page) => page.context().route(/(worker|services)\.js/, (route) => route.abort());
  await shows((await open(t, { prepare, expectProblems: true })).page, "no-grid", "could not be computed");
});

for (const lang of ["ko", "en"]) {
  test(`in ${lang} the embedded form fits 768 × 430 with its sliders, and reports its height`, async (t) => {
    const { page } = await open(t, { lang, hash: "power-cut" });
    const html = await copied(page, /Tistory|티스토리/, "iframe");
    const { page: post } = await open(t, { path: "played/ack-lost.strict.html", started: false });
    const message = await post.evaluate((html) => new Promise((resolve) => {
      addEventListener("message", ({ data }) => resolve(data));
      document.body.innerHTML = html;
    }), html);
    assert.equal(message.type, "highwater-height");
    assert.ok(message.height > 380 && message.height <= 430, `${message.height} px`);
    const frame = post.frames()[1];
    await frame.getByTestId("rf").fill("5");
    await reader.toEnd(frame);
    assert.equal(await text(frame, "score-lost"), "3");
    assert.deepEqual(await frame.locator("html").evaluate((it) => [it.scrollWidth, it.scrollHeight]), [768, 430]);
    assert.match(await frame.getByTestId("open-full").getAttribute("href"), /power-cut\?rf=5/);
  });
}

for (const [width, theme, lang] of [[320, "light", "en"], [320, "dark", "ko"], [768, "light", "ko"], [1366, "dark", "en"]]) {
  test(`at ${width} px, ${theme}, ${lang}, settings and picture share the screen, and axe finds nothing`, async (t) => {
    const { page } = await open(t, { width, theme, lang, hash: "followers-lag?min=1" });
    const { y, height } = await page.getByTestId("diagram").boundingBox();
    // With targets for a finger, the narrowest screen has room for the settings and the first broker, or for the whole picture.
    const first = await page.getByTestId("power-0").boundingBox();
    assert.ok((width === 320 ? Math.max(height, first.y + first.height) : y + height) <= 768);
    await page.getByTestId("tradeoff").waitFor();
    for (const second of [3, 30, 74]) {
      await toSecond(page, second);
      await reader.assertNotSideways(page, `${second} s`);
      await assertAccessible(page, `${second} s`);
    }
  });
}

for (const width of [390, 1366]) {
  test(`with two followers down, the producer and the caption name the error at ${width} px`, async (t) => {
    const { page } = await open(t, { held: true, width });
    await click(page, "power-1");
    await page.getByTestId("power-2").press("Enter");
    await toSecond(page, 50);
    await shows(page, "now", /Only broker 0 is in sync.*NOT_ENOUGH_REPLICAS \(NotEnoughReplicasException\), retrying for \d+ s more/);
    assert.match(await page.getByTestId("diagram").textContent(), /NOT_ENOUGH_REPLICAS/);
    await toSecond(page, 160);
    await shows(page, "now", "TimeoutException after delivery.timeout.ms");
    await page.getByTestId("score-rejected").waitFor();
    const notes = await page.locator(".score small").evaluateAll((all) => all.map((it) => it.getBoundingClientRect()).filter((it) => it.width > 0));
    assert.ok(atLeast(1, notes).every((note, index) => note.right <= (notes[index + 1]?.left ?? width)), JSON.stringify(notes));
  });
}
