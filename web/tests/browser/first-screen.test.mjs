// What a newcomer sees first, and the places where nothing may open empty.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { path: "", lang: "en", width: 1366, height: 768 } });

const MAIN_PARTS = ["question", "diagram", "crash-leader", "rf", "min-isr", "unclean-on", "acks-all"];

test("the first screen has at most 25 controls and 150 words, and More shows the rest", async (t) => {
  const { page } = await open(t);
  await page.getByTestId("summary").filter({ hasText: /\d+ of \d+/ }).waitFor();
  const { words, controls } = await page.locator(".page").evaluate((root) => {
    const visible = [...root.querySelectorAll("*")].filter((it) => it.checkVisibility() && !it.closest(".out-of-sight, option"));
    const own = (it) => it.selectedOptions?.[0].text ?? [...it.childNodes].filter((node) => node instanceof Text).map((node) => node.data).join(" ");
    return {
      // Numbers and the names of records are not words.
      words: visible.flatMap((it) => own(it).split(/\s+/)).filter((it) => /^[^#]*\p{L}/u.test(it)).length,
      controls: visible.filter((it) => it.matches(":is(a, button, input, select):not(.term)") && !it.dataset.mark?.startsWith("rec-")).length,
    };
  });
  t.diagnostic(`${words} words, ${controls} controls`);
  assert.ok(words > 50 && words <= 150 && controls <= 25, `${words} words, ${controls} controls`);
  await assertAccessible(page, "the first screen");

  const tools = page.getByTestId(/^(generation|detail|cluster|share|menu-0)$/).filter({ visible: true });
  assert.equal(await tools.count(), 0);
  await page.getByTestId("more").click();
  await page.getByTestId("share").waitFor();
  assert.equal(await tools.count(), 5);
});

for (const [width, height] of [[1366, 768], [768, 1024], [390, 664], [360, 640]]) {
  test(`at ${width} × ${height}, the question, the picture, the button and the settings are in view together`, async (t) => {
    for (const lang of ["en", "ko"]) {
      const { page, close } = await open(t, { width, height, lang, touch: width < 400 });
      await reader.assertInView(page, MAIN_PARTS, lang);
      await reader.assertNotSideways(page, lang);
      await close();
    }
  });
}

test("at 350 px, no link of the header is cut off", async (t) => {
  for (const lang of ["en", "ko"]) {
    const { page, close } = await open(t, { width: 350, lang });
    await page.evaluate(() => document.fonts.ready);
    assert.equal(await page.locator(".site-header nav:visible").evaluate((nav) => nav.scrollWidth - nav.clientWidth), 0, lang);
    await close();
  }
});

test("on a phone, the menus below the picture fit the page", async (t) => {
  for (const [width, lang] of [[390, "ko"], [350, "en"]]) {
    const { page, close } = await open(t, { width, lang, hash: "long-maintenance?kafka=4.4&rf=1" });
    await page.locator(".further .shape").waitFor();
    await page.evaluate(() => document.fonts.ready);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, lang);
    await close();
  }
});

test("no picture or sentence of the playground scrolls inside the page", async (t) => {
  for (const [width, height] of [[390, 664], [768, 1024], [1366, 768]]) {
    for (const hash of ["playground?kafka=4.4&rf=5", "first-two-disks-die?kafka=4.4&rf=5&before=kafka=4.4", "second-partition"]) {
      const { page, close } = await open(t, { width, height, hash });
      await reader.shown(page);
      const parts = page.locator(".figure, .figure div");
      assert.ok(await parts.count() > 5);
      const scrolling = await parts.evaluateAll(async (all) => {
        // A worker's result can change the frame at any time, and the picture is fitted in the next rendering step.
        await new Promise((resolve) => new ResizeObserver(resolve).observe(document.body));
        return all.filter((it) => getComputedStyle(it).overflowY !== "visible" && it.scrollHeight > it.clientHeight + 1).map((it) => it.className);
      });
      assert.deepEqual(scrolling, [], `${hash} at ${width} px`);
      await close();
    }
  }
});

test("a figure opens on records, changes its caption as the animation starts, and grows for two runs", async (t) => {
  const { page } = await open(t, { path: "en/learn.html", started: false, width: 390, height: 664, motion: "no-preference" });
  const first = page.locator("highwater-figure").first();
  await first.locator(".picture text", { hasText: "b1" }).first().waitFor();
  const [caption, isPlaying] = await first.evaluate((figure) => {
    void figure.next();
    return [figure.shadowRoot.querySelector(".say").textContent, figure.playing];
  });
  assert.deepEqual([caption.slice(0, 23), isPlaying], ["b2 is from customer bob", true]);

  const figure = page.locator("#replicas highwater-figure");
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole("slider").fill("5");
  const lastBroker = figure.locator("[data-run=now] text", { hasText: "Broker 4" });
  await lastBroker.waitFor();
  const [broker, picture, drawing] = await Promise.all([lastBroker, figure.locator(".picture"), figure.locator(".picture > svg")].map((it) => it.boundingBox()));
  assert.ok(broker.y + broker.height <= picture.y + picture.height, "the last broker is cut off");
  assert.equal(Math.round(drawing.height), Number(await figure.locator(".picture > svg").getAttribute("height")));
});

test("each hazard has a figure with records", async (t) => {
  const { page } = await open(t, { path: "docs/ko/hazards.html", lang: undefined, started: false });
  const figures = await page.locator("highwater-figure").all();
  assert.equal(figures.length, 6);
  for (const figure of figures) {
    await figure.scrollIntoViewIfNeeded();
    await figure.locator(".picture .c").first().waitFor();
    assert.match(await figure.locator(".say").innerText(), /[가-힣]/);
  }
});
