// Figures under other settings than their own, and scripts that don't play as written.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { copy, publish } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { drag } from "./mouse.mjs";

const { open } = useBrowser();
const HEADER = "scenario mine\ncluster brokers=3 generation=elr\ntopic orders rf=3 min.insync.replicas=2\n";

async function openFigure(t, attributes, size = { width: 768, height: 430 }) {
  const hash = new URLSearchParams({ lang: "en", ...attributes }).toString();
  const { page } = await open(t, { path: "figure.html", hash, started: false, ...size });
  await page.locator(".go, .mistakes").waitFor();
  return page;
}

/** The state in each scene. It leaves the figure at its last one. */
const scenes = (page) => page.locator("highwater-figure").evaluate((figure) =>
  Array.from({ length: figure.state.scenes }, (_, index) => {
    figure.go(index + 1);
    return figure.state;
  }));
const choice = (page, setting, name) => page.getByRole("group", { name: setting, exact: true }).getByRole("button", { name, exact: true });
const losesRecord = async (page) => (await scenes(page)).some(({ lost }) => lost);

test("a stuck script is reported with its line in the first scene", async (t) => {
  const page = await openFigure(t, { text: `${HEADER}produce m\nuntil lost m\n` });
  assert.match(await page.locator(".notice.warning").innerText(), /5.*lost m/);
});

test("a failed expectation is reported with what was found", async (t) => {
  const page = await openFigure(t, { text: `${HEADER}produce m\nuntil acked m\nexpect leader = 2\n` });
  assert.match(await page.locator(".notice.warning").innerText(), /6.*leader = 2.*leader = 0/);
});

test("a text without captions ends with its result and its cause, and `scene` keeps the scenes of its events", async (t) => {
  const text = `${HEADER}traffic 1/s\nwait 3s\nstop 2 crash\nwait 15s\nstop 1 crash\nwait 1min\n`;
  const page = await openFigure(t, { text, moment: "99" }, { width: 390, height: 560 });
  assert.match(await page.locator(".say").innerText(), /Writes stop until/);
  await page.getByRole("button", { name: "Why?", exact: true }).click();
  assert.match(await page.locator(".cause p").innerText(), /ISR had only 1/);
  assert.match(await page.locator(".cause svg").textContent(), /rejected/);

  const released = await scenes(await openFigure(t, { text, scene: "2" }));
  assert.equal(released[1].text, "Broker 2 crashed.");
  assert.ok(released.every((scene) => !scene.text.startsWith("Records:")));
});

test("a library figure plays to its end with another minimum", async (t) => {
  const page = await openFigure(t, { scenario: "wait-or-lose", settings: "min=2", side: "2" });
  const all = await scenes(page);
  assert.ok(all.length > 4);
  assert.match(all.at(-1).text, /with min.insync.replicas=2. Gain: .* Cost: writes stop until broker 0 returns.*1 write fails/);
  assert.equal(await page.locator(".notice").innerText(), "");
});

test("a value on neither side of the switch replaces the switch", async (t) => {
  const page = await openFigure(t, { scenario: "acks-min-isr", settings: "min=3" });
  assert.equal(await page.locator(".sides button").count(), 0);
  assert.match((await scenes(page)).at(-1).text, /min.insync.replicas=3.*2 writes fail \(before: 1 write\)/);
});

test("the sliders cause a loss and prevent it, and a copied link keeps them", async (t) => {
  const page = await openFigure(t, { scenario: "wait-or-lose", controls: "rf,min,unclean" });
  assert.equal(await losesRecord(page), false);
  await choice(page, "unclean election", "on").click();
  assert.match(await page.locator(".say").innerText(), /Cost: .* lost/);
  assert.equal(await losesRecord(page), true);
  await drag(page.getByRole("slider", { name: "replication.factor" }), 5);
  assert.equal(await losesRecord(page), true);
  await page.getByRole("slider", { name: "min.insync.replicas" }).press("ArrowRight");
  assert.equal(await losesRecord(page), false);
  await assertAccessible(page, "with sliders");

  await page.locator(".more").click();
  await page.getByRole("button", { name: "Share" }).click();
  await page.goto(await copy(page, "Link"));
  await page.locator(".go").waitFor();
  assert.deepEqual(await page.locator(".controls b").allTextContents(), ["5", "2"]);
  assert.equal(await choice(page, "unclean election", "on").getAttribute("aria-pressed"), "true");
});

test("a line in the text shows sliders, which fit a narrow phone", async (t) => {
  const page = await openFigure(t, { text: `${HEADER}controls rf,min,unclean\nproduce m\nuntil answered m\n` }, { width: 320, height: 600 });
  const labels = await page.locator(".controls > *").all();
  assert.equal(labels.length, 3);
  for (const label of labels) {
    const { x, width } = await label.boundingBox();
    assert.ok(x >= 0 && x + width <= 320);
  }
});

test("an unknown control is named", async (t) => {
  const page = await openFigure(t, { controls: "rf,lag" });
  assert.match(await page.locator(".mistakes").innerText(), /lag.*rf, min, unclean/);
});

test("a page has the sliders that matter, which show two runs, and the playground gets both", async (t) => {
  const { page } = await open(t, { path: "en/acks-and-a-crash.html", started: false, width: 390, height: 664 });
  await choice(page, "acks", "1").press("Enter");
  assert.equal(await page.getByRole("group", { name: "unclean election" }).count(), 0, "no replica is stale");
  assert.match(await page.locator("[data-run=before]").textContent(), /acks=all.*m2 kept/);
  assert.match(await page.locator("[data-run=now]").textContent(), /acks=1.*m2 lost/);
  const lines = await page.locator(".result").allInnerTexts();
  assert.match(lines[1], /Cost: 1 acknowledged record is lost/);
  await assertAccessible(page, "two runs");
  await page.getByRole("button", { name: "Why?", exact: true }).click();
  assert.match(await page.locator(".cause p").innerText(), /sent m2 again; with acks=1, the leader acknowledged m2 before any follower/);
  assert.deepEqual(await page.locator(".cause h4").allInnerTexts(), ["acks=all", "acks=1"]);
  assert.match(await page.locator(".cause svg").last().textContent(), /m2 is lost/);
  await assertAccessible(page, "the cause");
  await page.getByRole("button", { name: "Back to the picture" }).click();

  const playground = await page.locator(".highwater-try-it").getAttribute("href");
  await page.getByRole("button", { name: "Close" }).press("Enter");
  assert.equal(await page.locator("[data-run]").count(), 0);
  assert.equal(await losesRecord(page), true);
  await page.goto(playground);
  await page.getByTestId("before-heading").getByText("acks=all").waitFor();
  for (const line of lines) await page.locator(".result", { hasText: line.replace("Why?", "").trim() }).waitFor();
});

test("in a frame, the same page keeps its switch and its height", async (t) => {
  const { page } = await open(t, { path: "en/choosing-acks.html", started: false });
  const frame = (await publish(t, page, `<iframe width="768" height="600" src="${page.url()}"></iframe>`)).frameLocator("iframe");
  await frame.getByRole("button", { name: "acks=1" }).waitFor();
  assert.equal(await frame.getByRole("slider").count(), 0);
  assert.equal((await frame.locator("highwater-figure").boundingBox()).height, 430);
});

test("on its own page, a narrow figure grows instead of cutting its second run", async (t) => {
  const { page } = await open(t, { path: "en/follower-fetch.html", started: false, width: 390, height: 664 });
  await page.getByRole("slider", { name: "min.insync.replicas" }).press("End");
  await page.locator("[data-run=now]").waitFor();
  assert.ok(await page.locator(".picture").evaluate((picture) => picture.scrollHeight <= picture.clientHeight));
  await page.getByRole("button", { name: "Close" }).press("Enter");
  assert.equal((await page.locator("highwater-figure").boundingBox()).height, 560);
});

test("a control shows every value that the script uses, and plays the one that is chosen", async (t) => {
  const text = readFileSync("../../../crates/figure/tests/warnings/slider-says-all.hw", "utf8");
  const page = await openFigure(t, { text });
  assert.deepEqual(await page.locator(".segments [aria-pressed=mixed]").allInnerTexts(), ["1", "all"]);
  await choice(page, "acks", "all").click();
  assert.equal(await choice(page, "acks", "all").getAttribute("aria-pressed"), "true");
  assert.equal(await losesRecord(page), false);
});

test("a block names a library figure, and the editor opens it with its controls and both runs", async (t) => {
  const page = await openFigure(t, { text: "scenario leader-down\ncontrols rf, min" });
  await page.getByRole("slider", { name: "replication.factor" }).fill("1");
  await page.locator(".more").click();
  await page.goto(await page.getByRole("link", { name: "Open in the editor" }).getAttribute("href"));
  assert.match(await page.locator(".cm-content").innerText(), /contrast rf=3,1[^]*controls rf,min/);
});

for (const hasApi of [true, false]) {
  test(`a figure fills the screen ${hasApi ? "with" : "without"} the Fullscreen API, and returns`, async (t) => {
    const size = hasApi ? { width: 1366, height: 768 } : { width: 390, height: 740 };
    const page = await openFigure(t, { scenario: "two-crashes", scene: "3" }, size);
    const [frame, picture] = [page.locator("figure"), page.locator(".picture > svg")];
    if (!hasApi) await frame.evaluate((element) => (element.requestFullscreen = undefined));
    const before = [await frame.boundingBox(), await picture.boundingBox()];
    await page.locator(".more").click();
    await page.getByRole("button", { name: "Full screen" }).click();
    await page.locator("figure.full").waitFor();
    assert.deepEqual(await frame.boundingBox(), { x: 0, y: 0, ...size });
    const { width, height } = await picture.boundingBox();
    assert.ok(Math.abs(width - size.width) < 3 && height > 1.5 * before[1].height, `${width} × ${height}`);
    await page.getByRole("button", { name: "Exit full screen" }).click();
    await page.locator("figure:not(.full)").waitFor();
    assert.deepEqual([await frame.boundingBox(), await picture.boundingBox()], before);
  });
}

test("a caption shows inline code, and markup in it stays text", async (t) => {
  const page = await openFigure(t, { text: `${HEADER}say "Set \`<b>acks</b>\` first."` });
  assert.deepEqual(await page.locator(".say code").allTextContents(), ["<b>acks</b>"]);
});

test("in a phone's frame, two runs shrink until both are in view", async (t) => {
  const script = "consume from 0\ntraffic 1/s\nwait 3s\nstop 3 crash\nwait 20s\n";
  const page = await openFigure(t, { text: HEADER.replace("brokers=3", "brokers=4").replace("rf=3", "rf=4") + script, controls: "rf,min" }, { width: 390, height: 800 });
  const frame = (await publish(t, page, `<iframe width="390" height="560" src="${page.url()}"></iframe>`)).frameLocator("iframe");
  await frame.locator("[name=rf]").press("ArrowLeft");
  await frame.locator("[data-run=now]").waitFor();
  const overflows = await frame.locator("highwater-figure").evaluate((figure) => Array.from({ length: figure.state.scenes }, (_, index) => {
    figure.go(index + 1);
    const [picture, broker, button] = [".picture", "[data-run=now] .d-card", ".go"].map((selector) => [...figure.shadowRoot.querySelectorAll(selector)].at(-1).getBoundingClientRect());
    return Math.max(broker.bottom - picture.bottom, button.bottom - innerHeight);
  }));
  assert.ok(overflows.length > 2 && overflows.every((overflow) => overflow <= 1), JSON.stringify(overflows));
});

test("no button covers one of four controls, at any width", async (t) => {
  const page = await openFigure(t, { text: `${HEADER}produce m\nwait 1s\n`, controls: "rf,min,unclean,acks" });
  for (let width = 340; width <= 800; width += 10) {
    await page.setViewportSize({ width, height: 700 });
    const boxes = await page.locator(".with-controls > button, .controls > *").evaluateAll((parts) => parts.map((part) => part.getBoundingClientRect().toJSON()));
    assert.equal(boxes.length, 6);
    const overlap = (one, other) => one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
    assert.ok(boxes.every((box, index) => !boxes.slice(0, index).some((other) => overlap(box, other))), `${width} px`);
  }
});
