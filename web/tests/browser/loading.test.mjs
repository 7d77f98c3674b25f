// How the modules reach the browser, and what happens until they do.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { brotliDecompressSync, gunzipSync } from "node:zlib";

import { DIST, useBrowser } from "./browser.mjs";
import { serve } from "./serve.mjs";

const { open } = useBrowser();
const state = (page) => page.locator("highwater-figure").evaluate((figure) => figure.state);

/** The menu needs the module, which stored scenes don't. */
async function openMenu(page) {
  await page.locator(".more").click();
  await page.locator(".panel").waitFor();
}

/** Opens a page whose module, or another file, arrives only after `release()`. */
async function openDelayed(t, path, file = "**/*.wasm*") {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const prepare = (page) => page.context().route(file, (route) => released.then(() => route.continue()));
  // A withheld script, such as the stored scenes, can delay the load event.
  const { page } = await open(t, { path, prepare, started: false, waitUntil: "domcontentloaded" });
  return { page, release };
}

for (const [name, press] of Object.entries({
  click: (page) => page.locator(".early").click(),
  key: (page) => page.keyboard.press("ArrowRight"),
  call: (page) => page.locator("highwater-figure").evaluate((figure) => figure.go(2)),
})) {
  test(`a figure keeps a ${name} made before its scenes or its module arrive`, async (t) => {
    for (const [path, file] of [["en/two-crashes.html", "**/scenes/**"], ["en/two-crashes.html#settings=rf=4"]]) {
      const { page, release } = await openDelayed(t, path, file);
      await press(page);
      assert.equal(await state(page), null);
      release();
      await page.locator(".go").waitFor();
      assert.equal((await state(page)).scene, 2);
    }
  });
}

test("before.html keeps a press made before its module arrives", async (t) => {
  const { page, release } = await openDelayed(t, "before.html");
  await page.locator("#example").click();
  assert.ok(await page.locator("#answer").isHidden());
  release();
  await page.locator("#answer h2").waitFor();
});

test("before.html keeps a paste made before its module arrives", async (t) => {
  const { page, release } = await openDelayed(t, "before.html");
  await page.locator("#description").fill("Topic: early Partition: 0 Leader: 7 Replicas: 7 Isr: 7");
  release();
  await page.locator("#answer h2", { hasText: "early-0" }).waitFor();
});

test("a figure loads from another origin without CORS, even if its script is included twice", async (t) => {
  const other = await serve(DIST);
  t.after(other.close);
  const { page, problems } = await open(t, { path: "played/ack-lost.strict.html", started: false, expectProblems: true });
  await page.setContent(`<highwater-figure></highwater-figure>${`<script src="${other.url}figure.js"></script>`.repeat(2)}`);
  await page.locator(".go").click();
  assert.equal((await state(page)).scene, 2);
  await openMenu(page);
  assert.deepEqual(problems.filter((problem) => !problem.startsWith(`another host: ${other.url}`)), []);
});

test("a scenario's page runs from a disk", async (t) => {
  const path = pathToFileURL(join(DIST, "ko/two-crashes.html")).href;
  const { page, problems } = await open(t, { path, started: false, expectProblems: true });
  await page.locator(".go").click();
  assert.match((await state(page)).text, /[가-힣]/);
  await openMenu(page);
  assert.deepEqual(problems.filter((problem) => !problem.startsWith("another host: file:")), []);
});

for (const [name, path, blocked] of [
  ["a figure falls back to a script when it can't fetch its module", "en/two-crashes.html", /\.wasm/],
  ["offline.html needs no other file", "offline.html", (url) => url.pathname !== "/offline.html"],
]) {
  test(name, async (t) => {
    const prepare = (page) => page.route(blocked, (route) => route.abort());
    const { page } = await open(t, { path, prepare, started: false, expectProblems: true });
    await page.locator(".go").click();
    assert.equal((await state(page)).scene, 2);
    await openMenu(page);
  });
}

test("a worker answers an invalid request with an error that names the cause", async (t) => {
  const { page } = await open(t, { path: "before.html", started: false });
  for (const [service, request, cause] of [
    ["answers", { Check: { lang: "fr", scenario: "" } }, /unknown language `fr`/],
    ["explorer", { GoOn: 1 }, /no search/],
    ["cluster", { Check: { lang: "en", text: "" } }, /missing field `attachments`/],
  ]) {
    const response = await page.evaluate(async ([service, request]) => {
      const worker = new Worker(`worker.js?${service}`, { type: "module" });
      worker.postMessage(await WebAssembly.compileStreaming(fetch(service === "cluster" ? "cluster_bg.wasm" : "analysis_bg.wasm")));
      worker.postMessage(request);
      return new Promise((resolve) => (worker.onmessage = ({ data }) => resolve(data)));
    }, [service, request]);
    assert.match(response.Err, cause);
  }
});

test("the precompressed files equal their originals", () => {
  // No page loads api/ or a blog's script from the site. Stored scenes are gzip already.
  const names = readdirSync(DIST, { recursive: true }).filter((name) => /\.(wasm|js|css|html|svg)$/.test(name) && !/^(api\/|highwater-(ko|en)\.js|figure\/scenes\/)/.test(name));
  assert.ok(names.length > 400);
  const read = (name) => readFileSync(join(DIST, name));
  for (const name of names) {
    assert.ok(gunzipSync(read(`${name}.gz`)).equals(read(name)), name);
    assert.ok(brotliDecompressSync(read(`${name}.br`)).equals(read(name)), name);
  }
});

test("answers and Share's pictures are downloaded on first use, and again after a failure", async (t) => {
  let [requests, isOffline] = [0, true];
  const prepare = (page) => page.context().route(/analysis_bg\.wasm/, (route) => {
    requests += 1;
    return isOffline ? route.abort() : route.continue();
  });
  const { page } = await open(t, { lang: "en", hash: "two-crashes", prepare, expectProblems: true });
  await page.getByTestId("step").click();
  const picture = await page.getByTestId("diagram").getAttribute("aria-label");
  assert.equal(requests, 0);
  await page.getByTestId("why").click();
  await page.getByText("The download failed").waitFor();
  assert.ok(await page.getByText("Looking it up").isHidden());
  await page.getByTestId("lang-ko").click();
  await page.getByText("내려받지 못했습니다").waitFor();
  await page.getByTestId("lang-en").click();
  await page.getByText("The download failed").waitFor();
  await page.getByTestId("share").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("radio", { name: /GitHub/ }).check();
  await dialog.getByText("The download failed").first().waitFor();

  isOffline = false;
  await dialog.getByRole("button", { name: "Try again" }).first().click();
  await dialog.locator("img").first().waitFor();
  await page.keyboard.press("Escape");
  await page.getByTestId("answer").locator("h2").waitFor();
  assert.equal(await page.getByText("The download failed").count(), 0);
  assert.equal(await page.getByTestId("diagram").getAttribute("aria-label"), picture);
});

test("a search that could not be downloaded does not claim to be searching", async (t) => {
  const prepare = (page) => page.context().route(/analysis_bg\.wasm/, (route) => route.abort());
  const { page } = await open(t, { lang: "en", hash: "playground", width: 390, prepare, expectProblems: true });
  await page.getByTestId("find-worst").click();
  await page.getByText("The download failed").waitFor();
  assert.match(await page.getByTestId("searching").textContent(), /Searching/);
  assert.ok(await page.getByTestId("searching").isHidden());
});
