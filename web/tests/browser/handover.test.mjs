// A figure plays its stored scenes while its module is withheld, and the module takes over.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";

const { open } = useBrowser({ defaults: { started: false, width: 390, height: 800 } });

const MODULE = /player_bg|figure\/engine/;
const state = (page) => page.locator("highwater-figure").evaluate((figure) => figure.state);
const shows = (page, selector, hasText) => page.locator(selector, { hasText }).waitFor();
const texts = (page) => page.locator(".picture title").first().textContent();

/** Opens a page whose module arrives only after `release()`. */
async function openWithheld(t, path, options) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const requests = [];
  const prepare = (page) => page.context().route(MODULE, (route) => {
    requests.push(route.request().url());
    return released.then(() => route.continue());
  });
  const { page } = await open(t, { path, prepare, ...options });
  await page.locator("highwater-figure .go").first().waitFor();
  return { page, release, requests };
}

test("a reader steps through a figure, and a slider that was moved early takes effect with the module", async (t) => {
  const { page, release, requests } = await openWithheld(t, "figure.html#scenario=two-brokers-down&controls=min&lang=en");
  await page.getByRole("button", { name: "Back" }).click();
  const captions = new Set([(await state(page)).text]);
  while ((await state(page)).scene < (await state(page)).scenes) {
    await page.locator(".go").click();
    captions.add((await state(page)).text);
  }
  assert.equal(captions.size, (await state(page)).scenes);
  assert.equal(requests.length, 1, "the module loads in the background");

  const slider = page.locator("[name=min]");
  await slider.press("End");
  await shows(page, ".status", "still shows the previous settings");
  await page.getByLabel("Back").click();
  assert.equal(await slider.inputValue(), "5", "another scene keeps the thumb");
  await assertAccessible(page, "a figure that waits for its module");
  await slider.focus();
  release();
  await shows(page, "[data-run=now]", "5");
  assert.equal(await page.locator(".status").textContent(), "");
  assert.equal(await page.locator("[name=min]:focus").inputValue(), "5");
});

test("the handover keeps the scene, the side and the focus", async (t) => {
  const { page, release } = await openWithheld(t, "figure.html#scenario=two-crashes&controls=rf&lang=ko&scene=3", { width: 1000 });
  await page.locator(".sides button").last().click();
  await page.locator(".flag-hw").first().focus();
  const before = [await state(page), await texts(page)];
  assert.deepEqual([before[0].scene, before[0].side], [3, 1]);
  release();
  await page.locator(".picture svg:not([viewBox^='0 0 720 '])").waitFor();
  assert.deepEqual([await state(page), await texts(page)], before);
  await page.locator(".flag-hw:focus").waitFor();
});

test("a figure without controls loads its module only for what is not stored", async (t) => {
  const { page, release, requests } = await openWithheld(t, "figure.html#scenario=two-crashes&lang=en");
  await page.locator(".sides button").last().click();
  await page.locator(".go").click();
  assert.deepEqual([(await state(page)).scene, requests], [2, []]);
  await page.locator(".more").click();
  await shows(page, ".status", "Loading");
  release();
  await page.getByRole("link", { name: "Open in the editor" }).waitFor();

  const moving = await openWithheld(t, "figure.html#scenario=two-crashes&lang=en", { motion: "no-preference" });
  await moving.page.locator(".go").click();
  await moving.page.locator(".dots .was").waitFor();
  assert.equal(moving.requests.length, 1, "the next scene is animated");
});

test("Learn's first figure steps without the module", async (t) => {
  const { page } = await openWithheld(t, "learn.html?lang=ko");
  await page.locator("highwater-figure .go").first().click();
  await page.locator(".dots .was + .was, .say .choices").first().waitFor();
});

test("after a failed download the scenes work, the slider returns, and a retry starts it", async (t) => {
  const prepare = (page) => page.context().route(MODULE, (route) => route.abort());
  const { page } = await open(t, { path: "en/two-brokers-down.html", prepare, expectProblems: true });
  await shows(page, ".status", "could not be loaded");
  await page.locator(".go").click();
  assert.equal((await state(page)).scene, 3);
  const slider = page.locator("[name=min]");
  const value = await slider.inputValue();
  await slider.press("End");
  await shows(page, ".status", "could not be loaded");
  assert.equal(await slider.inputValue(), value, "the slider shows what the picture shows");
  await page.context().unrouteAll();
  await page.getByRole("button", { name: "Try again" }).click();
  await slider.press("End");
  await page.locator("[data-run=now]").waitFor();
});
