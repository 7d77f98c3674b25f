// The default cluster and a large one fit every screen.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { labelMeasure } from "./labels.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser();

/** Runs in the page: the controls on view that are smaller than `least`, cut off or covered by another. */
function controlDefects(least) {
  const root = document.querySelector(".menu") ?? document.querySelector("main");
  const [stage, narration] = document.querySelectorAll(".stage-frame, .narration");
  // A high picture scrolls with the page, behind its sentence.
  const isScrolledOut = (control) => stage.contains(control) && stage.getBoundingClientRect().bottom > innerHeight - narration.offsetHeight
    && control.getBoundingClientRect().bottom > narration.getBoundingClientRect().top;
  const controls = [...root.querySelectorAll("button, select, input")].filter((it) => it.checkVisibility() && !isScrolledOut(it));
  const boxes = controls.map((it) => ({ name: it.dataset.testid ?? it.textContent, box: it.getBoundingClientRect() }));
  const shared = (a, b) => Math.min(Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
  return boxes.flatMap(({ name, box }, index) => [
    ...(Math.min(box.width, box.height) < least - 0.5 ? [`${name} is ${box.width} × ${box.height}`] : []),
    ...(box.left < 0 || box.right > innerWidth ? [`${name} is cut off`] : []),
    ...boxes.slice(0, index).filter((other) => shared(box, other.box) > 2).map((other) => `${name} covers ${other.name}`),
  ]);
}

async function assertFits(page, state, least) {
  await reader.shown(page);
  const { defects, count } = await page.getByTestId("diagram").evaluate((picture, measure) => measure(picture), await labelMeasure(page));
  assert.ok(count > 15, `${count} labels`);
  assert.deepEqual([...defects, ...(await page.evaluate(controlDefects, least))], [], state);
  await reader.assertNotSideways(page, state);
  // On a phone, an open menu hides the speed, and axe measures what the menu's buttons leave of it.
  const isSpeedHidden = least > 0 && (await page.locator(".menu").count()) > 0;
  // It also measures what the sentence leaves of a button that is scrolling behind it.
  const passing = await page.locator(".stage-frame .target[data-testid]").evaluateAll((targets) => {
    const { top } = document.querySelector(".narration").getBoundingClientRect();
    return targets.filter((it) => it.getBoundingClientRect().bottom > top + 2).map((it) => it.dataset.testid);
  });
  const exclude = [...passing, ...(isSpeedHidden ? ["speed"] : [])].map((id) => `[data-testid="${id}"]`);
  await assertAccessible(page, state, exclude.length > 0 ? { exclude } : undefined);
}

for (const [width, height, langs] of [[390, 844, ["en", "ko"]], [768, 1024, ["en"]], [1366, 768, ["ko"]], [1920, 1080, ["en"]]]) {
  for (const lang of langs) {
    test(`at ${width} px in ${lang}, nothing overlaps or is cut off, and axe finds nothing in either theme`, { timeout: 240_000 }, async (t) => {
      const isPhone = width === 390;
      const { page } = await open(t, { width, height, lang, touch: isPhone });
      for (const [name, controls] of [["the default cluster", {}], ["six brokers", { brokers: 6, partitions: 6, consumers: 3 }]]) {
        await reader.shape(page, controls);
        await page.locator("[data-testid=failure-table][aria-busy=false]").waitFor();
        // The two themes have the same layout, so they take turns.
        const colorScheme = (lang === "en") === (controls.brokers === undefined) ? "light" : "dark";
        await page.emulateMedia({ colorScheme });
        await assertFits(page, `${name}, ${colorScheme}`, isPhone ? 40 : 0);
      }
      await page.getByTestId("power-0").click();
      await reader.toSecond(page, 20);
      await assertFits(page, "after a failover", isPhone ? 40 : 0);
      await page.getByTestId("cluster").click();
      await assertFits(page, "the cluster's menu", isPhone ? 40 : 0);
    });
  }
}

test("a large screen is used", async (t) => {
  const heights = [];
  for (const [width, height] of [[1366, 768], [1920, 1080]]) {
    const { page, close } = await open(t, { width, height });
    await reader.shown(page);
    heights.push((await page.locator("[data-testid=diagram] .c .d-tile").first().boundingBox()).height);
    await close();
  }
  assert.ok(heights[1] >= heights[0] * 1.25, `a record is ${heights.join(" and ")} px high`);
  const { page } = await open(t, { path: "en/two-crashes.html", started: false, width: 1920, height: 1080 });
  assert.ok((await page.locator("highwater-figure").boundingBox()).width > 960);
});

test("the detailed view shows three brokers", async (t) => {
  const { page } = await open(t, { width: 1366, height: 768, lang: "en", query: { view: "detailed" } });
  await reader.shown(page);
  for (const id of ["menu-2", "menu-consumer"]) {
    const [control, stage] = await Promise.all([id, "stage"].map((it) => page.getByTestId(it).boundingBox()));
    assert.ok(control.y + control.height <= stage.y + stage.height && control.x + control.width <= stage.x + stage.width, id);
  }
});

test("on a phone, the menu of failures is in view, and a pressed cell brings the picture into view", async (t) => {
  const { page } = await open(t, { width: 390, height: 844, touch: true });
  const more = await page.getByTestId("scenario-picker").boundingBox();
  assert.ok(more.x + more.width <= 390);
  await page.getByTestId("show-grid").tap();
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await page.getByTestId("cell-2-1").tap();
  assert.ok(await reader.comes(page, async () => (await page.getByTestId("diagram").boundingBox()).y >= 0));
});

test("on a phone, the caption of a large cluster is on the screen with its first broker", async (t) => {
  const { page } = await open(t, { width: 390, height: 844, touch: true });
  await reader.shape(page, { brokers: 6, partitions: 6, consumers: 3 });
  await page.getByTestId("power-0").tap();
  const [broker, caption] = await Promise.all(["power-0", "now"].map((id) => page.getByTestId(id).boundingBox()));
  assert.ok(broker.y >= 0 && broker.y + broker.height < caption.y && caption.y + caption.height <= 845, JSON.stringify([broker, caption]));
});

test("the drawer widens for a comparison, which shows both sides", async (t) => {
  const { page } = await open(t, { width: 1366, height: 768, lang: "en", hash: "kip101-loss" });
  const width = async () => (await page.locator("#drawer").boundingBox()).width;
  const usual = await width();
  await reader.show(page, "comparing");
  await page.getByTestId("ask-compare").click();
  const columns = page.getByTestId("answer").locator(".column");
  await columns.first().waitFor();
  assert.ok((await width()) > usual * 1.2);
  const [left, right] = await Promise.all([0, 1].map((index) => columns.nth(index).boundingBox()));
  assert.ok(left.y === right.y && right.x + right.width <= 1366);
  await reader.assertNotSideways(page, "comparison");
});
