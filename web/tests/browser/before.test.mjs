// before.html: from a paste to the picture, and from a finding to the playground.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { describeCluster } from "./clusters.mjs";
import { toEnd } from "./reader.mjs";

/** The strictest policy that lets WebAssembly run. */
const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' data:";
const { open } = useBrowser({ prefix: "/notes/highwater/", headers: { "content-security-policy": POLICY } });

const fixture = (name) => fileURLToPath(new URL(`../../../crates/cluster-check/tests/${name}`, import.meta.url));
const read = (name) => readFileSync(fixture(`cases/${name}`), "utf8");
const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
const headline = (page, hasText) => page.locator("#answer[aria-busy=false] .headline", { hasText }).waitFor();
const status = (page, hasText) => page.getByRole("status").filter({ hasText }).waitFor();
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const unfold = (page) => page.locator("#findings > summary").click();
const marked = (page, mark) => page.locator(`.broker.${mark}`).evaluateAll((all) => all.map((one) => Number(one.dataset.broker)));

const hasAllTopics = (page) => page.getByLabel("The description has all topics").check();

async function before(t, { text, ...options } = {}) {
  const { page } = await open(t, { lang: "en", ...options, path: "before.html" });
  if (text) await page.locator("#description").fill(text);
  return page;
}

test("a paste becomes a picture, and a finding opens in the playground with the user's names", async (t) => {
  const requests = [];
  const prepare = (page) => page.context().on("request", (request) => requests.push(`${request.method()} ${request.url()}`));
  const page = await before(t, { prepare, text: describeCluster(3, 10).replaceAll("topic-0", "invoices") });
  await headline(page, "lacks __consumer_offsets");
  await hasAllTopics(page);
  await headline(page, "no single event");
  assert.deepEqual(await marked(page, "safe"), [1001, 1002, 1003]);

  const broker = page.locator("[data-broker='1002']");
  const { y } = await broker.boundingBox();
  await broker.click();
  await headline(page, "Restarting broker 1001 or 1003 stops writes to 10 partitions (invoices)");
  assert.deepEqual([await marked(page, "taken-down"), await marked(page, "stops-writes")], [[1002], [1001, 1003]]);
  assert.equal((await broker.boundingBox()).y, y);

  await unfold(page);
  const finding = page.locator("[data-question=Restart] li", { hasText: "stops writes" }).first();
  await finding.getByText("Affected partitions").click();
  assert.equal(await finding.locator("pre").textContent(), "invoices: 0–9\n");
  const [playground] = await Promise.all([page.context().waitForEvent("page"), finding.getByRole("link").click()]);
  await playground.getByTestId("diagram").waitFor();
  await toEnd(playground);
  const picture = await playground.getByTestId("diagram").textContent();
  for (const name of ["1001", "1002", "1003", "az-b"]) assert.ok(picture.includes(name), `${name} in ${picture}`);
  await playground.getByText("stops writes to 10 partitions (invoices)").first().waitFor();

  await broker.click();
  await headline(page, "no single event");
  assert.deepEqual(requests.filter((request) => !request.startsWith("GET ") || request.includes("invoices")), []);
  assert.equal(await page.evaluate(() => localStorage.length + sessionStorage.length), 0);
});

test("a rack can be shut down, and no command is offered for a simulated state", async (t) => {
  const page = await before(t, { width: 1366, height: 768 });
  assert.ok(await page.locator("#example").evaluate((button) => button.getBoundingClientRect().bottom < innerHeight));
  await page.locator("#example").click();
  await headline(page, "audit-0");
  assert.deepEqual(await marked(page, "loses-data"), [103]);
  await press(page, "If it is restarted now");
  assert.deepEqual(await marked(page, "stops-writes"), [102, 103, 104]);
  await page.locator("[data-rack=az-a]").click();
  await headline(page, "already rejected by orders-1");
  assert.deepEqual(await marked(page, "taken-down"), [101, 102]);
  assert.equal(await page.locator("[data-question=Advice] pre").count(), 0);
  await press(page, "Undo the shutdowns");
  await headline(page, "audit-0");
});

test("a recommended plan can be downloaded and checked, and faults can be excluded", async (t) => {
  const page = await before(t);
  await page.locator("#example").click();
  await headline(page, /^A disk loss/);
  await page.getByText("Defaults, controllers, time and faults").click();
  for (const kind of ["process crash", "power loss", "disk loss"]) await page.getByRole("checkbox", { name: kind }).uncheck();
  await headline(page, /^A power loss in zone/);
  await unfold(page);
  await page.getByText("Commands", { exact: true }).click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Download plan-1.json").click()]);
  const plan = readFileSync(await download.path(), "utf8");
  assert.equal(JSON.parse(plan).partitions[0].topic, "audit");
  await press(page, "Check this plan");
  await headline(page, "this change adds no risk");
  assert.equal(await page.locator("#plan").inputValue(), plan);
});

test("the controls settle what the paste doesn't say, and an example doesn't cost the user's input", async (t) => {
  const text = read("rf1-min2-36.txt");
  const page = await before(t, { text });
  await headline(page, "the Kafka version");
  await page.getByLabel("Kafka version").selectOption("3.6");
  await headline(page, "already rejected by orders-0.");
  await page.locator("#example").click();
  await headline(page, "audit-0");
  assert.equal(await page.locator("#kafka").inputValue(), "");
  await press(page, "Back to my input");
  await headline(page, "already rejected by orders-0.");
  assert.deepEqual([await page.locator("#description").inputValue(), await page.locator("#kafka").inputValue()], [text, "3.6"]);
});

test("a change that stops writes says so, and no broker of an incomplete paste looks safe", async (t) => {
  const page = await before(t, { text: read("raise-minimum.txt") });
  await page.getByLabel("Set min.insync.replicas").check();
  await page.locator("#minimum").fill("3");
  await headline(page, "This change by itself stops writes");
  await page.locator("#description").fill(read("cut-short.txt"));
  await headline(page, "11 of 12 partitions");
  assert.deepEqual([await marked(page, "safe"), await marked(page, "unknown")], [[], [1, 2, 3]]);
});

test("settings alone get an answer, and a line that was not read is named", async (t) => {
  const page = await before(t, { text: "All configs for topic orders are:\n  min.insync.replicas=1 sensitive=false synonyms={}\nand so on" });
  await unfold(page);
  await page.getByText("orders: set min.insync.replicas to 2").waitFor();
  assert.match(await page.getByTestId("read").innerText(), /Skipped: line 3\. Missing: the partitions of orders/);
});

test("the example of a plan names the event that loses everything, in both languages", async (t) => {
  const page = await before(t, { hash: "reassign" });
  await page.locator("#example").click();
  await headline(page, "During this change, restarting broker 0 loses every acknowledged record of orders-1.");
  await press(page, "한국어");
  await headline(page, "브로커 0을 재시작하면");
  assert.match(page.url(), /\?lang=ko#reassign$/);
});

test("an error names its field and line, and replaces the answer", async (t) => {
  const page = await before(t, { hash: "reassign" });
  await page.locator("#example").click();
  await headline(page, "During");
  for (const [id, value, message] of [
    ["racks", "0=a,1", 'found "1"'],
    ["plan", '{"partitions": [\n  {"topic": "orders" "partition": 1}\n]}', "In the plan, line 2, column 22: expected a comma or `}`"],
    ["description", "Error while executing topic command", "In the input, line 1 is in no format that Highwater reads"],
  ]) {
    await page.locator(`#${id}`).fill(value);
    await press(page, "Check");
    await status(page, message);
    assert.equal(await page.locator("[aria-invalid=true]:focus").inputValue(), value);
    assert.equal(await page.locator("#answer").count(), 0);
  }
  await assertAccessible(page, "an error");
});

test("files are decoded, named in errors, and refused past the limit", async (t) => {
  const page = await before(t);
  const input = page.getByLabel("Open files");
  await input.setInputFiles(fixture("cases/utf16.txt"));
  await headline(page, "Restarting broker 2 or 3 stops writes to parcels-1.");
  await input.setInputFiles(file("more.txt", "\nTopic: b Partition: 0 Leader: x Replicas: 1 Isr: 1"));
  await status(page, "more.txt: line 2: expected a broker id");
  await press(page, "Remove more.txt");
  await headline(page, "parcels-1");

  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const large = join(folder, "large.txt");
  writeFileSync(large, "");
  truncateSync(large, 2 ** 27 + 1);
  await input.setInputFiles(large);
  await status(page, "large.txt: the input would exceed 128 MiB");
});

test("names stay text", async (t) => {
  const page = await before(t, { text: "Topic: <i>t</i> Partition: 0 Leader: 1 Replicas: 1 Isr: 1" });
  await page.locator("#racks").fill("1=<i>r</i>");
  await page.getByText("Zone <i>r</i>", { exact: true }).waitFor();
  await headline(page, "<i>t</i>-0");
  assert.equal(await page.locator("main i").count(), 0);
});

test("a large paste shows its progress, can be cancelled, and draws 100 brokers", async (t) => {
  // The first worker's answer is held back, as if the check were slow.
  const prepare = (page) => page.addInitScript(() => {
    let isFirstWorker = true;
    window.Worker = class extends Worker {
      constructor(...args) {
        super(...args);
        if (isFirstWorker) this.addEventListener("message", (event) => event.data.Ok.Checked && event.stopImmediatePropagation());
        isFirstWorker = false;
      }
    };
  });
  const page = await before(t, { prepare, text: " " });
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), describeCluster(100, 5000));
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.press("ControlOrMeta+V");
  await page.locator("progress[value]").waitFor();
  assert.equal(await page.locator("#description").inputValue(), "");
  await Promise.all([new Promise((closed) => page.workers()[0].on("close", closed)), press(page, "Cancel")]);
  await status(page, "cancelled");
  await press(page, "Check");
  await page.getByTestId("read").getByText("partitions 5,000, brokers 100").waitFor();
  assert.deepEqual([await page.locator(".broker").count(), await marked(page, "down")], [100, [1002]]);
  await unfold(page);
  await page.locator("[data-question=Restart]").getByText(/Show \d+ more/).click();
  await page.locator("[data-question=Restart] li").nth(3).getByRole("link").waitFor();
  await assertAccessible(page, "100 brokers");
});

test("the input survives a worker that can't load", async (t) => {
  const prepare = (page) => page.context().route(/(worker|services)\.js/, (route) => route.abort());
  const page = await before(t, { prepare, text: describeCluster(3, 10), expectProblems: true });
  await status(page, "The check could not run");
  await page.context().unrouteAll();
  await press(page, "Check");
  await headline(page, "lacks __consumer_offsets");
});

for (const [lang, theme] of [["ko", "light"], ["en", "dark"]]) {
  test(`an answer fits on 320 px, and axe finds nothing (${lang}, ${theme})`, async (t) => {
    const page = await before(t, { lang, theme, width: 320 });
    const { width, height } = await page.getByRole("link", { name: "Highwater" }).boundingBox();
    assert.ok(width > 50 && height > 20, `${width} × ${height}`);
    await page.locator("#example").click();
    await page.locator("[data-broker='106']").click();
    await headline(page, "audit-0");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 320);
    await assertAccessible(page, "an answer");
  });
}

test("a snapshot opens, and its topic gets the table of failures with the cluster's ids and settings", async (t) => {
  const page = await before(t);
  await page.locator("input[type=file]").setInputFiles(fixture("cases/snapshot-v1.json"));
  await page.getByTestId("read").filter({ hasText: "partitions 16, brokers 4 (highwater snapshot)" }).waitFor();
  await unfold(page);
  const section = page.locator("[data-question=Playground]");
  assert.match(await section.textContent(), /The playground runs Kafka 4\.4/);
  const [playground] = await Promise.all([page.context().waitForEvent("page"), section.getByRole("link", { name: "pair" }).click()]);
  await playground.getByTestId("diagram").filter({ hasText: "pair" }).waitFor();
  await playground.getByTestId("summary").click();
  await playground.getByTestId("tradeoff").waitFor();
  assert.deepEqual([await playground.getByTestId("rf").inputValue(), await playground.getByTestId("min-isr").inputValue()], ["2", "2"]);
  assert.equal(await playground.locator("[data-broker='4']").count(), 1);
});

test("a log gets a timeline, and leads to the scenario that plays it", async (t) => {
  const page = await before(t);
  await press(page, "Broker log");
  const explanation = page.getByTestId("explanation");
  await explanation.getByText("The leader shrinks the ISR from 2,1 to 2.").waitFor();
  assert.match(await explanation.getByRole("link").first().getAttribute("href"), /#minimum-in-sync$/);
  await assertAccessible(page, "a log");
});

test("two snapshots say how long a replaced broker takes, and that a low throttle never finishes", async (t) => {
  const page = await before(t);
  await page.locator("input[type=file]").setInputFiles(["earlier", "later"].map((name) => fixture(`under-load/${name}.json`)));
  await page.getByLabel("Replace a broker").check();
  await page.locator("#brokers").fill("3");
  await page.locator("[data-check=CopyTime]", { hasText: "These partitions receive" }).waitFor();
  await page.locator("#throttle").fill("100");
  await page.locator("#throttle[aria-invalid]").waitFor();
  await page.locator("#throttle").fill("100kB/s");
  await headline(page, "the copy never finishes");
});

const transcript = (name) => readFileSync(fixture(`transcripts/${name}/in0.json`), "utf8");

test("the page answers whether a broker can be restarted, and nothing that is out of sync is green", async (t) => {
  const page = await before(t, { text: describeCluster(3, 10) });
  await hasAllTopics(page);
  await page.getByLabel("Restart a").check();
  await page.locator("#brokers").fill("1001");
  await headline(page, "Broker 1001 can be restarted now");
  assert.equal(await page.locator(".headline.safe").count(), 1);

  await page.locator("#description").fill(transcript("out-of-sync"));
  await page.locator("#brokers").fill("1");
  await headline(page, "Do not restart broker 1 now");
  await page.locator(".next", { hasText: "node 3" }).waitFor();
  await page.getByLabel("None", { exact: true }).check();
  await headline(page, /^(?!Do not restart broker 1 now)/);
  assert.ok(!(await marked(page, "safe")).includes(3));
  assert.equal(await page.locator(".headline.safe, [data-check=Replicas].safe").count(), 0);
});

test("a snapshot is compared with the clock, or with the time in the form", async (t) => {
  const page = await before(t, { text: transcript("out-of-sync"), hash: "restart" });
  await page.locator("#brokers").fill("3");
  await headline(page, "The snapshot");
  assert.equal(await page.locator(".headline.unknown").count(), 1);
  await page.getByText("Defaults, controllers, time and faults").click();
  await page.locator("#now").fill(JSON.parse(transcript("out-of-sync")).takenAt);
  await headline(page, "Broker 3 can be restarted now");
});

test("the answer can be copied and saved as Markdown, links to its run, and leaves nothing in the history", async (t) => {
  const page = await before(t, { hash: "restart" });
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.locator("#example").click();
  await headline(page, "Broker 101 can be restarted now");
  assert.equal(await page.locator("#throttle").count(), 0);
  await page.locator("#brokers").fill("");
  await status(page, "Enter the id of the node");
  await page.locator("#brokers").fill("103");
  await headline(page, "Do not restart broker 103");
  assert.match(await page.getByRole("link", { name: "Watch this happen" }).getAttribute("href"), /text=.*audit/);
  await press(page, "Copy as Markdown");
  await page.getByText("Copied").waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  assert.match(copied, /^\*\*Do not restart broker 103 now\.\*\*/);
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Download answer.md")]);
  const saved = readFileSync(await download.path(), "utf8");
  assert.ok(saved.startsWith(copied));
  assert.equal(await page.evaluate(() => history.state), null);
  await page.getByLabel("Open files").setInputFiles(file("answer.md", saved));
  await page.getByTestId("files").getByText("answer.md: not read, since it is an answer of Highwater").waitFor();
});

test("a file that is opened twice counts once, and pressing a rack stops its controllers too", async (t) => {
  const page = await before(t, { text: describeCluster(3, 10).replace("[1001,1002,1003]", "[1,2,3]") });
  await page.locator("#racks").fill("1,2=az-a 3=az-b");
  await headline(page, "A power loss in zone az-a leaves the controllers without a majority");
  await page.locator(".rack", { hasText: "Controllers: 1, 2" }).locator("[data-rack]").click();
  await page.locator("#answer[aria-busy=false] [data-broker='1001'].taken-down").waitFor();
  assert.match(await page.locator(".headline").textContent(), /^(?!With node|A power loss).*majority/);
  for (const name of ["routine", "routine", "rollback"]) {
    await page.getByLabel("Open files").setInputFiles(fixture(`logs/${name}.log`));
    await page.locator(".attachment", { hasText: name }).first().waitFor();
  }
  assert.equal(await page.locator(".attachment").count(), 2);
});

test("a paste on a phone brings the answer onto the screen", async (t) => {
  const page = await before(t, { width: 390, height: 664 });
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), transcript("out-of-sync"));
  await page.locator("#description").press("ControlOrMeta+v");
  await headline(page, "writes");
  await page.waitForFunction(() => {
    const { top, bottom } = document.querySelector(".headline").getBoundingClientRect();
    return top >= 0 && bottom <= innerHeight;
  });
});

for (const [lang, width, height] of [["en", 390, 664], ["ko", 390, 664], ["en", 1366, 768]]) {
  test(`the headline and the checks fit the first screen, and a pressed broker stays in place (${lang}, ${width} px)`, async (t) => {
    const page = await before(t, { lang, width, height });
    await page.locator("input[type=file]").setInputFiles(["full-earlier", "full"].map((name) => fixture(`checks/${name}.json`)));
    await headline(page, "133");
    const [top, checks] = [await page.locator(".headline").boundingBox(), await page.locator(".checks").boundingBox()];
    assert.ok(top.y >= 0 && checks.y + checks.height <= height, JSON.stringify([top, checks]));
    const now = page.locator("[data-question=Now]");
    assert.deepEqual([await now.count(), await now.isVisible()], [1, false]);
    assert.equal(await page.locator(".broker.disk-alert", { hasText: "99%" }).count(), 3);
    const broker = page.locator("[data-broker='1']");
    await broker.scrollIntoViewIfNeeded();
    const { y } = await broker.boundingBox();
    await broker.click();
    await headline(page, "orders-0");
    assert.ok(Math.abs((await broker.boundingBox()).y - y) < 2);
  });
}
