// Building a cluster from the menus, using its clients, and operating it.

import assert from "node:assert/strict";
import { test } from "node:test";

import { copy } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { drag } from "./mouse.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768, held: true } });
const { shape, toSecond } = reader;

const click = (page, id) => page.getByTestId(id).click();
const shows = (page, id, hasText) => page.getByTestId(id).filter({ hasText }).waitFor();
const script = (page) => page.getByTestId("script").textContent();
const look = async (page) => [await page.getByTestId("diagram").getAttribute("aria-label"), await page.locator(".score").allInnerTexts()];

/** Chooses an item of a node's menu, and leaves the menu. */
async function choose(page, node, item) {
  await click(page, `menu-${node}`);
  await click(page, item);
  if (await page.getByTestId("menu").isVisible()) await page.keyboard.press("Escape");
}

const WAYS = {
  mouse: { press: click, raise: (page, id, to) => drag(page.getByTestId(id), to) },
  keyboard: {
    async press(page, id) {
      await reader.tabTo(page, id);
      await page.keyboard.press("Enter");
    },
    async raise(page, id, to) {
      await reader.tabTo(page, id);
      for (let value = 1; value < to; value += 1) await page.keyboard.press("ArrowRight");
    },
  },
};

for (const [way, { press, raise }] of Object.entries(WAYS)) {
  test(`by ${way}: three combined nodes with three partitions rebalance, lose their quorum and are shared`, async (t) => {
    const { page } = await open(t);
    await press(page, "cluster");
    await raise(page, "partitions", 3);
    await press(page, "controllers-combined");
    await press(page, "menu-close");
    assert.match(await script(page), /brokers=3 .*process\.roles=broker,controller[^]*partitions=3 rf=3/);

    for (const second of [10, 20]) {
      await toSecond(page, second);
      await press(page, "menu-g1");
      await press(page, "consumer-add");
      await toSecond(page, second + 0.25);
      await shows(page, "diagram", /has not rejoined.*(waits for consumer|rebalancing)/);
    }
    await toSecond(page, 30);
    for (const member of [1, 2, 3]) await shows(page, "diagram", new RegExp(`onsumer ${member}`));

    for (const id of ["power-0", "power-1"]) await press(page, id);
    await toSecond(page, 60);
    await shows(page, "now", /quorum/);
    await toSecond(page, 170);
    await shows(page, "now", /quorum.*TimeoutException/);

    await press(page, "share");
    const other = await open(t, { hash: new URL(await copy(page, "Link")).hash });
    assert.deepEqual(await look(other.page), await look(page));
    assert.equal(await script(other.page), await script(page));
  });
}

test("the failures and the stress test use the cluster", async (t) => {
  const { page } = await open(t, { held: false });
  await shape(page, { brokers: 2, partitions: 2 });
  await reader.fail(page, "disk-dies");
  assert.match(await script(page), /brokers=2[^]*partitions=2[^]*replace-disk/);
  await click(page, "show-stress");
  await shows(page, "stress", "too few brokers (2)");
});

test("the producer's menu sets the rate, the keys and the retries", async (t) => {
  const { page } = await open(t, { held: false });
  await shape(page, { partitions: 3 });
  await click(page, "menu-producer");
  for (const id of ["rate-5", "keys-1", "retries-0", "idempotence-off"]) await click(page, id);
  await assertAccessible(page, "the producer's menu");
  await shows(page, "key-partitions", /^key-1 → orders-\d$/);
  await page.keyboard.press("Escape");
  assert.equal(await reader.focused(page), "menu-producer");
  assert.match(await script(page), /idempotence off[^]*traffic 5\/s to orders keys=1 retries=0/);
  await toSecond(page, 20);
  assert.ok(Number(await page.getByTestId("score-acknowledged").innerText()) > 70);
});

test("idempotence with acks=1 is refused, and a crashed producer is explained", async (t) => {
  const { page } = await open(t);
  await choose(page, "producer", "idempotence-on");
  await click(page, "acks-1");
  await shows(page, "notice", "An idempotent producer needs acks=all");
  assert.equal(await page.getByTestId("acks-all").getAttribute("aria-pressed"), "true");
  await choose(page, "producer", "producer-power");
  await reader.toEnd(page);
  await shows(page, "now", /producer/);
});

test("a consumer that crashes or is slow is explained", async (t) => {
  const { page } = await open(t);
  await shape(page, { partitions: 2, consumers: 2 });
  await choose(page, "g2", "consumer-power");
  await toSecond(page, 20);
  await shows(page, "now", /Consumer 2 is down, and nobody reads orders-1/);
  await click(page, "undo");
  await choose(page, "g1", "consumer-slow");
  await toSecond(page, 28);
  await shows(page, "now", /Consumer 1 is slow, and its lag is [1-9]/);
});

test("an operation shows its command, and --describe shows its effect", async (t) => {
  const { page } = await open(t);
  await click(page, "partition-0");
  await shows(page, "describe", /Leader: 0\s+Replicas: 0,1,2/);
  await click(page, "replica-0");
  await shows(page, "operation-reassign", /"replicas":\[1,2\][^]*kafka-reassign-partitions\.sh --bootstrap-server/);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const operation = page.getByTestId("operation-reassign");
  await operation.getByRole("button", { name: "Copy" }).click();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await operation.locator("pre").textContent());
  await click(page, "operate-reassign");
  await click(page, "operate-set-min-isr");
  await toSecond(page, 15);
  await shows(page, "describe", /min\.insync\.replicas=1[^]*Leader: 1\s+Replicas: 1,2\s/);
  await shows(page, "min-isr-now", "now 1");
  await shows(page, "rf-now", "now 2");
  await reader.under(page, "2.8");
  await shows(page, "operations", "Commands for Kafka 2.8");
});

test("a delay between sites shows in the time to acknowledge", async (t) => {
  const { page } = await open(t);
  await shape(page, { brokers: 4, "sites-tie-breaker": true });
  const latency = async () => Number.parseInt(await page.getByTestId("score-latency").innerText());
  const near = await latency();
  await shape(page, { "rack-delay": 4 });
  assert.equal((await latency()) - near, 80);
  await choose(page, "0", "rack-link-b");
  assert.match(await script(page), /controller\.rack=a,b,c rack\.delay\.ms=40[^]*isolate rack:a from rack:b/);
});
