// What the playground's components put into the document, and what their controls are wired to.

import assert from "node:assert/strict";
import { test } from "node:test";

import { DETAILED, useBrowser } from "./browser.mjs";
import { toEnd, toStart } from "./reader.mjs";
import { shown } from "./reader.mjs";

const { open } = useBrowser(DETAILED);

const BROKEN = "[data-testid=verdict][data-broken=true]";
const BROKERS = "[data-testid=stage] [data-broker]";
const MENU = "[data-testid=menu]";

/** Events are dispatched, so a control need not be in an open panel. */
async function mount(t, hash, lang = "en") {
  const { page } = await open(t, { hash, lang });
  const byId = (id) => page.getByTestId(id).first();
  const dispatch = (locator, type, value) => locator.evaluate((element, [type, value]) => {
    if (value) element.value = value;
    element.dispatchEvent(new Event(type, { bubbles: true }));
  }, [type, value]);
  return {
    page,
    byId,
    count: (selector) => page.locator(selector).count(),
    text: (id) => byId(id).textContent(),
    click: (selector) => dispatch(page.locator(selector).first(), "click"),
    press: (id) => dispatch(byId(id), "click"),
    set: (id, value, type = "input") => dispatch(byId(id), type, value),
  };
}

test("the picture has every broker, its role, its log and its flags", async (t) => {
  const { page, count, text } = await mount(t, "kip101-loss?gen=hw");
  assert.equal(await count(BROKERS), 2);
  for (const id of ["0", "1"]) assert.ok((await page.locator(`[data-broker='${id}']`).first().getAttribute("aria-label")).includes(id));
  const picture = await text("stage");
  for (const word of ["leader", "follower", "ISR", "LEO", "HW", "m1"]) assert.ok(picture.includes(word), `${word} is not in ${picture}`);
});

test("a lost record is marked, and a card names it", async (t) => {
  const { page, count, text } = await mount(t, "kip101-loss?gen=hw");
  assert.equal(await count(BROKEN), 0);
  await toEnd(page);
  assert.equal(await count(BROKEN), 1);
  assert.match(await text("verdict"), /m2/);
  assert.ok((await count("[data-testid=stage] .c .lost")) > 0);
  await toStart(page);
  assert.equal(await count(BROKEN), 0);
});

test("a step forwards and one back leave the picture as it was", async (t) => {
  const { page, press } = await mount(t, "hw-round-trip");
  const after = async (id) => {
    await press(id);
    return (await shown(page))[0];
  };
  const before = await after("step");
  assert.notEqual(await after("step"), before);
  assert.equal(await after("step-back"), before);
});

test("pressing a broker opens its menu, and a crash forks the run", async (t) => {
  const { byId, click, count, press } = await mount(t, "free-play");
  const branches = () => count("[data-testid=branches] [data-testid^=branch-]");
  assert.equal(await count(MENU), 0);
  await click("[data-broker='1']");
  assert.match(await byId("menu").getAttribute("aria-label"), /1/);
  const before = await branches();
  await press("broker-crash");
  assert.equal(await count(MENU), 0);
  assert.ok((await branches()) > before);
  await click("[data-broker='1']");
  assert.equal(await count("[data-testid=broker-start]"), 1, "a crashed broker can be started");
});

test("what a place shows can be asked about, and that opens no menu", async (t) => {
  const { click, count, press } = await mount(t, "kip101-loss?gen=kip101");
  for (const mark of ["leo-0-0", "hw-1-0", "epoch-0-0", "isr-1-0", "rec-0-0-1", "cache-1-0"]) {
    await press(mark);
    assert.equal(await count(MENU), 0, mark);
  }
  await click("[data-mark='broker-1']");
  assert.equal(await count(MENU), 1);
});

test("another generation plays the script again and tells the difference", async (t) => {
  const { page, count, press, set, text } = await mount(t, "kip101-loss?gen=hw");
  await set("generation", "kip101", "change");
  assert.match(await text("difference"), /m2/);
  await toEnd(page);
  assert.equal(await count(BROKEN), 0);
  await press("reset-settings");
  assert.equal(await count("[data-testid=difference]:not([hidden])"), 0);
  await toEnd(page);
  assert.equal(await count(BROKEN), 1);
});

test("a slider changes the cluster at both of its ends", async (t) => {
  const { count, press, set } = await mount(t, "free-play");
  await press("cluster");
  for (const brokers of [9, 1]) {
    await set("brokers", String(brokers));
    assert.equal(await count(BROKERS), brokers);
  }
});

test("playback goes on under other settings", async (t) => {
  const { byId, press, set } = await mount(t, "divergence-200");
  const isPlaying = async () => (await byId("play").getAttribute("aria-label")) === "Pause";
  await press("play");
  assert.ok(await isPlaying());
  await set("min-isr", "1");
  assert.ok(await isPlaying());
  await press("play");
  await set("min-isr", "2");
  assert.ok(!(await isPlaying()));
});

test("both languages say everything, and the document says which", async (t) => {
  const { page, press, text } = await mount(t, "kip101-loss", "ko");
  assert.match(await text("stage"), /리더/);
  await press("lang-en");
  await page.locator("html[lang=en] [data-testid=lang-ko]").waitFor();
  assert.doesNotMatch(await text("stage"), /리더/);
  await press("lang-ko");
  assert.match(await text("title"), /재시작/);
});

test("the text tab shows the scenario and links to the editor", async (t) => {
  const { byId, text } = await mount(t, "kip101-loss?gen=kip279");
  assert.match(await text("script"), /scenario kip101-loss/);
  assert.match(await byId("script-edit").getAttribute("href"), /^write\.html\?lang=en#settings=gen%3Dkip279&text=/);
});
