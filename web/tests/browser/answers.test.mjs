// Questions about a moment, as a reader asks them: by pressing what is to be explained, by buttons, by
// keys and by touch. What the answers say is tested where they are made.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { DETAILED, useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser(DETAILED);
const { answered, ask, place, position, stepUntil } = reader;

const LOSS = "kip101-loss?gen=hw";
const SAFE = "free-play?gen=strict&brokers=3&rf=3&min=2";

/** Steps until the page's news has this text. */
const toNews = (page, text) =>
  stepUntil(page, () => page.getByTestId("now").filter({ hasText: text }).isVisible(), `news of ${text}`);

/** Opens the run in which m2 is lost, at the moment at which only its leader is left to lose it. */
async function openInDanger(t, options = {}) {
  const { page } = await open(t, { lang: "en", hash: LOSS, ...options });
  await toNews(page, "truncated m2");
  return page;
}

/** The steps of a chain. */
const chain = (page) => page.getByTestId("answer").locator("ol.chain > li");

test("at every stop the Why button opens one to six timed sentences, with a rule unless the script did it", async (t) => {
  const { page } = await open(t, { lang: "en", hash: LOSS });
  const end = await reader.length(page);
  let [stops, ruled, named] = [0, 0, 0];
  while ((await position(page)) < end) {
    stops++;
    await page.getByTestId("step").click();
    const at = `at position ${await position(page)}`;
    const line = await page.getByTestId("now").locator(".what").innerText();
    await page.getByTestId("why").click();
    await chain(page).first().waitFor();
    const what = await chain(page).first().innerText();
    // Where the script speaks, its sentence stands for what happened.
    named += what.includes(line) ? 1 : 0;
    const count = await chain(page).count();
    assert.ok(count >= 1 && count <= 6, `${count} sentences ${at}`);
    assert.equal(await chain(page).locator(".what [data-seek]").count(), count, at);
    const rules = await chain(page).locator(".rule").allInnerTexts();
    const isCommand = count === 1 && /crashed|process started/.test(what);
    assert.ok(isCommand || rules.length > 0, `no rule ${at}: ${what}`);
    // Most rules have a release that brought them.
    ruled += rules.some((rule) => /KIP-\d|Kafka \d|ZooKeeper/.test(rule)) ? 1 : 0;
    await page.getByTestId("answer-close").click();
  }
  assert.ok(ruled * 2 > stops, `only ${ruled} of ${stops} chains have a rule`);
  assert.ok(named * 2 > stops, `only ${named} of ${stops} lines are what their chain begins with`);
});

for (const touch of [false, true]) {
  const way = touch ? "by touch at 360 px" : "by mouse";
  test(`${way} flags, records, roles and memberships in the picture ask about themselves`, async (t) => {
    const size = touch ? { width: 360, height: 740 } : {};
    const { page } = await open(t, { lang: "en", hash: `${LOSS}&at=2`, touch, ...size });
    const press = (target) => (touch ? target.tap() : target.click());
    for (const [mark, heading] of [
      ["hw-1-0", "Why broker 1's HW is 1"],
      ["rec-0-0-1", "History of m1"],
      ["epoch-1-0", "Why broker 1 leads in epoch 5"],
      ["leo-0-0", "broker 0's LEO is 1"],
      ["isr-0-0", /broker 0.*ISR/],
      ["rec-0-1-1", "History of m2"],
    ]) {
      await press(place(page, mark));
      await answered(page, heading);
      assert.equal(await page.getByTestId("menu").count(), 0, `${mark} opens no menu`);
      await press(page.getByTestId("answer-close"));
    }
  });
}

test("a time in a chain leads to that time", async (t) => {
  const page = await openInDanger(t);
  await page.getByTestId("why").click();
  const times = chain(page).locator("[data-seek]");
  const last = times.last();
  const [here, there] = [await position(page), Number(await last.getAttribute("data-seek"))];
  assert.ok(there < here, `${there} is before ${here}`);
  await last.click();
  assert.equal(await position(page), there);
});

test("an answer follows the film, forwards and backwards", async (t) => {
  const { page } = await open(t, { lang: "en", hash: `${LOSS}&at=2` });
  await place(page, "hw-1-0").click();
  await answered(page, "Why broker 1's HW is 1");
  await toNews(page, "HW advanced from 1 to 2");
  await answered(page, "Why broker 1's HW is 2");
  await reader.toStart(page);
  await answered(page, "Why broker 1's HW is 1");
});

test("an answer is closed by its button, by Escape, and by its own question", async (t) => {
  const { page } = await open(t, { lang: "en", hash: `${LOSS}&at=2` });
  const answer = page.getByTestId("answer");
  assert.equal(await answer.isVisible(), false);
  const ways = [
    () => page.getByTestId("answer-close").click(),
    () => page.keyboard.press("Escape"),
    () => reader.press(page, "ask-records"),
  ];
  for (const close of ways) {
    await ask(page, "ask-records", "History of all writes");
    assert.equal(await page.getByTestId("ask-records").getAttribute("aria-pressed"), "true");
    await close();
    await answer.waitFor({ state: "hidden" });
    assert.equal(await page.getByTestId("ask-records").getAttribute("aria-pressed"), "false");
  }
});

test("by keyboard an answer is found, read and left without losing the focus", async (t) => {
  const { page } = await open(t, { lang: "en", hash: `${LOSS}&at=2` });
  await reader.tabTo(page, "why");
  assert.ok(await reader.hasVisibleFocus(page));
  await page.keyboard.press("Enter");
  const answer = await answered(page, "Why it happened");
  assert.equal(await answer.evaluate((element) => element.tagName), "SECTION");
  assert.ok(await answer.getAttribute("aria-label"), "a region with a name");
  // From the question on, Tab leads into the answer.
  await reader.tabTo(page, "answer-close");
  await page.keyboard.press("Tab");
  assert.ok(await page.evaluate(() => document.activeElement.closest("[data-testid=answer] .answered")));
  assert.ok(await reader.hasVisibleFocus(page));
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await answer.waitFor({ state: "hidden" });
  assert.notEqual(await reader.focused(page), "BODY", "the focus after closing by the button");
  await reader.tabTo(page, "why");
  await page.keyboard.press("Enter");
  await answered(page, "Why it happened");
  await reader.tabTo(page, "answer-close");
  await page.keyboard.press("Escape");
  await answer.waitFor({ state: "hidden" });
  assert.notEqual(await reader.focused(page), "BODY", "the focus after closing by Escape");
});

test("a number and its place in the picture light each other up, by pointer and by focus", async (t) => {
  const { page } = await open(t, { lang: "en", hash: `${LOSS}&at=2` });
  await ask(page, "ask-inspect", "The whole cluster");
  const number = (mark) => page.getByTestId("answer").locator(`[data-mark="${mark}"]`).first();
  // The page may still scroll, and other things come to lie under the pointer that rests: what is asked is
  // what it comes to.
  const isLit = (target) =>
    reader.comes(page, () => target.evaluate((element) => element.classList.contains("lit")));
  const isDark = (target) =>
    reader.comes(page, () => target.evaluate((element) => !element.classList.contains("lit")));
  for (const mark of ["leo-1-0", "hw-0-0", "epoch-1-0", "isr-0-0", "broker-1"]) {
    const [inside, outside] = [place(page, mark), number(mark)];
    await outside.hover();
    assert.ok(await isLit(inside), `${mark} in the picture, when its number is pointed at`);
    await page.locator(".brand").hover();
    assert.ok(await isDark(inside), `${mark}, when the pointer has left`);
    await outside.focus();
    assert.ok(await isLit(inside), `${mark} in the picture, when its number has the focus`);
    await page.getByTestId("play").focus();
    assert.ok(await isDark(inside), `${mark}, when the focus has left`);
    const lights = await inside.evaluate((element, other) => {
      element.dispatchEvent(new PointerEvent("pointerover", { bubbles: true }));
      return other.classList.contains("lit");
    }, await outside.elementHandle());
    assert.ok(lights, `the number of ${mark}, when the picture is pointed at`);
  }
  await page.getByTestId("menu-0").focus();
  assert.ok(await isLit(number("broker-0")), "the number of a broker that has the focus");
});

test("from all records to one: who lost it and who held the last copy are told apart", async (t) => {
  const { page } = await open(t, { lang: "en", hash: LOSS });
  await reader.toEnd(page);
  const records = await ask(page, "ask-records", "History of all writes");
  assert.equal(await records.locator("tbody tr").count(), 2);
  await records.getByRole("button", { name: "m2", exact: true }).click();
  await answered(page, "History of m2");
  const rows = Object.fromEntries(
    await page.getByTestId("answer").locator(".fate-row").evaluateAll((rows) =>
      rows.map((row) => [row.querySelector("dt").textContent, row.querySelector("dd").textContent]),
    ),
  );
  assert.match(rows["Who lost it"] ?? "", /[Bb]roker 0/);
  assert.match(rows["Last copy"] ?? "", /[Bb]roker 1/, JSON.stringify(rows));
  assert.equal(await page.getByTestId("answer").locator("table tbody tr").count(), 2, "one row for each broker");
});

test("two to four columns stand side by side, each with its verdict, and follow the film", async (t) => {
  const { page } = await open(t, { lang: "en", hash: LOSS });
  await reader.toEnd(page);
  await page.getByTestId("show-more").selectOption("comparing");
  const answer = await answered(page, "Side by side");
  const columns = answer.locator("figure.column");
  const choose = async (question, count) => {
    await answer.locator(`[data-ask="${question}"]`).click();
    await columns.nth(count - 1).waitFor();
    await page.waitForFunction((count) => document.querySelectorAll("figure.column").length === count, count);
  };
  for (const [question, count] of [
    ["compare kip320,strict,elr", 3],
    ["compare hw,kip101,kip279,kip320", 4],
    ["compare hw,elr", 2],
  ]) {
    await choose(question, count);
    for (const column of await columns.all()) {
      assert.equal(await column.locator("svg").count(), 1);
      assert.match(await column.locator(".note").first().innerText(), /guarantees|lost/);
    }
  }
  assert.match(await columns.nth(0).locator(".note").nth(1).innerText(), /m2.*lost/);
  assert.match(await columns.nth(1).locator(".note").first().innerText(), /No record is lost/);
  assert.equal(await columns.nth(0).locator(".differs").count(), 0, "the first column is the measure");
  assert.ok((await columns.nth(1).locator(".differs").count()) > 0, "what differs is marked in the picture");
  assert.match(await answer.locator("table").innerText(), /≠/);
  const when = () => columns.first().locator("figcaption").innerText();
  const before = await when();
  await reader.toStart(page);
  await page.waitForFunction((before) => document.querySelector(".column figcaption").textContent !== before, before);
  assert.match(await when(), / 0 ms/);
  assert.equal(await answer.locator(".differs").count(), 0, "at the start nothing differs");
});

test("brokers that one fault would make lose a record are shaded, and only those, and only then", async (t) => {
  const page = await openInDanger(t);
  const shaded = page.locator("[data-testid=stage] .endangered[data-broker]");
  assert.equal(await shaded.count(), 0, "nothing is shaded before it is asked");
  const answer = await ask(page, "ask-danger", "What one fault would cost now");
  await shaded.first().waitFor();
  assert.deepEqual(await shaded.evaluateAll((brokers) => brokers.map((broker) => broker.dataset.broker)), ["1"]);
  assert.match(await answer.locator("tr.stands-out").first().innerText(), /broker 1[^]*m2/);
  await page.getByTestId("answer-close").click();
  assert.equal(await shaded.count(), 0, "nothing is shaded once the answer is closed");
  const safe = await open(t, { lang: "en", hash: SAFE });
  await reader.press(safe.page, "produce");
  await reader.toEnd(safe.page);
  const nothing = await ask(safe.page, "ask-danger", "What one fault would cost now");
  assert.match(await nothing.innerText(), /No single fault/);
  assert.equal(await safe.page.locator("[data-testid=stage] .endangered").count(), 0);
});

test("the stretches in which one fault is enough are shaded on the line", async (t) => {
  const page = await openInDanger(t);
  const risks = page.locator(".ticks .risk");
  const answer = await ask(page, "ask-danger", "What one fault would cost now");
  assert.equal(await risks.count(), 0);
  await answer.locator("[data-ask=windows]").click();
  await risks.first().waitFor();
  const line = await page.locator(".ticks").boundingBox();
  for (const risk of await risks.all()) {
    const box = await risk.boundingBox();
    assert.ok(box.width >= 3 && box.height >= 3, "it can be seen");
    assert.ok(box.x >= line.x - 1 && box.x + box.width <= line.x + line.width + 3, "it is on the line");
  }
  await page.getByTestId("answer-close").click();
  assert.equal(await risks.count(), 0);
});

test("what was answered about another run than the one that is shown is shaded no more", async (t) => {
  // Answers that say something about the first run, and nothing about the next.
  const body = `
    let runs = 0;
    onmessage = ({ data }) => {
      if (data.Run) runs += 1;
      if (data.Run) postMessage({ Ok: "Ready" });
      else if (runs === 1) postMessage({ Ok: { Answered: { endangered: [0], windows: [], html: "<h2>One fault is enough</h2>" } } });
    };`;
  const answer = { body, contentType: "text/javascript" };
  const prepare = (page) => page.route("**/worker.js?answers", (route) => route.fulfill(answer));
  const { page } = await open(t, { lang: "en", hash: SAFE, prepare });
  const shaded = page.locator("[data-testid=stage] .endangered");
  await ask(page, "ask-danger", "One fault is enough");
  assert.equal(await shaded.count(), 1);
  await reader.press(page, "produce");
  await reader.control(page, "ask-danger");
  await page.getByTestId("answer").locator(".old").waitFor();
  assert.equal(await shaded.count(), 0);
});

test("the answer about the whole cluster has what a dashboard would show", async (t) => {
  for (const width of [1366, 390]) {
    const { page, close } = await open(t, { lang: "en", hash: "backpressure", width, height: 768 });
    await reader.toEnd(page);
    await ask(page, "ask-inspect", "The whole cluster");
    assert.ok(await page.locator(".answered").getByRole("img", { name: "LAG ≤ 4" }).isVisible());
    await close();
  }
});

test("without workers the answer is made in the page", async (t) => {
  const prepare = (page) => page.route("**/worker.js*", (route) => route.abort());
  const { page } = await open(t, { lang: "en", hash: `${LOSS}&at=2`, expectProblems: true, prepare });
  await page.getByTestId("why").click();
  await answered(page, "Why it happened");
  await reader.toEnd(page);
  await ask(page, "ask-records", "History of all writes");
});

test("when no script of a service can be had, the page says that there is no answer and lives on", async (t) => {
  const prepare = (page) => page.context().route(/(worker|services)\.js/, (route) => route.abort());
  const { page } = await open(t, { lang: "en", hash: `${LOSS}&at=2`, expectProblems: true, prepare });
  await page.getByTestId("why").click();
  const status = page.getByTestId("answer").getByRole("status");
  await status.filter({ hasText: /answer/i }).filter({ hasNotText: "…" }).waitFor();
  assert.equal(await page.getByTestId("answer").locator("h2").count(), 0);
  await assertAccessible(page, "no answer", "[data-testid=answer]");
  const before = await position(page);
  await page.getByTestId("step").click();
  assert.ok((await position(page)) > before);
  await page.getByTestId("answer-close").click();
  await page.getByTestId("answer").waitFor({ state: "hidden" });
});

/** Every kind of answer, as what opens it. */
const KINDS = {
  "a chain": (page) => page.getByTestId("why").click(),
  "a high watermark": (page) => place(page, "hw-1-0").click(),
  "dangers": (page) => reader.press(page, "ask-danger"),
  "danger windows": (page) => page.getByTestId("answer").locator("[data-ask=windows]").click(),
  "all records": (page) => reader.press(page, "ask-records"),
  "a record": (page) => page.getByTestId("answer").locator("[data-ask='record m2']").click(),
  "the cluster": (page) => reader.press(page, "ask-inspect"),
  "a broker": (page) => page.getByTestId("answer").locator("[data-ask='inspect broker-1']").click(),
  "columns": (page) => page.getByTestId("show-more").selectOption("comparing"),
  "the table": (page) => reader.press(page, "ask-table"),
  "the safety map": (page) => reader.press(page, "ask-map"),
  "the lab": (page) => reader.press(page, "ask-lab"),
};

/** Opens answers of every kind, one after the other. */
async function* everyAnswer(page) {
  let before = "";
  for (const [kind, open] of Object.entries(KINDS)) {
    await open(page);
    await page.waitForFunction((before) => {
      const heading = document.querySelector("[data-testid=answer] h2")?.textContent;
      const waits = document.querySelector("[data-testid=answer] [role=status]:not([hidden])");
      return heading && !waits && heading !== before;
    }, before);
    before = await page.getByTestId("answer").locator("h2").innerText();
    yield kind;
  }
}

for (const [width, lang] of [[320, "ko"], [320, "en"], [1280, "en"]]) {
  test(`at ${width} px, ${lang}, axe finds nothing in any answer, and none makes the page scroll sideways`, async (t) => {
    const { page } = await open(t, { lang, width, height: 800, hash: `${LOSS}&at=34` });
    for await (const kind of everyAnswer(page)) {
      // The languages have the same markup, so axe takes one of them at each width.
      if (lang === "ko" || width > 320) await assertAccessible(page, `${kind} at ${width} px, ${lang}`, "[data-testid=figure]");
      await reader.assertNotSideways(page, `${kind} at ${width} px, ${lang}`);
    }
  });
}
