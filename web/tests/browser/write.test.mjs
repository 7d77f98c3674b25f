// The Write page: help while typing, the preview, drafts and files.

import assert from "node:assert/strict";
import { test } from "node:test";
import { inflateSync } from "node:zlib";

import { copy, download, SETUP, template, WRITE, write, written } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";

const { open } = useBrowser(WRITE);

const shows = (page, selector, hasText) => page.locator(selector, { hasText }).waitFor();
const openFile = (page, buffer) => page.locator("[type=file]").setInputFiles({ name: "mine.hw", mimeType: "text/plain", buffer });
const stored = (page) => page.evaluate(() => Object.values(localStorage).map((entry) => JSON.parse(entry).text));

test("errors are marked in place after Korean and emoji, and one press fixes each", async (t) => {
  const { page } = await open(t, { theme: "dark" });
  await shows(page, "h3", "The leader crashes");
  await write(page, `${SETUP}say "한글 👩‍🔧" if quite\nkill 0 # 🙂`);
  await shows(page, ".problems", "2 errors");
  assert.equal((await page.locator(".cm-lintRange-error").allTextContents()).join(""), "quitekill 0");
  await shows(page, ".note", "last version");
  await assertAccessible(page, "the editor with errors");
  await page.getByTestId("share").click();
  await shows(page, ".banner", "without errors can be shared");
  for (const fix of ["quiet", "stop 0 crash"]) await page.getByRole("button", { name: `Change to ${fix}` }).click();
  assert.equal(await written(page), `${SETUP}say "한글 👩‍🔧" if quiet\nstop 0 crash # 🙂`);
  await shows(page, "h3", "mine");
});

test("completion leads through a statement, and words have help", async (t) => {
  const { page } = await open(t);
  await write(page, "");
  await page.keyboard.type("clu");
  await shows(page, ".hw-help", "Kafka version");
  for (const name of ["cluster", "generation", "elr"]) await page.getByRole("option", { name, exact: true }).click();
  assert.equal(await written(page), "cluster generation=elr ");
  await write(page, `${SETUP}stop leader power-cut`);
  await page.locator(".hw-keyword", { hasText: "power-cut" }).hover();
  await shows(page, ".hw-help", "Unflushed records");
});

test("Korean is composed undisturbed while the preview follows", async (t) => {
  const { page } = await open(t, { lang: "ko" });
  await write(page, `${SETUP}say ""`);
  await page.keyboard.press("ArrowLeft");
  const input = await page.context().newCDPSession(page);
  for (const steps of ["ㅎ하한", "ㄱ그글"]) {
    for (const text of steps) {
      await input.send("Input.imeSetComposition", { text, selectionStart: 1, selectionEnd: 1 });
      await shows(page, ".say", text);
    }
    await input.send("Input.insertText", { text: steps.at(-1) });
  }
  assert.equal(await written(page), `${SETUP}say "한글"`);
});

test("both sides of a contrast follow the cursor, and the side that gets stuck is named", async (t) => {
  const { page } = await open(t);
  await template(page, "Two settings");
  await page.keyboard.press("ControlOrMeta+End");
  await shows(page.locator("highwater-figure").first(), ".say", "single copy");
  await shows(page.locator("highwater-figure").last(), ".say", "rejected");
  await page.keyboard.insertText("until acked m1");
  await shows(page, ".problems li", /min ISR 2.*timed out waiting for acked m1/);
  assert.equal((await page.locator(".cm-lintRange-warning").allTextContents()).join(""), "until acked m1");
});

test("the playground's actions and settings open as text, and so does the old address", async (t) => {
  const { page } = await open(t, { path: "index.html?details=1", hash: "playground?rf=5&min=3&do=40:k0", started: true, expectProblems: true });
  await page.getByTestId("show-more").selectOption("scenario");
  const href = await page.getByRole("link", { name: "Write" }).getAttribute("href");
  assert.equal(await page.getByTestId("script-edit").getAttribute("href"), href);
  await page.getByTestId("script-edit").click();
  const text = await written(page);
  assert.match(text, /brokers=5[^]*rf=5 min.insync.replicas=3[^]*stop leader-1 crash/);
  await shows(page, ".problems", "no errors");
  for (const address of ["?lang=en#write", "workbench.html?lang=en#write"]) {
    await page.goto(new URL(`./${address}`, page.url()).href, { waitUntil: "commit" });
    assert.equal(await written(page), text);
  }
});

test("an idle tab shows the newer work of another tab, and stores nothing", async (t) => {
  const { page } = await open(t, { expectProblems: true });
  await write(page, "# first");
  const other = await page.context().newPage();
  await other.goto(page.url());
  assert.equal(await written(other), "# first");
  await write(other, "# second");
  const entries = await other.evaluate(() => ({ ...localStorage }));
  await shows(page, ".banner", "changed in another tab");
  await other.close();
  assert.deepEqual([await written(page), await page.evaluate(() => ({ ...localStorage }))], ["# second", entries]);
  await page.goto(new URL("write.html?lang=en", page.url()).href);
  assert.equal(await written(page), "# second");
  await page.getByRole("button", { name: "Delete" }).click();
  assert.ok(!(await stored(page)).includes("# second"));
  await page.getByRole("button", { name: "Undo" }).click();
  assert.ok((await stored(page)).includes("# second"));
});

test("a caption is stored while it is typed, and Escape takes it back", async (t) => {
  const { page } = await open(t);
  const text = `${SETUP}say "Old."`;
  await write(page, text);
  for (const leave of [() => page.keyboard.press("Escape"), () => page.reload()]) {
    assert.deepEqual(await stored(page), [text]);
    await page.locator(".say", { hasText: "Old." }).click();
    await page.getByRole("textbox", { name: "caption" }).fill("New.");
    assert.match((await stored(page)).join(), /say "New."/);
    await leave();
  }
  assert.match(await written(page), /say "New."/);
});

for (const isGranted of [true, false]) {
  test(`the first edit asks for persistent storage, which is ${isGranted ? "granted" : "refused, so the file is offered"}`, async (t) => {
    const prepare = (page) => page.addInitScript((answer) => {
      self.requests = 0;
      navigator.storage.persist = async () => (self.requests += 1) && answer;
    }, isGranted);
    const { page } = await open(t, { prepare, width: 390 });
    await written(page);
    assert.equal(await page.evaluate(() => self.requests), 0);
    for (const text of ["# a", SETUP]) await write(page, text);
    await shows(page, "[data-testid=save-state]", isGranted ? /^Saved in this browser$/ : "may delete it");
    assert.deepEqual([await page.evaluate(() => self.requests), await page.getByText("Download a copy").isVisible()], [1, !isGranted]);
    if (!isGranted) assert.deepEqual(await download(page, "Download a copy"), { name: "mine.hw", content: Buffer.from(SETUP) });
  });
}

test("Share and the playground get the statements, while the draft keeps its comments", async (t) => {
  const { page } = await open(t, { expectProblems: true });
  const text = `# PRIVATE\n${SETUP}say "a # b" # PRIVATE`;
  await write(page, text);
  await page.getByTestId("share").click();
  const link = new URLSearchParams(new URL(await copy(page, "Link or file")).hash.slice(1));
  assert.equal(inflateSync(Buffer.from(link.get("z"), "base64url")).toString(), `${SETUP}say "a # b"`);
  for (const destination of ["Tistory", "Your own site"]) {
    await page.getByRole("radio", { name: destination }).check();
    const snippets = await page.locator("dialog textarea").evaluateAll((fields) => fields.map(({ value }) => value).join());
    assert.deepEqual([snippets.includes("PRIVATE"), snippets.includes("orders")], [false, true], destination);
  }
  await page.keyboard.press("Escape");
  assert.deepEqual(await stored(page), [text]);
  const [address] = await Promise.all([page.waitForEvent("framenavigated").then((frame) => frame.url()), page.getByTestId("to-playground").click()]);
  assert.deepEqual([address.includes("PRIVATE"), address.includes("orders")], [false, true]);
});

test("a draft of version 1 opens, and neither a later version nor an unseen change is overwritten", async (t) => {
  const prepare = (page) => page.addInitScript(() => {
    localStorage["highwater.draft.a"] = '{"version":1,"text":"# one","updated":1}';
    localStorage["highwater.draft.b"] = '{"version":2,"text":"# two","updated":2}';
  });
  const { page } = await open(t, { prepare });
  assert.equal(await written(page), "# one");
  await shows(page, ".banner", "newer version");
  await page.evaluate(() => (localStorage["highwater.draft.a"] = '{"version":1,"text":"# unseen","updated":3}'));
  await write(page, "# mine");
  assert.deepEqual((await stored(page)).sort(), ["# mine", "# two", "# unseen"]);
});

function fillStorage() {
  for (let size = 2 ** 23; size >= 1; size /= 2) {
    try {
      localStorage[size] = "x".repeat(size);
    } catch {
      // A smaller entry may still fit.
    }
  }
}

function blockStorage() {
  Object.defineProperty(window, "localStorage", { get() { throw new DOMException("denied", "SecurityError"); } });
}

for (const [message, script] of [["storage is full", fillStorage], ["blocks storage", blockStorage]]) {
  test(`the page says "${message}" and keeps the text`, async (t) => {
    const { page } = await open(t, { prepare: (page) => page.addInitScript(script) });
    await write(page, SETUP);
    await shows(page, "[role=alert]", message);
    await template(page, "Blank");
    await page.getByLabel("Drafts").selectOption({ index: 1 });
    assert.equal(await written(page), SETUP);
    const mayLeave = () => page.evaluate(() => dispatchEvent(new Event("beforeunload", { cancelable: true })));
    assert.equal(await mayLeave(), false);
    await download(page, "Save file");
    assert.equal(await mayLeave(), true);
  });
}

test("files open from any editor and save as UTF-8, and a bad one changes nothing", async (t) => {
  const { page } = await open(t);
  for (const [encoding, ending] of [["utf8", "\r"], ["utf16le", "\r\n"]]) {
    const text = `${SETUP}say "한글 🙂 ${encoding}"\n`;
    await openFile(page, Buffer.from(`\ufeff${text.replaceAll("\n", ending)}`, encoding));
    await shows(page, ".say", encoding);
    assert.deepEqual(await download(page, "Save file"), { name: "mine.hw", content: Buffer.from(text) });
  }
  await openFile(page, Buffer.from(`${SETUP}say "\xc7\xd1"`, "latin1"));
  await shows(page, ".banner", "mine.hw: Line 4 is not UTF-8");
  await openFile(page, Buffer.alloc(300_000, "#"));
  await shows(page, ".banner", "at most 250,000");
  assert.match(await written(page), /utf16le/);
  assert.equal((await stored(page)).length, 3);
});
