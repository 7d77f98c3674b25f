// The whole page by keys alone and on a phone: where the focus goes, what a finger needs, what scrolls.

import assert from "node:assert/strict";
import { test } from "node:test";

import { DETAILED, useBrowser } from "./browser.mjs";
import { atLeast } from "../support/found.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser(DETAILED);

/** A run that asks the reader nothing. */
const ROUND = "divergence-200";
const PHONE = { width: 360, height: 740 };

test("by keys alone a leader is crashed, another one elected, and the first one comes back", async (t) => {
  const { page } = await open(t, { lang: "en", hash: "free-play?gen=strict&brokers=3&rf=3&min=2" });
  const focus = () => page.evaluate(() => document.activeElement.getAttribute("aria-label") ?? document.activeElement.textContent);
  const key = async (name) => {
    await page.keyboard.press(name);
    assert.ok(await reader.hasVisibleFocus(page), `after ${name} the focus is seen, on ${await focus()}`);
  };
  /** Chooses an entry of the menu that has the focus. */
  const choose = async (id) => {
    await page.getByTestId("menu").waitFor();
    for (let count = 0; (await reader.focused(page)) !== id; count += 1) {
      assert.ok(count < 20, `no ${id} in the menu`);
      await key("ArrowDown");
    }
    await key("Enter");
    await page.getByTestId("menu").waitFor({ state: "detached" });
  };
  const label = (mark) => page.getByTestId(mark).getAttribute("aria-label");
  const name = (id) => label(`epoch-${id}-0`);
  await reader.tabTo(page, "menu-0");
  const leader = [0, 1, 2][(await Promise.all([0, 1, 2].map(name))).findIndex((name) => /: leader/.test(name))];
  for (let step = 0; step < leader; step += 1) await key("ArrowDown");
  assert.equal(await reader.focused(page), `menu-${leader}`);
  await key("Enter");
  await choose("broker-crash");
  assert.equal(await reader.focused(page), `menu-${leader}`, "the focus is back on the broker");
  await key("End");
  const after = await Promise.all([0, 1, 2].map(name));
  const next = after.findIndex((name, id) => id !== leader && /: leader/.test(name));
  assert.ok(next >= 0, `a new leader: ${after}`);
  await key("Enter");
  await choose("broker-start");
  assert.equal(await reader.focused(page), `menu-${leader}`);
  // A run without a script goes on as long as somebody steps.
  for (let step = 0; step < 30 && /out of ISR/.test(await label(`isr-${leader}-0`)); step += 1) await key("ArrowRight");
  await key("End");
  assert.match(await name(leader), /: follower/);
  assert.match(await label(`isr-${leader}-0`), /: ISR/);
  await key("Tab");
  await key("Shift+Tab");
  assert.equal(await reader.focused(page), `menu-${leader}`, "it is no trap");
});

test("a menu is left by Escape, by Tab and by its own entry, and the focus is where it was", async (t) => {
  const { page } = await open(t, { lang: "en", hash: ROUND });
  for (const leave of ["Escape", "Tab", "End Enter"]) {
    await page.getByTestId("menu-1").focus();
    await page.keyboard.press("Enter");
    await page.getByTestId("menu").waitFor();
    for (const key of leave.split(" ")) await page.keyboard.press(key);
    await page.getByTestId("menu").waitFor({ state: "detached" });
    assert.equal(await reader.focused(page), "menu-1", leave);
  }
});

test("at 360 px the transport has 44 px for a finger, and everything else 24", async (t) => {
  for (const lang of ["ko", "en"]) {
    const { page, close } = await open(t, { lang, touch: true, hash: "kip101-loss?gen=hw", ...PHONE });
    await reader.crash(page, 0);
    await page.getByTestId("play").click();
    await reader.toEnd(page);
    await reader.press(page, "ask-records");
    await page.getByTestId("answer").locator("tbody tr").first().waitFor();
    const small = await page.evaluate(() => {
      const targets = "button, select, input, textarea, summary";
      return [...document.querySelectorAll(targets)]
        .filter((target) => target.checkVisibility({ visibilityProperty: true }))
        .map((target) => {
          const { width, height } = target.getBoundingClientRect();
          const least = target.closest(".transport") ? 44 : 24;
          const name = target.dataset.testid ?? (target.textContent.slice(0, 20) || target.outerHTML.slice(0, 80));
          return { name, width, height, least };
        })
        .filter(({ width, height, least }) => height + 0.5 < least || width + 0.5 < least);
    });
    assert.deepEqual(small, [], lang);
    assert.equal(await page.locator(".transport button").count(), 3);
    await close();
  }
});

test("at 360 px a panel opens below the picture, and leaves it its size", async (t) => {
  const { page } = await open(t, { lang: "ko", touch: true, hash: "kip101-loss?gen=hw", ...PHONE });
  const box = (selector) => page.locator(selector).boundingBox();
  const { height } = await box(".stage-frame");
  assert.ok(height >= 300, `the picture has ${height} px`);
  for (const tab of atLeast(3, await page.locator(".panels button").all())) {
    await tab.tap();
    assert.equal(await tab.getAttribute("aria-pressed"), "true");
    assert.equal((await box(".stage-frame")).height, height);
    const [transport, panel] = await page.locator(".transport, .panel").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top));
    assert.ok(transport < panel);
  }
});

for (const width of [360, 640]) {
  test(`at ${width} px another question begins at the beginning of its answer`, async (t) => {
    const { page } = await open(t, { lang: "en", hash: "kip101-loss?gen=hw", ...PHONE, width });
    await reader.press(page, "ask-inspect");
    const answer = await reader.answered(page, "The whole cluster");
    await answer.locator(".choices button", { hasText: "Broker 1" }).last().click();
    await reader.answered(page, "Broker 1");
    const seen = () =>
      answer.locator("h2").evaluate((title) => {
        const { top, bottom } = title.getBoundingClientRect();
        return 0 <= top && bottom <= innerHeight;
      });
    assert.ok(await reader.comes(page, seen), "its title is on the screen");
  });
}

test("a picture that is higher than its room is moved by the wheel and by a finger, and nothing is pressed", async (t) => {
  const { page } = await open(t, { lang: "en", touch: true, hash: "hw-round-trip?rf=5", width: 360, height: 560 });
  const moved = () => page.evaluate(() => document.querySelector(".stage-frame").scrollTop);
  await page.locator(".stage-frame").scrollIntoViewIfNeeded();
  const { x, y } = await page.getByTestId("stage").boundingBox();
  await page.mouse.move(x + 100, y + 60);
  await page.mouse.wheel(0, 80);
  await page.waitForFunction(() => document.querySelector(".stage-frame").scrollTop > 60);
  await page.evaluate(() => document.querySelector(".stage-frame").scrollTo(0, 0));
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", { x: x + 100, y: y + 160 });
  for (let move = 1; move <= 8; move += 1) await touch("touchMove", { x: x + 100, y: y + 160 - move * 15 });
  await touch("touchEnd");
  await page.waitForFunction(() => document.querySelector(".stage-frame").scrollTop > 60);
  assert.ok((await moved()) > 60);
  assert.equal(await page.getByTestId("menu").count(), 0);
});
