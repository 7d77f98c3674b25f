// The playground with a user's broker ids, and its actions for machines and clients.

import assert from "node:assert/strict";
import { test } from "node:test";

import { copy } from "./author.mjs";
import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768 } });

const link = (script) =>
  `own-text?text=${encodeURIComponent(`scenario mine\ncluster brokers=101,205,1001 generation=kip320\ntopic t rf=3\n${script}`)}`;
const picture = (page) => page.getByTestId("diagram").getAttribute("aria-label");

/** Looks at accessible names and closed panels, too. */
async function assertNoPositions(page) {
  const html = await page.locator("main").innerHTML();
  assert.match(html, /broker 205/i);
  assert.equal(html.match(/.{0,60}(\b(broker|leader|follower)s? |\{)\d\b.{0,20}/i)?.[0], undefined);
}

test("menus, answers, sliders and shared links use the configured ids", async (t) => {
  const { page } = await open(t, { hash: link("produce m\nuntil acked m") });
  await reader.toEnd(page);
  await page.getByRole("button", { name: /broker 101/i }).and(page.locator("[aria-haspopup]")).click();
  await assertNoPositions(page);
  await page.getByRole("menu", { name: "Broker 101" }).getByTestId("broker-crash").click();
  await reader.toEnd(page);
  await page.getByTestId("hw-205-0").click();
  await reader.answered(page, /205/);
  await assertNoPositions(page);
  await page.getByTestId("rf").fill("4");
  assert.match(await picture(page), /Broker 1002/);
  // Two runs of four brokers are too small for power buttons.
  await page.getByTestId("stage").getByRole("button", { name: /broker 1001/i }).last().click();
  await page.getByRole("menu", { name: "Broker 1001" }).getByTestId("broker-crash").click();
  await reader.toEnd(page);
  await assertNoPositions(page);
  await page.getByTestId("share").click();
  const other = await open(t, { hash: new URL(await copy(page, "Link")).hash });
  assert.equal(await picture(other.page), await picture(page));
});

test("the explorer's finding is played with the configured ids", async (t) => {
  const { page } = await open(t, { hash: link("") });
  await page.getByTestId("find-worst").click();
  await page.getByTestId("search-play").waitFor({ timeout: 60_000 });
  await reader.toEnd(page);
  assert.equal(await page.getByTestId("score-lost").innerText(), "1");
  await assertNoPositions(page);
});

test("a consumer is paused and resumed", async (t) => {
  const { page } = await open(t, { hash: link("group consumers=1\nwait 5s") });
  await reader.toEnd(page);
  await page.getByTestId("show-more").selectOption("breaking");
  await page.getByRole("button", { name: "Pause consumer 1" }).click();
  assert.match(await picture(page), /paused/i);
  await page.getByRole("button", { name: "Resume consumer 1" }).click();
  assert.doesNotMatch(await picture(page), /paused/i);
});

test("a producer with an open transaction has a power button", async (t) => {
  const { page } = await open(t, { hash: link("produce a tx=t1\nuntil acked a") });
  await reader.stepUntil(page, () => page.getByTestId("power-producer").isVisible(), "the button");
  await page.getByTestId("power-producer").click();
  assert.match(await picture(page), /Producer · down/i);
});

test("a broker's menu stays on a phone's screen", async (t) => {
  const { page } = await open(t, { width: 390, height: 700 });
  await page.getByTestId("menu-0").click();
  const { y, height } = await page.getByTestId("menu").boundingBox();
  assert.ok(y >= 0 && y + height <= 700, `${y} + ${height}`);
});
