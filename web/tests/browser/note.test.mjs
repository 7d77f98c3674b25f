// A whole note in the Write page.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { unzipSync } from "fflate";

import { download, savedNote, SETUP, WRITE, write, written } from "./author.mjs";
import { useBrowser } from "./browser.mjs";
import { embeddedImages, PHOTO_NOTE, PHOTOS } from "../support/photos.mjs";

const [policy] = /^default-src .*/m.exec(readFileSync(new URL("../../../docs/embedding.md", import.meta.url), "utf8"));
const { open } = useBrowser(WRITE);
const withPolicy = useBrowser({ ...WRITE, headers: { "content-security-policy": policy } });

const IMAGE = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>';

const shows = (page, selector, hasText) => page.locator(selector, { hasText }).waitFor();
const preview = (page) => page.frameLocator("iframe");
const showsImage = (page) => preview(page).locator("img[src^=data]").evaluate((image) => image.decode());

function paste(page, text) {
  return page.getByTestId("editor").evaluate((editor, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

function openFiles(page, files) {
  return page.locator("[type=file]").first().setInputFiles(Object.entries(files).map(([name, text]) => ({ name, mimeType: "", buffer: Buffer.from(text) })));
}

async function openSaved(t, page) {
  const { name, content } = await savedNote(page, /Link or file|링크/, /HTML/);
  const folder = mkdtempSync(join(tmpdir(), "highwater-note-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), content);
  const saved = await page.context().newPage();
  await saved.goto(pathToFileURL(join(folder, name)).href);
  return saved;
}

test("a pasted Korean note gets a figure, whose slider works in the saved file; on a phone and under the policy", async (t) => {
  const { page } = await withPolicy.open(t, { lang: "ko", width: 390 });
  await paste(page, "# 복제 노트\n\n<!-- 비공개 메모 -->\n\n![](그림/구성.svg)\n\n| 설정 | 이유 |\n|--:|---|\n| `unclean.leader.election.enable` | 뒤처진 레플리카가 리더가 되면 레코드가 유실된다 |");
  await shows(page, ".problems li", /^5행이미지 그림\/구성.svg/);
  await page.getByTestId("publish").click();
  await shows(page, ".banner", "오류를 먼저 고쳐야");
  await openFiles(page, { ["구성.svg".normalize("NFD")]: IMAGE });
  await showsImage(page);
  assert.equal(await preview(page).locator("td").first().evaluate((cell) => getComputedStyle(cell).textAlign), "right");
  await page.getByTestId("insert-figure").click();
  await page.getByRole("searchbox").fill("two-brokers-down");
  await page.locator(".picker > div button").first().click();
  assert.match(await written(page), /\|\n\n```hw\nscenario two-brokers-down\n```\n$/);
  await page.getByRole("checkbox", { name: "replication.factor" }).check();
  await page.locator("iframe").scrollIntoViewIfNeeded();
  await preview(page).locator("[name=rf]").waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);

  const saved = await openSaved(t, page);
  await saved.setViewportSize({ width: 390, height: 800 });
  assert.deepEqual([await saved.title(), (await saved.content()).includes("비공개 메모")], ["복제 노트", false]);
  await saved.locator("p img").evaluate((image) => image.decode());
  assert.ok((await saved.locator("td").last().boundingBox()).height < 100);
  await saved.locator("[name=rf]").press("End");
  await saved.waitForFunction(() => document.querySelector("highwater-figure").state.text.includes("5배"));
});

test("markup and scripts in a note reach neither the page nor the saved file", async (t) => {
  const { page } = await open(t);
  const code = "self.reached=top.reached=1";
  await paste(page, [
    `---\ntitle: </title><script>${code}</script>\n---`,
    `<script>${code}</script>`,
    "<style>body { display: none }</style>",
    `<img src="data:," onerror="${code}"><svg onload="${code}"></svg>`,
    `<iframe srcdoc="<script>${code}</script>"></iframe><meta http-equiv="refresh" content="0;url=about:blank">`,
    `{{ <img src="data:," onerror="${code}"> }}`,
    `</main><a href="java&#9;script:${code}" target="_top">press</a>`,
  ].join("\n\n"));
  await shows(page, ".problems li", "onload is not supported");
  for (const shown of [preview(page), await openSaved(t, page)]) {
    await shown.getByText("press", { exact: true }).click();
    assert.equal(await shown.locator("main :is(script, style, iframe, meta, [onerror], [onload], [href])").count(), 0);
    assert.equal(await shown.locator("main").evaluate(() => self.reached), undefined);
  }
  assert.deepEqual([await page.evaluate(() => self.reached), await page.locator(".problems img").count()], [undefined, 0]);
  for (const access of [() => localStorage.length, () => indexedDB.open("highwater"), () => parent.document.title]) {
    await assert.rejects(preview(page).locator("main").evaluate(access), /SecurityError/);
  }
});

test("a block's error is fixed in place, and typing keeps the preview's position and figures", async (t) => {
  const { page } = await open(t);
  const block = `\`\`\`hw\n${SETUP}kill 0\n\`\`\``.replace(/^/gm, "> ");
  await paste(page, `# 🙂\n<!--\n-->\n${block}\n\n${"text\n\n".repeat(40)}`);
  await shows(page, ".problems li", "Line 8");
  assert.equal((await page.locator(".cm-lintRange-error").allTextContents()).join(""), "kill 0");
  await page.getByRole("button", { name: "Change to stop 0 crash" }).click();
  await preview(page).locator(".go").waitFor();
  const figure = await preview(page).locator("highwater-figure").elementHandle();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText("some");
  await shows(preview(page), "p", "some");
  // The preview has followed the cursor there.
  await (await figure.ownerFrame()).waitForFunction(() => scrollY > 700);
  await figure.evaluate(() => scrollTo(0, 700));
  await page.keyboard.insertText(" more");
  await shows(preview(page), "p", "more");
  assert.deepEqual(await figure.evaluate(({ isConnected }) => [isConnected, scrollY]), [true, 700]);
});

test("a note keeps its text and images through a reload, and through Delete and Undo", async (t) => {
  const { page } = await open(t, { pool: null });
  const text = "$ ls\n\n```sh\nls\n```\n\n![[a.svg]]\n";
  await openFiles(page, { "a.svg": IMAGE, "mine.md": `\ufeff${text.replaceAll("\n", "\r\n")}` });
  await showsImage(page);
  for (const name of ["Delete", "Undo"]) await page.getByRole("button", { name }).click();
  await showsImage(page);
  assert.deepEqual(await download(page, "Save Markdown"), { name: "mine.md", content: Buffer.from(text) });
  await page.reload();
  await showsImage(page);
  const versions = await page.evaluate(() => Object.values(localStorage).map((entry) => JSON.parse(entry)).map(({ version, note }) => [version, note?.name]));
  assert.deepEqual(versions.sort(), [[1, undefined], [2, "mine"]]);
});

test("an image that can't be stored is reported, and can still be saved", async (t) => {
  const { page } = await open(t, { pool: null });
  const session = await page.context().newCDPSession(page);
  await session.send("Storage.overrideQuotaForOrigin", { origin: new URL(page.url()).origin, quotaSize: 1 });
  await paste(page, "# Note\n\nText");
  await openFiles(page, { "a b.svg": IMAGE });
  await shows(page, "[role=alert]", "images are not saved");
  assert.equal(await page.getByTestId("save-state").textContent(), "Not saved");
  await showsImage(page);
  const mayLeave = () => page.evaluate(() => dispatchEvent(new Event("beforeunload", { cancelable: true })));
  assert.equal(await mayLeave(), false);
  assert.deepEqual(await download(page, "Save images"), { name: "a-b.svg", content: Buffer.from(IMAGE) });
  assert.equal(await mayLeave(), true);
});

test("a note is not called saved before its images are, and keeps an image that only a comment names", async (t) => {
  const { page } = await open(t, { pool: null });
  await paste(page, "# Note\n\nText");
  await shows(preview(page), "p", "Text");
  // A transaction that stays open makes the page's own wait.
  await page.evaluate(() => new Promise((resolve) => {
    const request = indexedDB.open("highwater");
    request.onupgradeneeded = () => request.result.createObjectStore("images");
    request.onsuccess = () => {
      const store = request.result.transaction("images", "readwrite").objectStore("images");
      const hold = () => self.isReleased || (store.count().onsuccess = hold);
      resolve(hold() && undefined);
    };
  }));
  await openFiles(page, { "a b.svg": IMAGE, "mine.md": "Mine %%![[a b.svg|9]]%%" });
  await shows(preview(page), "p", "Mine");
  const mayLeave = () => page.evaluate(() => dispatchEvent(new Event("beforeunload", { cancelable: true })));
  assert.deepEqual([await page.getByTestId("save-state").textContent(), await mayLeave()], ["Saving…", false]);
  await page.evaluate(() => (self.isReleased = true));
  await shows(page, "[data-testid=save-state]", /^Saved/);
  await page.reload();
  await write(page, "Mine ![[a b.svg|9]]");
  await showsImage(page);
});

test("an unclear comment stops publishing at its line, and a draft is published only on request", async (t) => {
  const { page } = await open(t);
  const downloads = [];
  page.on("download", (file) => downloads.push(file.suggestedFilename()));
  await paste(page, "# Note\n\nText");
  for (const [text, message] of [["# Note\n\nPress ` then %%secret%% and `a`.", "Fix the error in line 3"], ["---\ndraft: true\n---\nText", "as unpublished"]]) {
    await write(page, text);
    await page.getByTestId("notice").getByRole("button", { name: "Dismiss" }).click();
    await page.getByTestId("publish").click();
    await shows(page, ".banner", message);
    assert.equal(await page.getByRole("dialog").count(), 0);
  }
  await page.getByRole("button", { name: "Publish anyway" }).click();
  await page.getByRole("radio", { name: "velog" }).check();
  await download(page, "Save with pictures");
  assert.deepEqual(downloads, ["note.zip"]);
});

test("exported photos have no metadata, and are shown as in the preview", async (t) => {
  const { page } = await open(t, { pool: null });
  await openFiles(page, { ...PHOTOS, "photos.md": PHOTO_NOTE });
  await shows(page, ".problems", "No problems");
  await preview(page).locator("img[src^=data]").nth(6).waitFor();
  const drawn = (shown) => shown.locator("main img").evaluateAll((images) => Promise.all(images.map(async (image) => {
    await image.decode();
    const context = new OffscreenCanvas(16, 16).getContext("2d");
    context.drawImage(image, 0, 0);
    return `${image.naturalWidth}×${image.naturalHeight} ${context.getImageData(0, 0, 16, 16).data.join()}`;
  })));
  const expected = await drawn(preview(page));
  assert.match(expected.at(-1), /^8×16/);
  const { "photos.md": markdown, ...files } = unzipSync((await savedNote(page, "velog", "Save with pictures")).content);
  const saved = await openSaved(t, page);
  assert.deepEqual(await drawn(saved), expected);
  const images = [...embeddedImages(await saved.content()), ...embeddedImages(Buffer.from(markdown).toString()), ...Object.values(files)];
  assert.deepEqual(images.map((image) => Buffer.from(image).includes("PRIVATE")), new Array(14).fill(false));
});

test("the picker finds figures by the terms of study notes, and shows their pictures", async (t) => {
  const { page } = await open(t, { lang: "ko" });
  await paste(page, "# 노트\n\n- 하나");
  await page.getByTestId("insert-figure").click();
  const names = page.locator(".picker code");
  for (const [query, expected] of [
    ["하이워터마크", /hw|committed/], ["하이 워터마크", /hw|committed/], ["리더에포크", /epoch/], ["스플릿 브레인", /isolated|zombie|two-leaders|cut/],
    ["OffsetsForLeaderEpoch", /ask-current-leader/], ["NotEnoughReplicasException", /acks-min-isr|two-errors/],
  ]) {
    await page.getByRole("searchbox").fill("쀍쀍");
    await page.locator(".picker [role=status]").waitFor();
    await page.getByRole("searchbox").fill(query);
    await names.first().waitFor();
    assert.match((await names.allTextContents()).slice(0, 3).join(), expected, query);
  }
  await page.locator(".picker img").first().evaluate((image) => image.decode());
});

test("pasted prose is offered as a note and leaves the scenario alone, while statements are pasted", async (t) => {
  const { page } = await open(t);
  const [scenario, prose] = [await written(page), "카프카의 복제\n\n파티션마다 리더가 하나 있다.\ntopic 설정은 따로 정한다.\n\nThe followers fetch from it.\nISR은 따라온 레플리카다.\n"];
  await paste(page, prose);
  assert.equal(await written(page), scenario);
  await page.getByRole("button", { name: "Paste it here" }).click();
  assert.equal(await written(page), prose + scenario);
  await paste(page, "stop 0 crsh\nwait 1s\nstrat 0\n");
  assert.match(await written(page), /strat 0/);
  await paste(page, prose);
  await page.getByRole("button", { name: "Open it as a note" }).click();
  await shows(preview(page), "p", "파티션마다");
});

test("the preview follows the cursor to a pasted block, to its scene and back to a paragraph", async (t) => {
  const { page } = await open(t);
  await paste(page, `# A note\n\n${Array.from({ length: 60 }, (_, index) => `- Item ${index}\n\nParagraph ${index}.\n\n`).join("")}`);
  await shows(preview(page), "h1", "A note");
  const isInView = (part) => part.evaluate((element) => new Promise((resolve) => new IntersectionObserver((entries) => entries.at(-1).isIntersecting && resolve()).observe(element)));
  await page.getByTestId("editor").press("ControlOrMeta+End");
  await paste(page, `\`\`\`hw\n${SETUP}say "First."\nproduce m\nuntil acked m\nsay "Second."\n\`\`\``);
  await shows(preview(page), ".say", "Second.");
  await isInView(preview(page).locator("highwater-figure"));
  for (let line = 0; line < 4; line += 1) await page.keyboard.press("ArrowUp");
  await shows(preview(page), ".say", "First.");
  for (let line = 0; line < 5 + 4 * 30; line += 1) await page.keyboard.press("ArrowUp");
  await isInView(preview(page).getByText("Paragraph 30."));
});
