// Formatted text that is pasted into the Write page.

import assert from "node:assert/strict";
import { test } from "node:test";

import { download, publish, WRITE, write, written } from "./author.mjs";
import { useBrowser } from "./browser.mjs";
import { PHOTOS } from "../support/photos.mjs";

const { open } = useBrowser(WRITE);

const POST = `<h1>복제</h1><p><b>경계(boundary)</b>입니다. <a href="https://example.org/kip">KIP</a></p>
<img alt="구성" src="data:image/png;base64,${PHOTOS["photo.png"].toString("base64")}"><ol><li>하나</li><li>둘</li></ol>
<table><tr><th>a</th></tr><tr><td>b</td></tr></table><pre><code class="language-sh">ls\n  cd</code></pre><canvas aria-label="그래프"></canvas><p>끝</p>`;

const MARKDOWN = "# 복제\n\n**경계(boundary)**입니다. [KIP](https://example.org/kip)\n\n![구성](image.png)\n\n1. 하나\n2. 둘\n\n| a |\n| - |\n| b |\n\n```sh\nls\n  cd\n```\n\n끝";

/** Copies a whole page, as its reader does. */
async function copyPost(t, page) {
  const post = await publish(t, page, POST);
  await post.keyboard.press("ControlOrMeta+A");
  await post.keyboard.press("ControlOrMeta+C");
  await page.bringToFront();
}

const savedText = async (page) => (await download(page, "Save Markdown")).content.toString();

test("a copied web page becomes Markdown with its image, and the page says what was left out", async (t) => {
  const { page } = await open(t, { hash: "", pool: null });
  await copyPost(t, page);
  await page.getByTestId("start-post").click();
  await page.keyboard.press("ControlOrMeta+V");
  await page.getByTestId("notice").getByText("Drawings that are left out: 1 (“그래프”).").waitFor();
  await page.getByText("No problems").waitFor();
  await page.locator("[data-testid=save-state]", { hasText: /^Saved/ }).waitFor();
  await page.reload();
  await page.frameLocator("iframe").locator("img[src^=data]").evaluate((image) => image.decode());
  assert.equal(await savedText(page), MARKDOWN);

  // A code block takes the plain text.
  await write(page, "```\n\n```");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("ControlOrMeta+V");
  assert.match(await written(page), /^```\n복제\n/);
});

test("a web page that is pasted into a scenario keeps its formatting as a note", async (t) => {
  const { page } = await open(t, { pool: null });
  await copyPost(t, page);
  await page.getByTestId("editor").press("ControlOrMeta+V");
  await page.getByRole("button", { name: "Open it as a note" }).click();
  await page.frameLocator("iframe").locator("img[src^=data]").waitFor();
  assert.equal(await savedText(page), MARKDOWN);
});
