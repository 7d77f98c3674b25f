// A post whose text drives its figure: made without the scenario language, and followed in each way of publishing.

import assert from "node:assert/strict";
import { test } from "node:test";

import MarkdownIt from "markdown-it";

import { download, openBlog, publish, savedNote, WRITE, write, written } from "./author.mjs";
import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { followList, LIST, withholdModule } from "./list.mjs";

const { open } = useBrowser(WRITE);

const POST = `# The high watermark\n\nBroker A is the leader, and both logs end at the same offset. What is the difference between the LEO and the HW?\n\n${LIST.join("\n")}`;

test("a pasted post gets a suggested figure, its names and its steps, and plays as a file and on a blog", async (t) => {
  const { page } = await open(t, { hash: "" });
  await assertAccessible(page, "the two choices");
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes("draft"))), []);
  await page.getByTestId("start-post").click();
  await page.keyboard.insertText(POST);
  // The figure belongs after the last step, wherever the cursor is among them.
  await page.locator(".cm-line", { hasText: LIST[0].slice(3) }).click();
  await page.getByTestId("insert-figure").click();
  await page.getByRole("heading", { name: "For the paragraph" }).waitFor();
  const card = page.locator(".figure-card:nth-of-type(-n + 4)", { hasText: "hw-timeline-100" });
  await card.getByRole("button", { name: "Play" }).click();
  await card.locator(".dots .was").waitFor();
  await card.getByRole("button", { name: "Insert", exact: true }).click();
  assert.match(await written(page), /```hw\nscenario hw-timeline-100\n```\n$/);

  for (const [label, value] of [["Brokers 1", "A"], ["Brokers 2", "B"], ["Records 1", "X"]]) {
    await page.getByLabel(label).fill(value);
    await page.keyboard.press("Tab");
  }
  await page.frameLocator("iframe").locator("text", { hasText: "Broker B" }).waitFor();
  await page.getByText("Connect to the text").click();
  for (const [index, item] of LIST.entries()) await page.getByLabel(item).selectOption(String(index + 2));
  await page.getByRole("button", { name: "Say this before" }).click();
  await page.getByRole("button", { name: "Link the names" }).click();
  await page.frameLocator("iframe").locator("blockquote:has(+ ol)", { hasText: "up to offset 99 the figure shows 100" }).waitFor();
  await assertAccessible(page, "the form of a figure");
  await page.frameLocator("iframe").getByRole("link", { name: "(scene 4)" }).click();
  await page.frameLocator("iframe").locator(".dots[aria-label^='Scene 4']").waitFor();

  await followList(await publish(t, page, (await savedNote(page, "Link or file", "Save HTML")).content.toString()), "A");

  await page.bringToFront();
  await page.getByTestId("publish").click();
  await page.getByRole("radio", { name: "Tistory" }).check();
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.getByRole("button", { name: "Copy the whole post" }).click();
  const [post, snippet] = [await page.evaluate(() => navigator.clipboard.readText()), await page.locator("dialog textarea").last().inputValue()];
  const blog = await openBlog(t, page, await download(page, "highwater-en.js"), snippet);
  await followList(await blog.visit(post), "A");
});

test("a list drives a library figure without the module, from above and below, and the figure stays in view", async (t) => {
  const { page } = await open(t, { width: 390, height: 700 });
  const items = LIST.map((item, index) => `${item} [(scene ${index + 2})](#scene-${index + 2})${"<br>more".repeat(12)}`).join("\n");
  const [text, block, filler] = ["[Broker 0](#broker-0) writes [X](#record-n).", "```hw\nscenario hw-timeline-100\n```", "Text.\n\n".repeat(40)];
  await withholdModule(page);
  for (const parts of [[filler, text, items, block, filler], [filler, block, text, items, filler]]) {
    const script = `<script src="${new URL("figure.js", page.url()).href}" defer></script>`;
    const post = await publish(t, page, `<html lang="en">${script}${new MarkdownIt({ html: true }).render(parts.join("\n\n"))}`);
    await followList(post, "0");
    const isInView = (part = ".picture") => post.locator(part).evaluate(async (picture) => {
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      const { top, bottom } = picture.getBoundingClientRect();
      return top >= 0 && bottom <= innerHeight + 1;
    });
    await post.locator("li").first().evaluate((item) => scrollBy(0, item.getBoundingClientRect().top - innerHeight + 260));
    await post.locator("li").first().evaluate((item) => item.click());
    assert.equal(await isInView(), true, "a press on a step in the lower half of the screen");
    await post.locator("li").nth(1).evaluate((item) => item.scrollIntoView());
    assert.equal(await isInView(), true);
    await post.setViewportSize({ width: 390, height: 844 });
    await post.locator("li").nth(1).evaluate((item) => item.click());
    assert.equal(await isInView(".say"), true, "a higher screen also has room for the caption");
    for (const end of [0, 99_999]) {
      await post.evaluate((top) => scrollTo(0, top), end);
      assert.equal(await isInView(), false);
    }
  }
});

const savedText = async (page) => (await download(page, "Save Markdown")).content.toString();

async function openNote(t, text) {
  const { page } = await open(t, { hash: "" });
  await page.getByTestId("start-post").click();
  await write(page, text);
  return { page, preview: page.frameLocator("iframe"), bar: page.getByTestId("trial") };
}

test("a press on the switch writes the side into the block, and keeps the scene and the focus", async (t) => {
  const text = "[Step](#scene-5) [Other](#side-2)\n\n> ```hw\n> scenario two-crashes\n> ```";
  const { page, preview, bar } = await openNote(t, text);
  // A link does what it does for a reader, and chooses nothing.
  await preview.getByRole("link", { name: "Other" }).click();
  await bar.getByText("You are trying Kafka 0.11").waitFor();
  await preview.getByRole("link", { name: "Step" }).click();
  await bar.waitFor({ state: "hidden" });
  assert.equal(await savedText(page), text);

  await preview.getByRole("button", { name: "Kafka 0.11" }).press("Enter");
  await bar.getByText("now opens with Kafka 0.11. Check that its scenes").waitFor();
  await preview.locator("a[aria-current]").waitFor();
  await preview.locator(".sides > :focus", { hasText: "Kafka 0.11" }).waitFor();
  assert.equal(await savedText(page), text.replace("two-crashes", "two-crashes\n> show second-side"));
  const script = `<script src="${new URL("figure.js", page.url()).href}" defer></script>`;
  const site = await publish(t, page, script + new MarkdownIt().render(await savedText(page)));
  await site.getByRole("button", { name: "Kafka 0.11", pressed: true }).waitFor();
  await page.bringToFront();
  await bar.getByRole("button", { name: "Undo" }).click();
  await preview.getByRole("button", { name: "Kafka 0.10", pressed: true }).waitFor();
  assert.equal(await savedText(page), text);
});

test("a moved control is only tried until its settings are kept, and Publish says so", async (t) => {
  const text = '```hw title="Mine"\nscenario one-beat-late\ncontrols acks\n```';
  const { page, preview, bar } = await openNote(t, text);
  const press = (name) => preview.getByRole("button", { name, exact: true }).click();
  await press("1");
  await page.locator(".figure-form[inert]").waitFor();
  await page.getByTestId("publish").click();
  await page.getByRole("dialog").getByText("You were only trying acks=1").waitFor();
  await preview.locator("[data-run=now]").waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  assert.equal(await savedText(page), text);

  await press("1");
  await bar.getByRole("button", { name: "Keep these settings" }).click();
  assert.equal(await savedText(page), text.replace('"Mine"', '"Mine" settings=acks=1 before=""'));
  await page.getByTestId("publish").click();
  await page.getByRole("radio", { name: /your own site/i }).check();
  await page.getByRole("dialog").getByText("Lines with options: 1.").waitFor();
  await page.keyboard.press("Escape");
  await press("all");
  await bar.getByRole("button", { name: "Keep these settings" }).click();
  assert.equal(await savedText(page), text);
});

test("links follow a new name, and one to what the figure lacks gets a warning", async (t) => {
  const links = "[브로커 0](#broker-0)이 [m2](#record-m2)를 받습니다.";
  const other = `# 다른 그림\n\n${links}\n\n\`\`\`hw\nscenario two-crashes\n\`\`\``;
  const stale = "[a](#scene-7) [b](#broker-Z) [c](#record-m3) [d](#side-2) [e](#set-rf=2) [f](#scene-6) [g](#scene-next)";
  const { page } = await openNote(t, `${other}\n\n# 그림\n\n${links}\n${stale}\n\n\`\`\`hw\nscenario one-beat-late\n\`\`\``);
  for (const [name, value] of [["Brokers 1", "서울"], ["Records 2", "pay1"], ["Brokers 1", "대구"]]) {
    await page.getByRole("textbox", { name }).fill(value);
    await page.keyboard.press("Tab");
  }
  await page.getByRole("spinbutton", { name: "Offset of the first write" }).fill("100");
  await page.keyboard.press("Tab");
  await page.getByText("earlier records, which are named old").waitFor();
  const text = await savedText(page);
  assert.ok(text.startsWith(`${other}\n\n# 그림\n\n[브로커 대구](#broker-대구)가 [pay1](#record-pay1)을 받습니다.\n`), text);
  assert.deepEqual(await page.locator(".problems li code").allTextContents(), ["#scene-7", "#broker-Z", "#record-m3", "#side-2", "#set-rf=2"]);
});

test("the form writes a library figure into a Korean note without its English captions, unless its picture needs them", async (t) => {
  const { page } = await open(t, { hash: "", lang: "ko" });
  const preview = page.frameLocator("iframe");
  await page.getByTestId("start-post").click();
  for (const [name, unused] of [["kip101-loss", /^(say en|about|lesson|question|#) /m], ["wait-or-lose", /^about /m]]) {
    await write(page, `[선출](#scene-99)\n\n\`\`\`hw\nscenario ${name}\n\`\`\``);
    await page.locator("[name=title]:visible").fill(name);
    await page.keyboard.press("Tab");
    await preview.locator("h3", { hasText: name }).waitFor();
    const text = (await download(page, "마크다운 저장")).content.toString();
    assert.deepEqual([/^say ko /m.test(text), unused.test(text)], [true, false], text);
  }
  await preview.getByRole("link", { name: "선출" }).click();
  await preview.locator(".picture text", { hasText: /^(ISR에서|언클린) 선출/ }).waitFor();
});

test("steps with circled numbers keep their scenes when the form adds one, and the figure opens on the chosen side and scene", async (t) => {
  const { page } = await open(t, { hash: "" });
  await page.getByTestId("start-post").click();
  await write(page, "① First.\n② Last.\n\n```hw\nscenario two-crashes\n```");
  const figure = page.frameLocator("iframe").locator("highwater-figure");
  for (const section of ["Scenes", "Connect to the text"]) await page.locator("summary:visible", { hasText: section }).click();
  await page.getByLabel("② Last").selectOption("7");
  await page.locator("[name=side]:visible").selectOption("Kafka 0.11");
  await page.locator("[name=event]:visible").selectOption({ index: 1 });
  assert.equal(await page.getByLabel("② Last").inputValue(), "8");
  await page.locator("[name=opening]:visible").selectOption("3");
  await page.locator("[name=title]:visible").fill("The record stays");
  await page.keyboard.press("Tab");
  const saved = await publish(t, page, (await savedNote(page, "Link or file", "Save HTML")).content.toString());
  await saved.locator(".dots[aria-label^='Scene 3 of 8']").waitFor();
  await saved.locator("[aria-pressed=true]", { hasText: "Kafka 0.11" }).waitFor();
  await saved.locator("highwater-figure", { hasText: "The record stays" }).waitFor();
  assert.equal(await saved.getByRole("listitem").last().evaluate((item) => getComputedStyle(item).listStyleType), "none");
  // The second press comes after the reader has selected the other side.
  for (let press = 0; press < 2; press += 1) {
    await saved.getByRole("listitem").last().click({ position: { x: 2, y: 8 } });
    await saved.locator("li[aria-current]").waitFor();
    await saved.getByRole("button", { name: "Kafka 0.11", pressed: true }).waitFor();
    await saved.getByRole("button", { name: "Kafka 0.10" }).click();
    assert.equal(await saved.locator("li[aria-current]").count(), 0);
  }
  assert.equal(await figure.count(), 1);
});

test("a name that is being typed stays when the preview reports a scene", async (t) => {
  const { page } = await open(t, { hash: "" });
  await page.getByTestId("start-post").click();
  await write(page, "```hw\nscenario two-crashes\n```");
  const figure = page.frameLocator("iframe").locator("highwater-figure");
  await figure.locator(".go").waitFor();
  await page.getByLabel("Brokers 1").fill("A");
  await page.evaluate(() => void (globalThis.reported = new Promise((resolve) => addEventListener("message", () => setTimeout(resolve)))));
  await figure.evaluate((element) => element.choose(1));
  await page.evaluate(() => globalThis.reported);
  assert.equal(await page.getByLabel("Brokers 1").inputValue(), "A");
});

test("steps in a drawn box become a list, a name with a space is linked, and a post without a heading gets a title", async (t) => {
  const { page } = await open(t, { hash: "" });
  await page.getByTestId("start-post").click();
  const boxes = "┌─ Round 1 ──┐\n│ ① The leader has my record. │\n│      + its HW │\n│ ② A fetch. │\n└──┘\n   ↑ One remark,\n     in two lines.\n┌─ Round 2 ──┐\n│ ③ The HW moves. │\n└──┘";
  await write(page, `A post.\n\n${boxes}`);
  await page.keyboard.press("ArrowUp");
  await page.getByTestId("insert-figure").click();
  await page.locator(".choice", { hasText: "hw-timeline-100" }).click();
  assert.match(await written(page), /┘\n\n```hw/);
  await page.getByLabel("Records 1").fill("my record");
  await page.keyboard.press("Tab");
  await page.getByText("Connect to the text").click();
  for (const [index, step] of ["①", "②", "③"].entries()) await page.getByLabel(step).selectOption(String(index + 2));
  assert.equal(await page.locator(".items select").count(), 3);
  await page.getByRole("button", { name: "Link the names" }).click();
  await page.getByLabel("Title of the post").fill("Two rounds");
  await page.keyboard.press("Enter");
  await page.getByLabel("Title of the post").waitFor({ state: "hidden" });
  const saved = await publish(t, page, (await savedNote(page, "Link or file", "Save HTML")).content.toString());
  assert.equal(await saved.locator("h1").innerText(), "Two rounds");
  assert.deepEqual(await saved.locator("li").allInnerTexts().then((items) => items.map((item) => item.replace(/\s+/g, " "))), [
    "① The leader has my record. (scene 2) + its HW", "② A fetch. (scene 3) ↑ One remark, in two lines.", "③ The HW moves. (scene 4)",
  ]);
  await saved.getByRole("link", { name: "(scene 3)" }).click();
  await saved.getByRole("link", { name: "my record" }).hover();
  await saved.locator(".c.pointed").nth(1).waitFor();
});

test("a step returns to the settings whose scenes it counts", async (t) => {
  const { page } = await open(t);
  const script = `<script src="${new URL("figure.js", page.url()).href}" defer></script>`;
  const post = await publish(t, page, `<html lang="en">${script}<li><a href="#scene-2">Step</a></li><highwater-figure scenario="acks-and-a-crash" controls="acks"></highwater-figure>`);
  await post.getByRole("button", { name: "1", exact: true }).click();
  await post.locator("[data-run=now]").waitFor();
  await post.locator("highwater-figure").evaluate((figure) => figure.go(2));
  assert.equal(await post.locator("li[aria-current]").count(), 0);
  await post.getByRole("link", { name: "Step" }).click();
  await post.locator("li[aria-current]").waitFor();
  assert.equal(await post.locator("[data-run=now]").count(), 0);
});

test("a line between two steps stays outside them", async (t) => {
  const { page } = await open(t, { hash: "" });
  await page.getByTestId("start-post").click();
  await write(page, "1. A step that\nis wrapped.\n2. The leader writes.\n[Second round]\n3. The follower fetches.\n\n```hw\nscenario hw-timeline-100\n```");
  await page.getByText("Connect to the text").click();
  await page.locator(".items select").last().selectOption("3");
  const preview = page.frameLocator("iframe");
  await preview.locator("main > p", { hasText: "[Second round]" }).waitFor();
  assert.deepEqual(await preview.locator("li").allInnerTexts(), ["A step that\nis wrapped.", "The leader writes.", "The follower fetches. (scene 3)"]);
});

test("a phrase lights up only its own record when the names are shortened", async (t) => {
  const { page } = await open(t);
  const script = `<script src="${new URL("figure.js", page.url()).href}" defer></script>`;
  const [first, second] = ["order_confirmation1", "order_confirmation11"];
  const text = `scenario s\ncluster kafka=4.4 brokers=2\ntopic t rf=2\nproduce ${first}\nproduce ${second}\nuntil acked ${second}\nsay en "Done."`;
  const post = await publish(t, page, `<html lang="en">${script}<a href="#record-${second}">Record</a><highwater-figure scene="99">${text}</highwater-figure>`);
  await post.locator(".c > text", { hasText: /…1$/ }).first().waitFor();
  await post.getByRole("link", { name: "Record" }).focus();
  assert.deepEqual((await post.locator(".c.pointed > text").allTextContents()).map((label) => label.split("…")[1]), ["11", "11"]);
});
