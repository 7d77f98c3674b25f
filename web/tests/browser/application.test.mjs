// From the front page to the answer for an application, and from there to its runs.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser({ defaults: { lang: "en" } });

const EXAMPLE = readFileSync(new URL("../../../crates/application/src/example.yml", import.meta.url), "utf8");
const headline = (page, hasText) => page.locator("#answer[aria-busy=false] .application .headline", { hasText }).waitFor();
const row = (page, name) => page.locator(`[data-question=${name}]`);

test("on a phone, the front page leads to the answer, and the file's password is kept nowhere", async (t) => {
  const { page } = await open(t, { path: "", width: 390, height: 664, touch: true });
  await page.getByTestId("my-application").tap();
  await page.locator("form#question h1", { hasText: "my application" }).waitFor();
  await page.locator("#description").fill(`${EXAMPLE}    ssl.key-password: SECRET\n`);
  await headline(page, "can lose a record after Kafka has acknowledged it");
  assert.match(await row(page, "lost").innerText(), /Yes, if the leader crashes.*acks=1 \(line 5\)/s);
  assert.match(await page.locator(".application .commands pre").innerText(), /-\s+acks: 1\n\+\s+acks: all/);
  const kept = await page.evaluate(() => JSON.stringify([history.state, localStorage, sessionStorage, location.href, document.querySelector("#result").innerHTML]));
  assert.doesNotMatch(kept, /SECRET/);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await assertAccessible(page, "the answer");
});

test("a question, a slider and a switch change the answer", async (t) => {
  const { page } = await open(t, { path: "before.html" });
  await page.locator("#description").fill(EXAMPLE.replace("acks: 1", "acks: ${ACKS}"));
  await headline(page, "can skip a record");
  assert.match(await row(page, "lost").innerText(), /Not known/);
  await page.getByLabel("What is the value of ACKS").selectOption("all");
  await page.getByLabel("A record that keeps failing").selectOption("dead-letter");
  await headline(page, "loses no acknowledged record, but it can repeat one");
  await page.locator("#app-rf").fill("1");
  await headline(page, "can lose a record");
  assert.equal(await page.locator("#app-min-isr").inputValue(), "1");
});

test("a row and the change open in the playground", async (t) => {
  const { page } = await open(t, { path: "before.html", hash: "application" });
  await page.locator("#example").click();
  await headline(page, "can lose a record");
  const links = [row(page, "neverProcessed").getByRole("link"), page.getByRole("link", { name: "Compare with this change" })];
  const [skipped, comparison] = await Promise.all(links.map((link) => link.evaluate(({ href }) => href)));
  for (const [href, result] of [[skipped, /never processed/], [comparison, /no record is lost \(before: 1 lost\)/]]) {
    await page.goto("about:blank");
    await page.goto(href);
    await reader.toResult(page);
    assert.match(await page.getByTestId("result").innerText(), result);
  }
});

const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
const TOPICS = readFileSync(new URL("../../../crates/cluster-check/tests/cases/with-offsets.txt", import.meta.url), "utf8");

test("an application's file leaves the cluster's answer first, and a mistake leaves the form", async (t) => {
  const { page } = await open(t, { path: "before.html", hash: "restart" });
  await page.locator("#description").fill(TOPICS);
  await page.locator("#brokers").fill("2");
  await page.getByLabel("Open files").setInputFiles([file("application.yml", "spring.kafka.producer.acks: all"), file("notes.md", "# Notes")]);
  await headline(page, "loses no acknowledged record");
  assert.match(await page.locator(".headline").first().innerText(), /^Do not restart broker 2/);
  assert.match(await page.locator(".ranking").innerText(), /Do not restart broker 2.*loses no acknowledged record/s);
  assert.match(await page.getByTestId("files").innerText(), /application\.yml: used.*notes\.md: has nothing about Kafka/s);
  await assertAccessible(page, "both parts");

  await page.locator("#brokers").fill("9");
  await page.locator("#brokers[aria-invalid]").waitFor();
  await headline(page, "This is for the topic parcels");
});

test("a mention is settled in the page, the choice stays visible, and the diff keeps its line endings", async (t) => {
  const { page } = await open(t, { path: "before.html", hash: "application" });
  const attach = (...files) => page.getByLabel("Open files").setInputFiles(files);
  await attach(file("application.yml", "spring.kafka.producer.acks: 1\r\n"), file("Config.kt", "config[ACKS_CONFIG] = level"));
  await headline(page, "Config.kt:1 mentions acks");
  await page.getByLabel("Which value does acks really have?").selectOption("all");
  await headline(page, "loses no acknowledged record");
  await page.locator("fieldset #app-acks").selectOption("not specified");
  await headline(page, "It is not known");
  await page.getByRole("button", { name: "Remove Config.kt" }).click();
  await headline(page, "can lose a record after Kafka");
  assert.match(await page.locator(".application .commands pre").textContent(), /acks: 1\r\n.*acks: all\r\n/);
  assert.match(await page.locator(".markdown pre").textContent(), /\[Watch it\]\(<http/);
});

test("choices stay when a file is added, unless that file is about them", async (t) => {
  const { page } = await open(t, { path: "before.html", hash: "application" });
  const attach = async (name, text) => {
    await page.getByLabel("Open files").setInputFiles([file(name, text)]);
    await page.getByTestId("files").filter({ hasText: name }).waitFor({ state: "attached" });
  };
  await attach("application.yml", "spring.kafka.producer.client-id: shop");
  await page.getByLabel("Version of the Java client").selectOption("2.8");
  await attach("Config.kt", "config[ACKS_CONFIG] = level");
  assert.equal(await page.locator("#app-client-version").inputValue(), "2.8");
  await page.getByLabel("Which value does acks really have?").selectOption("1");
  await page.locator("fieldset #app-acks").selectOption("all");
  await attach("shopping.txt", "buy milk");
  await headline(page, "loses no acknowledged record");
  await attach("application.properties", "spring.kafka.producer.acks=1");
  await headline(page, "It is not known");
});

test("a producer that would not start leaves the choice of the client", async (t) => {
  const { page } = await open(t, { path: "before.html", hash: "application" });
  await page.locator("#description").fill("max.in.flight.requests.per.connection=10");
  await page.getByRole("alert").filter({ hasText: "would not start" }).waitFor();
  await page.getByLabel("Version of the Java client").selectOption("3.9");
  await headline(page, "but it can repeat one");
});
