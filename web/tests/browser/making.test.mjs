// From playing to a post: an author makes a figure without the scenario language, and publishes it.

import assert from "node:assert/strict";
import { test } from "node:test";

import { unzipSync } from "fflate";
import MarkdownIt from "markdown-it";

import { copy, download, openBlog, publish, savedNote, SETUP, WRITE, write, written } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { crash, toSecond } from "./reader.mjs";

const { open } = useBrowser(WRITE);

const CAPTION = '"팔로워"가 멈춥니다. <img src=x id=x> ]( --> \\"\nstop 0 crash\n``` {{a}} &amp;';
const TITLE = '두 대가 멈추면 "<i>"';

const shows = (root, selector, hasText) => root.locator(selector, { hasText }).first().waitFor();
const state = (page) => page.locator("highwater-figure").first().evaluate((figure) => figure.state);
const escapeHtml = new MarkdownIt().utils.escapeHtml;

const codeBlock = (text) => `<pre id="code_1" class="bash" data-ke-language="bash" data-ke-type="codeblock"><code>${escapeHtml(text)}</code></pre>`;

/** Reads a published figure to its result, and moves a slider. */
async function read(post) {
  assert.equal(await post.locator("h3").first().textContent(), TITLE);
  await post.locator(".go").first().click();
  assert.equal(await post.locator(".say").first().innerText(), CAPTION);
  assert.equal(await post.locator("#x").count(), 0);
  while ((await state(post)).scene < (await state(post)).scenes) await post.locator(".go").first().click();
  await shows(post, ".say .result", "쓰기");
  await post.locator("[name=min]").first().press("Home");
  await post.locator("[data-run=now]").waitFor();
  for (let scene = (await state(post)).scenes; scene > 0; scene -= 1) {
    await post.locator("highwater-figure").first().evaluate((figure, number) => figure.go(number), scene);
    assert.doesNotMatch((await state(post)).text, /멈춥니다\. </, "the caption was written for another minimum");
  }
}

test("two crashes by hand become a figure with a Korean caption, on a site, in a blog's skin and as Markdown with pictures", async (t) => {
  const { page } = await open(t, { path: "index.html", hash: "playground?kafka=4.4", lang: "ko", query: { details: "1" }, started: true });
  await toSecond(page, 3);
  await crash(page, 2);
  await toSecond(page, 17);
  await crash(page, 1);
  await page.getByTestId("make-figure").click();

  await page.locator("highwater-figure h3").click();
  await page.keyboard.insertText(TITLE);
  await page.locator(".go").click();
  await page.locator(".dots .was").waitFor();
  await page.locator(".say").click();
  await page.keyboard.insertText(CAPTION);
  await assertAccessible(page, "a caption that is being edited");
  await page.keyboard.press("Enter");
  const { scenes } = await state(page);
  await page.locator(".go").click();
  await page.getByRole("button", { name: "이 장면 빼기" }).click();
  await page.waitForFunction((count) => document.querySelector("highwater-figure").state.scenes === count, scenes - 1);
  await page.getByRole("checkbox", { name: "acks" }).uncheck();
  const text = await written(page);
  assert.match(text, /\ncontrols min\n[^]*\nmoment \w+ say ".*"\nmoment \w+ hide\n$/);
  assert.equal(text.match(/^stop /gm).length, 2, "the caption adds no statement");
  await shows(page, "[data-testid=problems][data-severity=none]", "");

  await page.getByTestId("share").click();
  await read(await publish(t, page, await copy(page, "내 사이트")));

  await page.bringToFront();
  await page.getByRole("radio", { name: "티스토리" }).check();
  const [snippet, block] = await Promise.all([0, 1].map((index) => page.locator("dialog section textarea").nth(index).inputValue()));
  const blog = await openBlog(t, page, await download(page, "highwater-ko.js"), snippet);
  await (await blog.visit(`<p>scenario two-crashes</p>${codeBlock("Scenario: a test\necho scenario x")}`)).waitForLoadState("networkidle");
  assert.deepEqual(blog.requests, [], "a page without a figure");
  // The Markdown mode guesses a language, and can put paragraphs into the code.
  const guessed = `<pre class="routeros"><code>${SETUP}\n<p>say "둘째"</p></code></pre>`;
  const post = await blog.visit(codeBlock(block) + guessed + codeBlock("scenario two-crashes"));
  await read(post);
  await post.locator("highwater-figure").nth(1).scrollIntoViewIfNeeded();
  await shows(post, ".say", "둘째");
  await post.locator("highwater-figure").last().scrollIntoViewIfNeeded();
  await post.locator("highwater-figure").last().locator(".more").click();
  assert.deepEqual(await post.locator(".panel:visible > *").allTextContents(), ["전체 화면", "표로 보기"]);
  assert.deepEqual(blog.requests, ["/skin/images/highwater-ko.js"]);

  await page.bringToFront();
  await page.keyboard.press("Escape");
  await page.getByText("노트에 넣기", { exact: true }).click();
  await page.getByRole("button", { name: "새 노트" }).click();
  await page.keyboard.insertText("\n끝. <!-- 비공개 -->");
  const note = await written(page);
  const archive = await savedNote(page, "velog", "이미지와 함께 저장");
  const files = unzipSync(archive.content);
  assert.deepEqual(Object.keys(files), ["images/note-1.gif", "note.md"]);
  const markdown = Buffer.from(files["note.md"]).toString();
  const picture = `data:image/gif;base64,${Buffer.from(files["images/note-1.gif"]).toString("base64")}`;
  const article = await publish(t, page, new MarkdownIt({ html: true }).render(markdown).replace("images/note-1.gif", picture));
  await article.locator("img").evaluate((image) => image.decode());
  assert.ok((await article.locator("img").getAttribute("alt")).startsWith(TITLE));
  assert.equal((await article.locator("body").innerText()).trim(), "끝.");
  assert.doesNotMatch(markdown, /비공개/);

  await page.bringToFront();
  await page.locator("[type=file]").first().setInputFiles({ name: archive.name, mimeType: "", buffer: archive.content });
  await page.locator(".cm-line", { hasText: "비공개" }).waitFor({ state: "detached" });
  assert.equal((await written(page)).trim(), note.replace("끝. <!-- 비공개 -->", "\n끝."));
});

test("a caption can't be edited under other settings or at the result, and Escape and Undo take an edit back", async (t) => {
  const text = `${SETUP}traffic 1/s\nwait 3s\nstop leader crash\nwait 20s\n`;
  const { page } = await open(t, { hash: `figure&${new URLSearchParams({ text, controls: "min" })}` });
  const made = await written(page);
  await page.getByRole("button", { name: "✎ Caption" }).click();
  await page.keyboard.type("Discarded");
  await page.keyboard.press("Escape");
  await page.locator(".go").click();
  await page.getByRole("button", { name: "Drop this scene" }).click();
  assert.match(await written(page), /hide\n$/);
  await page.getByRole("button", { name: "Undo" }).click();
  assert.equal(await written(page), made);

  for (const [move, hint] of [
    [() => page.locator("highwater-figure").evaluate((figure) => figure.go(99)), "result is computed"],
    [() => page.locator("[name=min]").press("End"), "generated captions"],
  ]) {
    await move();
    await shows(page, ".scene-tools", hint);
    await page.locator(".say .result b").first().click();
    assert.equal(await page.locator("highwater-figure textarea").count(), 0);
  }
  await page.getByRole("button", { name: "Back to my settings" }).click();
  await page.getByRole("button", { name: "✎ Caption" }).waitFor();
  await write(page, `${made}oops`);
  await page.getByRole("checkbox", { name: "acks" }).click();
  await shows(page, ".banner", "Fix the errors");
});

test("Share recommends one way for each destination, and offers no code block that would lose the settings", async (t) => {
  const { page } = await open(t, { path: "index.html", hash: "disk-dies?rf=1&min=1", started: true });
  await page.getByTestId("share").click();
  const dialog = page.getByRole("dialog", { name: "Where will you publish?" });
  await dialog.waitFor();
  for (const destination of await dialog.getByRole("radio").all()) {
    await destination.check();
    assert.equal(await dialog.getByText("Recommended").count(), 1);
  }
  await dialog.getByRole("radio", { name: "Tistory" }).check();
  assert.equal(await dialog.locator("textarea").count(), 1, "only the skin's snippet");
  await page.goto(await dialog.locator(".warning a").getAttribute("href"));
  assert.match(await written(page), /\nshow result\n[^]* rf=1 /);
});

test("a control that adds a warning shows it beside its checkbox, and the draft is listed by its title", async (t) => {
  const { page } = await open(t);
  await write(page, 'scenario mine\ntitle "Broker \\"2\\" stops"\ncontrols acks\ncluster brokers=3 kafka=4.1\ntopic orders rf=3 min=2\nproduce m1\nuntil acked m1\nstop 2 crash\nwait 20s\n');
  await shows(page, "select", 'Broker "2" stops');
  assert.equal(await page.locator(".reader-controls p").count(), 0);
  await page.getByRole("checkbox", { name: "unclean election" }).check();
  await shows(page, ".reader-controls p", "No value of unclean");
});
