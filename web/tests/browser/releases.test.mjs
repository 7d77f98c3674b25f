// Choosing a release of Kafka, its metadata mode and a client library.

import assert from "node:assert/strict";
import { test } from "node:test";

import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en", width: 1366, height: 768 } });

/** Waits, since an action may have to download its scenario first. */
async function assertVersion(page, expected) {
  const version = () => page.getByTestId("generation").inputValue();
  await reader.comes(page, async () => (await version()) === expected);
  assert.equal(await version(), expected);
}
const hasHash = async (page, pattern) => assert.ok(await reader.comes(page, () => pattern.test(page.url())), page.url());
const lostAtEnd = async (page) => {
  await reader.toEnd(page);
  return Number(await page.getByTestId("score-lost").innerText());
};

test("the front page runs the newest release, and its failures keep the chosen one", async (t) => {
  const { page } = await open(t);
  await assertVersion(page, "4.4");
  assert.ok((await page.getByTestId("generation").locator("option").count()) <= 7);
  await reader.under(page, "3.6-zookeeper");
  await reader.fail(page, "disk-dies");
  await hasHash(page, /disk-dies\?kafka=3\.6&metadata=zookeeper/);
  await assertVersion(page, "3.6-zookeeper");
});

test("every other release is one press further", async (t) => {
  const { page } = await open(t);
  await reader.under(page, "");
  assert.ok(await reader.comes(page, async () => (await reader.focused(page)) === "release"));
  await page.getByTestId("release").selectOption("3.4");
  await page.getByTestId("metadata-zookeeper").click();
  await assertVersion(page, "3.4-zookeeper");
  await page.getByTestId("release").selectOption("4.0");
  await page.getByTestId("elr").click();
  await assertVersion(page, "4.0-elr");
  assert.equal(await page.getByTestId("metadata-zookeeper").count(), 0);
});

test("a client library brings its acks", async (t) => {
  const { page } = await open(t, { hash: "crash-before-copy?kafka=4.4" });
  assert.equal(await lostAtEnd(page), 0);
  await reader.show(page, "settings");
  await page.getByTestId("client").selectOption("sarama");
  await page.locator("[data-testid=acks-1][aria-pressed=true]").waitFor();
  assert.equal(await lostAtEnd(page), 1);
});

test("a client library replaces the acks that a failure carried over from another", async (t) => {
  const { page } = await open(t, { hash: "playground?kafka=3.6&metadata=zookeeper&client=java" });
  await reader.fail(page, "crash-before-copy");
  await reader.show(page, "settings");
  await page.getByTestId("client").selectOption("sarama");
  assert.equal(await lostAtEnd(page), 1);
  await page.getByText("sarama gives up after 3 retries").waitFor();
});

test("the search uses the client's acks, and the next failure has the user's release again", async (t) => {
  const { page } = await open(t, { hash: "crash-before-copy?kafka=3.6&metadata=zookeeper&client=sarama" });
  await page.getByTestId("find-worst").click();
  await page.getByText("One fault is enough").waitFor();
  assert.match(await page.getByTestId("search-differences").innerText(), /2\.1 – 3\.6.*3\.6 ZooKeeper/);
  await reader.fail(page, "disk-dies");
  await hasHash(page, /disk-dies\?kafka=3\.6&metadata=zookeeper&client=sarama/);
});

test("Compare plays the failures under two releases, and names the rules that matter", async (t) => {
  const { page } = await open(t, { hash: "playground?kafka=3.6&metadata=zookeeper" });
  await reader.show(page, "comparing");
  await page.getByRole("button", { name: "3.6 ZooKeeper → 4.4 KRaft" }).click();
  const answer = await reader.answered(page, "From Kafka 3.6 ZooKeeper to 4.4 KRaft");
  assert.match(await answer.innerText(), /KRaft replaces ZooKeeper/);
});

test("a link with a mode that its release lacks says so", async (t) => {
  const { page } = await open(t, { hash: "playground?kafka=4.0&metadata=zookeeper" });
  assert.match(await page.getByTestId("notice").innerText(), /metadata=zookeeper → ignored \(Kafka 4\.0.*ZooKeeper/);
});
