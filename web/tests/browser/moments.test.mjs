// The steps, their moments, Why? and the terms, as a newcomer uses them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { path: "", lang: "en", width: 390, height: 664 } });

const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();
const settings = (page) => page.locator(".dials :is(input, [aria-pressed=true])")
  .evaluateAll((controls) => controls.map((control) => control.value || control.dataset.testid.split("-")[1]).join(" "));
const STEPS = ["3 2 off 1", "1 1 off all", "2 2 off all", "3 1 off all", "3 3 off all", "3 3 off all", "3 2 on all"];

for (const [way, options, press] of [
  ["touch in Korean", { touch: true, lang: "ko", theme: "dark" }, (control) => control.tap()],
  ["keyboard in English", {}, (control) => control.press("Enter")],
]) {
  test(`by ${way}, the steps and their moments lead to what to set, also after Back and a reload`, async (t) => {
    const { page } = await open(t, { ...options, pool: null });
    const isAt = (number) => shows(page, "step-number", new RegExp(`${number}( of |/)8`));
    if (!options.touch) await reader.tabTo(page, "crash-leader");
    await press(page.getByTestId("crash-leader"));
    await press(page.getByTestId("to-result"));
    await reader.assertInView(page, ["diagram", "result", "next", "play"], "the first result");
    await assertAccessible(page, "the first result");
    for (const [index, expected] of STEPS.entries()) {
      const number = index + 1;
      // The two ways take turns with axe.
      const isAudited = index % 2 === (options.touch ? 0 : 1);
      await press(page.getByTestId("next"));
      await isAt(number);
      if (isAudited) await assertAccessible(page, `the question of step ${number}`);
      await press(page.getByTestId("to-result"));
      await page.getByTestId("result").waitFor();
      if (!options.touch) assert.equal(await reader.focused(page), "next");
      assert.equal(await settings(page), expected);
      await shows(page, "live", await page.locator(".result p").first().innerText());
      if (isAudited) await assertAccessible(page, `step ${number}`);
      const sentences = new Set();
      const moments = await page.locator(".moments button").all();
      for (const moment of moments) {
        await press(moment);
        await moment.and(page.locator("[aria-current]")).waitFor();
        await reader.assertInView(page, ["before-diagram", "before-sentence", "diagram", "sentence", "play"], `step ${number}`);
        sentences.add(await page.getByTestId("before-sentence").innerText());
      }
      assert.ok(moments.length >= 3 && sentences.size === moments.length, [...sentences].join("\n"));
      await reader.assertInView(page, ["next"], `step ${number}`);
      if (number !== 4) continue;
      await press(page.getByTestId("next"));
      await page.waitForURL(/step=5/);
      await page.goBack();
      await isAt(4);
      await page.reload();
      await isAt(4);
    }
    await press(page.getByTestId("next"));
    await shows(page, "result", /replication.factor=3, min.insync.replicas=2, acks=all.*(2 of 11|11가지 중 2).*(step 5|5단계)/);
    await press(page.getByTestId("run-on"));
    await reader.assertInView(page, ["diagram", "now", "crash-leader", "play"], "the running cluster");
  });
}

test("Why? has the cause, a sequence diagram for each run and the chain of events, and Share has the diagrams", async (t) => {
  const { page } = await open(t, { width: 1366, height: 768 });
  await reader.toFirstResult(page);
  await page.getByTestId("acks-1").click();
  await page.getByTestId("result-why").press("Enter");
  await shows(page, "cause", /^With acks=all, the producer got no ack/);
  await shows(page, "before-sequence", /crashes.*#J again.*ack ✓/);
  await shows(page, "sequence", /ack ✓.*crashes.*#J is lost/);
  await assertAccessible(page, "Why?");
  await page.keyboard.press("Escape");
  await page.locator("[data-testid=result-why]:focus").press("Enter");
  await page.getByTestId("cause-chain").click();
  await shows(page, "answer", "#J");
  await page.getByTestId("share").click();
  await page.getByText("GitHub").first().click();
  await page.locator("summary", { hasText: "Mermaid" }).click();
  assert.match(await page.locator("details[open] textarea").inputValue(), /P->>B1: #35;J again/);
});

test("a term shows the sentence of Learn's glossary without moving the picture, and the result links to its chapter", async (t) => {
  const { page } = await open(t, { touch: true });
  await reader.toFirstResult(page);
  await page.getByTestId("acks-1").tap();
  await page.waitForFunction(() => scrollY > 0);
  await reader.assertInView(page, ["result", "next"], "after a change");
  const place = await page.getByTestId("diagram").boundingBox();
  const definitions = new Set();
  for (const term of [...await page.locator(".dials .term").all(), ...["ISR", "HW", "ack"].map((name) => page.getByTestId(`term-${name}`))]) {
    await term.tap();
    definitions.add(await page.getByTestId("definition").evaluate((definition) => definition.firstChild.data));
    assert.deepEqual(await page.getByTestId("diagram").boundingBox(), place);
    await page.getByTestId("definition").getByRole("button").tap();
  }
  assert.equal(definitions.size, 7);
  await page.getByTestId("learn").tap();
  await page.locator(":target h2", { hasText: "What does an ack guarantee?" }).waitFor();
  const glossary = await page.locator("dl.words").textContent();
  assert.deepEqual([...definitions].filter((definition) => !glossary.includes(definition)), []);
});

test("on a phone, the operations leave the picture in view", async (t) => {
  const { page } = await open(t, { touch: true });
  await page.locator(".summary").tap();
  await page.getByTestId("show-more").selectOption("operations");
  await page.waitForFunction(() => {
    const [picture, sheet] = ["[data-testid=diagram]", "#drawer"].map((selector) => document.querySelector(selector).getBoundingClientRect());
    return picture.top > -1 && picture.bottom <= sheet.top && sheet.bottom <= innerHeight;
  });
  await page.getByTestId("operations-close").tap();
  await page.getByTestId("operations").waitFor({ state: "detached" });
});

test("on a phone, a library scenario opens on its caption and leads to what would have prevented its loss", async (t) => {
  const { page } = await open(t, { touch: true, hash: "acks-all-alone" });
  await reader.assertInView(page, ["shown-title", "side-2", "now", "play"], "the first screen");
  await page.locator(".moments button").last().tap();
  await page.getByTestId("prevent").tap();
  await shows(page, "remedy", /With min.insync.replicas=2: no record is lost.*In other failures/);
  await page.getByTestId("try-settings").tap();
  await shows(page, "before-heading", "min.insync.replicas=1");
  await page.getByTestId("side-1").and(page.locator("[aria-pressed=true]")).waitFor();
  await page.getByTestId("use-watched").tap();
  await page.getByTestId("side-2").and(page.locator("[aria-pressed=true]")).waitFor();
});

for (const lang of ["ko", "en"]) {
  test(`on a phone, every main scenario with up to three brokers opens on one screen: ${lang}`, async (t) => {
    const { page } = await open(t, { touch: true, lang });
    const library = readFileSync(new URL("../../../scenarios/library.txt", import.meta.url), "utf8");
    const slugs = library.split("\n[conformance]")[0].match(/^[a-z][\w-]*/gm);
    const { scenarios } = await page.evaluate(async () => (await fetch("library.json")).json());
    const outside = [];
    let count = 0;
    for (const slug of slugs) {
      await reader.visit(page, slug);
      await shows(page, "shown-title", scenarios.find((entry) => entry.slug === slug).title[lang]);
      if (await page.getByTestId("stage").locator("[data-broker]").count() > 3) continue;
      count += 1;
      await reader.shown(page);
      outside.push(...await page.evaluate((slug) => {
        const box = (id) => document.querySelector(`[data-testid=${id}]`).getBoundingClientRect();
        const parts = ["shown-title", "diagram", "now", "play"];
        // The sentence and the controls stick to the bottom, where they could cover the picture.
        const top = (selector) => document.querySelector(selector).getBoundingClientRect().top;
        const limit = (id) => ({ diagram: top(".story"), now: top(".transport") })[id] ?? innerHeight;
        return parts.filter((id) => box(id).top < 0 || box(id).bottom > limit(id) + 1).map((id) => `${slug}: ${id} by ${Math.round(box(id).bottom - limit(id))}`);
      }, slug));
    }
    assert.ok(count > 60, `${count} scenarios`);
    assert.deepEqual(outside, []);
  });
}

test("a scenario's other settings unfold, its replicas open, and its lanes are accessible", async (t) => {
  const { page } = await open(t, { touch: true, hash: "lag-zero" });
  await page.locator(".moments button").nth(2).tap();
  await assertAccessible(page, "a consumer's lane");
  assert.equal(await page.getByTestId("rf").count(), 0);
  const brokerNames = page.getByTestId("diagram").locator("text", { hasText: /^Broker \d$/ });
  assert.equal(await brokerNames.count(), 0);
  await page.getByRole("button", { name: /replicas/i }).and(page.locator(".target")).tap();
  await brokerNames.first().waitFor();
  await page.getByTestId("unfold-settings").tap();
  await page.getByTestId("rf").waitFor();
});

test("a result whose picture is earlier than the last moment says so, and the thumb goes back", async (t) => {
  const { page } = await open(t, { touch: true, lang: "ko", hash: "one-more-consumer" });
  const thumb = () => page.locator(".thumb").evaluate((bar) => parseFloat(getComputedStyle(bar, "::after").left));
  await page.locator(".moments button").nth(-2).tap();
  const atLastMoment = await thumb();
  assert.equal(await page.getByTestId("rewound").count(), 0);
  await page.locator(".moments button").last().tap();
  await shows(page, "rewound", /\d.*되감음/);
  assert.ok((await thumb()) < atLastMoment);
  const [button, bar] = [await page.getByTestId("prevent").boundingBox(), await page.locator(".transport").boundingBox()];
  assert.ok(button.y + button.height <= bar.y + 1, "the play controls cover the button");
});
