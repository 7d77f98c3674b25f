// Share saves a figure or a playground run as one HTML file.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { download, publish, SETUP } from "./author.mjs";
import { DIST, useBrowser } from "./browser.mjs";

const { open } = useBrowser({ defaults: { lang: "en", started: false } });

async function shareFigure(page) {
  await page.locator(".more").click();
  await page.locator(".panel [aria-haspopup]").click();
}

/** Opens a download from the disk. The test fails if it requests anything. */
async function openSaved(t, page, { name, content }) {
  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), content);
  const [saved, url, requests] = [await page.context().newPage(), pathToFileURL(join(folder, name)).href, []];
  saved.on("request", (request) => /^(data|blob):/.test(request.url()) || requests.push(request.url()));
  t.after(() => assert.deepEqual(requests, [url]));
  await saved.goto(url);
  await saved.locator(".go").waitFor();
  return saved;
}

async function assertSliderWorks(page) {
  await page.getByRole("slider", { name: "replication.factor" }).press("ArrowRight");
  await page.locator(".result", { hasText: "4× instead of 3×" }).waitFor();
}

test("three presses save a library figure, which plays from a disk and in a sandbox, and has a poster", async (t) => {
  const { page } = await open(t, { path: "en/two-brokers-down.html" });
  await shareFigure(page);
  const file = await download(page, "HTML file");
  t.diagnostic(`${file.content.length} bytes`);
  assert.ok(file.content.length <= statSync(join(DIST, "offline.html")).size);

  const saved = await openSaved(t, page, file);
  await assertSliderWorks(saved);
  await shareFigure(saved);
  assert.equal(await saved.locator("a").count(), 0, "it has no site to link to");
  const again = await openSaved(t, page, await download(saved, "HTML file"));
  assert.match(await again.locator(".say").innerText(), /4× instead of 3×/);

  const post = await publish(t, page, '<iframe sandbox="allow-scripts" width="768" height="430"></iframe><iframe sandbox></iframe>');
  await post.locator("iframe").evaluateAll((frames, html) => frames.forEach((frame) => (frame.srcdoc = html)), file.content.toString());
  await assertSliderWorks(post.frameLocator("iframe >> nth=0"));
  await post.frameLocator("iframe >> nth=1").getByRole("img", { name: "m1 is acknowledged once" }).waitFor();
});

test("an author's text stays text, and the file has the chosen sliders", async (t) => {
  const text = `</script></title></noscript><i id="x"><!-- {{a}} $& '한글'`;
  const source = `${SETUP}title ${JSON.stringify(text)}\ncontrols min\nsay ${JSON.stringify(text)}\nproduce m\n`;
  const { page } = await open(t, { path: "figure.html", hash: new URLSearchParams({ text: source }).toString() });
  await shareFigure(page);
  await page.getByRole("checkbox", { name: "replication.factor" }).check();
  await page.getByRole("checkbox", { name: "min.insync.replicas" }).uncheck();
  const saved = await openSaved(t, page, await download(page, "HTML file"));
  assert.deepEqual([await saved.title(), await saved.locator(".say").textContent(), await saved.locator("#x").count()], [text, text, 0]);
  assert.equal(await saved.getByRole("slider").count(), 1);
  await assertSliderWorks(saved);
});

test("the playground saves both of its runs, with the same result", async (t) => {
  const { page } = await open(t, { hash: "crash-mid-write?kafka=4.4", started: true });
  await page.getByRole("slider", { name: "replication.factor" }).press("ArrowLeft");
  await page.getByTestId("to-result").click();
  const result = page.locator(".result", { hasText: "Gain" });
  const expected = (await result.innerText()).replace(/\s+/g, " ");
  await page.getByTestId("share").click();
  const saved = await openSaved(t, page, await download(page, "HTML file"));
  const lines = await saved.locator(".result").allInnerTexts();
  assert.deepEqual(lines.map((line) => expected.includes(line.trim())), [true, true], `${lines} | ${expected}`);
  assert.equal(await saved.locator(".controls > *").count(), 4);
});

test("offline.html takes a figure's attributes from its address", async (t) => {
  const { page } = await open(t, { path: "offline.html", hash: "scenario=three-two-all&controls=rf" });
  await assertSliderWorks(page);
  assert.equal(await page.locator("select").inputValue(), "three-two-all");
});
