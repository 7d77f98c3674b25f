// Nothing is lost: undo and redo, the browser's Back button, and a reload.

import assert from "node:assert/strict";
import { test } from "node:test";

import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";
import { generator } from "../support/seeded.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768, held: true } });

const click = (page, id) => page.getByTestId(id).click();
const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();
const script = (page) => page.getByTestId("script").textContent();
const picture = (page) => page.getByTestId("diagram").getAttribute("aria-label");

test("undo and redo survive a slider move, and one drag is one step", async (t) => {
  const { page } = await open(t);
  assert.ok(await page.getByTestId("undo").isDisabled());
  const healthy = await picture(page);
  await click(page, "power-0");
  await reader.seek(page, 80);
  const crashed = await picture(page);
  for (const value of ["4", "5"]) await page.getByTestId("rf").fill(value);
  const wider = await picture(page);
  assert.equal(new Set([healthy, crashed, wider]).size, 3);
  for (const [button, expected] of [["undo", crashed], ["undo", healthy], ["redo", crashed], ["redo", wider]]) {
    await click(page, button);
    assert.equal(await picture(page), expected, button);
  }
  assert.ok(await page.getByTestId("redo").isDisabled());
  await page.getByTestId("rf").press("z");
  assert.equal(await picture(page), crashed);
  await page.getByTestId("play").press("Shift+Z");
  assert.equal(await picture(page), wider);
});

test("Back restores a replaced run, and Forward the new one", async (t) => {
  const { page } = await open(t);
  await click(page, "power-1");
  const own = await script(page);
  await reader.fail(page, "rolling-restart");
  const failure = await script(page);
  await page.getByTestId("detail").selectOption("requests");
  await reader.fail(page, "two-crashes");
  assert.ok(await reader.comes(page, async () => (await script(page)).includes("scenario two-crashes")));
  for (const [direction, expected] of [["goBack", failure], ["goBack", own], ["goForward", failure]]) {
    await page[direction]();
    assert.ok(await reader.comes(page, async () => (await script(page)) === expected), direction);
  }
});

test("Back returns to a link's run after a setting has changed it", async (t) => {
  const { page } = await open(t, { hash: "crash-before-copy?kafka=4.4&at=10s", held: false });
  await page.getByTestId("rf").press("ArrowLeft");
  assert.ok(await reader.comes(page, () => page.url().includes("rf=2")));
  await page.goBack();
  assert.ok(await reader.comes(page, async () => (await page.getByTestId("rf").inputValue()) === "3"));
  assert.match(page.url(), /crash-before-copy\?kafka=4.4&at=10s/);
});

test("a reload restores a run whose text is too long for the address", async (t) => {
  const text = `scenario long\ncluster kafka=4.4 brokers=3\ntopic t rf=3\n${"# a comment\n".repeat(600)}traffic 1/s\nwait 3s`;
  const { page } = await open(t, { hash: `own-text?text=${encodeURIComponent(text)}`, held: false });
  await click(page, "power-1");
  const own = await script(page);
  assert.ok(await reader.comes(page, () => page.url().includes("do=") && !/[?&](text|z)=/.test(page.url())));
  await page.reload();
  assert.equal(await script(page), own);
});

test("a reload right after an action has that action", async (t) => {
  const { page } = await open(t);
  await page.clock.runFor(1_000);
  await click(page, "power-1");
  const own = await script(page);
  await page.reload();
  assert.equal(await script(page), own);
});

test("acting during a failure says that its script stopped", async (t) => {
  const { page } = await open(t, { hash: "rolling-restart" });
  const whole = await script(page);
  await reader.seek(page, 24);
  await click(page, "power-2");
  await shows(page, "notice", "the rest of the scenario is not played");
  await click(page, "undo");
  assert.equal(await script(page), whole);
});

const SLIDERS = ["rf", "min-isr", "brokers", "partitions", "consumers", "rack-delay", "data-size", "write-rate", "copy-speed", "mirror-delay"];

/** Uses a control of the picture, a menu, the settings, the failures or the operations, or moves in time. Returns its name. */
function press([first, second]) {
  const pick = (list, number) => list[Math.floor(number * list.length)];
  const all = (selector) => [...document.querySelectorAll(selector)];
  // Opening a partition or its replicas changes only the view, which undo leaves alone.
  const targets = ".target:not([data-mark], [data-testid*=map-], [data-testid$=replicas])";
  const controls = `.dials :is(input, button), button[data-testid^=failure-], ${targets}, [data-broker], [data-testid=cluster]`;
  const drawer = all("button[data-testid^=operate-]:enabled, .operations button[data-testid^=replica-]");
  const scrubber = all("[data-testid=scrubber]");
  const menu = all(".menu :is(button, input)");
  const target = pick(menu.length > 0 ? menu : second < 0.25 ? scrubber : second > 0.7 && drawer.length > 0 ? drawer : all(controls), first);
  if (target instanceof HTMLInputElement) {
    const share = target === scrubber[0] ? first : second;
    target.value = String(Math.round(+target.min + share * (target.max - target.min)));
    target.dispatchEvent(new Event("input", { bubbles: true }));
  } else {
    target.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  }
  return target.dataset.testid;
}

/** What is shown, and what identifies the run with its settings. */
const look = (page) => page.evaluate(() => {
  const find = (id) => document.querySelector(`[data-testid=${id}]`);
  const settings = new URL(find("script-edit").href).hash;
  // Until their result, two runs have only the sentences below their pictures.
  const own = find("now").querySelector(".what") ?? find("result");
  const caption = (own ? [own] : [find("before-sentence"), find("sentence")]).map((part) => part.textContent).join("").trim();
  return { run: settings, picture: find("diagram").getAttribute("aria-label"), caption };
});

// crates/playground/tests/sequences.rs has longer sequences. This covers the way from the controls to the store.
test("after random presses and slider moves, undo returns to each earlier picture", async (t) => {
  const { page, problems } = await open(t);
  const random = generator(20_261_226);
  const earlier = [];
  let [before, lastChange] = [await look(page), ""];
  const isEnough = () => earlier.length > 20 && earlier.some(({ name }) => name.startsWith("operate-"));
  for (let count = 0; !isEnough(); count += 1) {
    assert.ok(count < 200, `too few changes, or no operation: ${earlier.map(({ name }) => name).join()}`);
    // Other presses close the operations.
    if (count % 20 === 0) await reader.show(page, "operations");
    const name = await page.evaluate(press, [random(), random()]);
    const now = await look(page);
    assert.notEqual(now.caption, "", `after ${name}`);
    assert.deepEqual(problems, [], `after ${name}`);
    if (now.run !== before.run || name.startsWith("failure-")) {
      const isSameDrag = name === lastChange && SLIDERS.includes(name);
      if (!isSameDrag) earlier.push({ ...before, name });
      lastChange = name;
    }
    before = now;
  }
  for (const { name, ...expected } of earlier.reverse()) {
    await page.getByTestId("undo").dispatchEvent("click");
    assert.deepEqual(await look(page), expected, `before ${name}`);
  }
  assert.ok(await page.getByTestId("undo").isDisabled());
});
