// <highwater-play> on another site, as release 5028681 documented it.

import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { useBrowser } from "./browser.mjs";
import { position } from "./reader.mjs";
import { serve } from "./serve.mjs";

const { open } = useBrowser({ prefix: "/highwater/" });

async function openPost(t, body, options) {
  const { page } = await open(t, { path: "en/library.html", started: false, expectProblems: true, width: 784, ...options });
  const script = `<script src="${new URL("../embed.js", page.url())}"></script>`;
  const folder = await mkdtemp(join(tmpdir(), "highwater-post-"));
  await writeFile(join(folder, "index.html"), `<!doctype html><title>A post</title>${script}${body}${script}`);
  const blog = await serve(folder);
  t.after(() => Promise.all([blog.close(), rm(folder, { recursive: true })]));
  await page.goto(blog.url);
  const frame = page.locator("iframe").first().contentFrame();
  await frame.getByTestId("diagram").waitFor();
  return { page, frame };
}

test("attributes select the run, also when they change", async (t) => {
  const { page, frame } = await openPost(t, `<highwater-play scenario="kip101-loss" settings="gen=kip101&rf=4" start="12" lang="en" theme="dark" title="Loss"></highwater-play>`);
  assert.equal(await page.locator("iframe").getAttribute("title"), "Loss");
  assert.equal(await frame.getByTestId("rf").inputValue(), "4");
  assert.equal(await position(frame), 12);
  assert.equal(await frame.locator("html[lang=en][data-theme=dark]").count(), 1);
  await page.locator("highwater-play").evaluate((element) => element.setAttribute("settings", "rf=2"));
  assert.equal(await frame.getByTestId("rf").inputValue(), "2");
});

test("a scenario between the tags plays", async (t) => {
  const { frame } = await openPost(t, `<highwater-play lang="en">
scenario mine
cluster brokers=2 generation=hw
topic t rf=2
produce m1
until acked m1
</highwater-play>`);
  assert.equal(await frame.getByTestId("rf").inputValue(), "2");
  await frame.getByTestId("step").click();
  assert.ok((await position(frame)) > 0);
});

for (const width of [390, 784]) {
  test(`the frame takes the height of its content at ${width} px`, async (t) => {
    const { page, frame } = await openPost(t, `<highwater-play height="210"></highwater-play>`, { width });
    await page.frames().at(-1).waitForFunction(() => innerHeight > 210 && document.documentElement.scrollHeight <= innerHeight);
    assert.ok(await frame.getByTestId("min-isr").isVisible());
    assert.ok(await page.getByRole("link", { name: "Highwater ↗" }).isHidden());
  });
}

test("an element far below the screen loads when it is scrolled to", async (t) => {
  const { page } = await openPost(t, `<highwater-play></highwater-play><div style="height:5000px"></div><highwater-play></highwater-play>`);
  const last = page.locator("iframe").last();
  assert.equal(await last.getAttribute("src"), null);
  await page.locator("highwater-play").last().scrollIntoViewIfNeeded();
  await last.contentFrame().getByTestId("diagram").waitFor();
});
