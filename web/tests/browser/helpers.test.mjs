// The helpers themselves: a watcher that sees nothing would let every other test pass.

import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { violations } from "./axe.mjs";
import { launch, openPage } from "./browser.mjs";
import { pagePool } from "./pool.mjs";
import { serve } from "./serve.mjs";

let folder;
let browser;
let server;

before(async () => {
  folder = await mkdtemp(join(tmpdir(), "highwater-e2e-"));
  [browser, server] = await Promise.all([launch(), serve(folder, { prefix: "/here/" })]);
});

after(async () => {
  await browser.close();
  await server.close();
  await rm(folder, { recursive: true });
});

/** Opens a page with this body and returns what was reported until it had loaded. */
async function problemsOf(t, body) {
  const icon = `<link rel="icon" href="data:," />`;
  await writeFile(join(folder, "index.html"), `<!doctype html><title>x</title>${icon}${body}`);
  const opened = await openPage(browser, server.url, { path: "", started: false });
  t.after(opened.close);
  await opened.page.waitForLoadState("networkidle");
  return opened;
}

test("console errors, exceptions, missing files and other hosts are problems", async (t) => {
  const cases = [
    [`<script>console.error("written")</script>`, /console: written/],
    [`<script>throw new Error("thrown by the page")</script>`, /thrown: .*thrown by the page/],
    [`<img src="missing.png" alt="" />`, /console: .*404/],
    [`<script src="missing.js"></script>`, /console: .*404.*missing\.js/],
    [`<script type="module">import("./missing.js").catch(() => {})</script>`, /console: .*404.*missing\.js/],
    [`<link rel="stylesheet" href="missing.css" />`, /console: .*missing\.css/],
    [`<script>fetch("missing.wasm")</script>`, /console: .*404.*missing\.wasm/],
    [`<script>new Worker("missing.js")</script>`, /missing\.js/],
    [`<img src="http://127.0.0.1:9/x.png" alt="" />`, /another host: http:\/\/127\.0\.0\.1:9/],
  ];
  for (const [body, expected] of cases) {
    const { problems } = await problemsOf(t, body);
    assert.ok(problems.some((line) => expected.test(line)), `${body}: ${JSON.stringify(problems)}`);
  }
});

test("a clean page has no problems", async (t) => {
  const { problems } = await problemsOf(t, `<p>fine</p><script>console.log("fine")</script>`);
  assert.deepEqual(problems, []);
});

/** Opens `/` on a server whose responses `respond` writes. */
async function openServed(t, respond) {
  const own = createServer((request, response) => {
    response.writeHead(200, { "content-type": "text/html; charset=utf-8" });
    response.write(`<!doctype html><title>x</title><link rel="icon" href="data:," />`);
    respond(request.url, response);
  });
  await once(own.listen(0, "127.0.0.1"), "listening");
  t.after(() => own.close().closeAllConnections());
  const failed = [];
  const prepare = (page) => page.on("requestfailed", (request) => failed.push(request.failure().errorText));
  const opened = await openPage(browser, `http://127.0.0.1:${own.address().port}`, { path: "", started: false, prepare });
  t.after(opened.close);
  return { ...opened, failed };
}

test("a page that redirects before it has been downloaded has no problems", async (t) => {
  const { page, problems, failed } = await openServed(t, (path, response) => {
    if (path === "/") response.write(`<script>location.replace("translation")</script>`);
    else response.end("<h1>translation</h1>");
  });
  await page.getByRole("heading").waitFor();
  assert.deepEqual(failed, ["net::ERR_ABORTED"]);
  assert.deepEqual(problems, []);
});

test("a response that the server cuts off is a problem", async (t) => {
  const { page, problems } = await openServed(t, (path, response) => {
    if (path === "/") response.end();
    else response.write("", () => response.destroy());
  });
  await Promise.all([page.waitForEvent("requestfailed"), page.evaluate(() => fetch("part").then((part) => part.text()).catch(() => {}))]);
  assert.ok(problems.some((line) => /^failed: .*\/part net::/.test(line)), JSON.stringify(problems));
});

/** The options of `openPage` for a new pool. */
async function pooled() {
  await writeFile(join(folder, "index.html"), "<!doctype html><title>served</title>");
  await writeFile(join(folder, "icon.svg"), '<svg xmlns="http://www.w3.org/2000/svg"/>');
  return { path: "", started: false, pool: pagePool(browser) };
}

test("a reused page keeps no route, script, storage, permission or tab of the test before", async () => {
  const options = await pooled();
  const state = async ({ page }) => [
    ...await page.evaluate(async () => {
      const { state } = await navigator.permissions.query({ name: "clipboard-read" });
      return [document.title, "injected" in window, localStorage.length, (await indexedDB.databases()).length, state === "granted"];
    }),
    page.context().pages().length,
  ];
  const prepare = async (page) => {
    await page.route("**/", (route) => route.fulfill({ contentType: "text/html", body: "<title>routed</title>" }));
    await page.addInitScript(() => (window.injected = localStorage.key1 = "yes"));
    await page.context().grantPermissions(["clipboard-read"]);
    await page.context().newPage();
  };
  const first = await openPage(browser, server.url, { ...options, prepare });
  await first.page.evaluate(() => new Promise((resolve) => (indexedDB.open("notes").onsuccess = () => resolve())));
  assert.deepEqual(await state(first), ["routed", true, 1, 1, true, 2]);
  await first.close();
  const second = await openPage(browser, server.url, options);
  assert.ok(second.page === first.page);
  assert.deepEqual(await state(second), ["served", false, 0, 0, false, 1]);
});

test("a page whose clock was held is reused only with a held clock, which runs until the page has loaded", async () => {
  const options = await pooled();
  await writeFile(join(folder, "timer.html"), `<!doctype html><div id="app"></div><script>setTimeout(() => (app.innerHTML = "<p>started"), 20)</script>`);
  const pages = [];
  for (const held of [true, false, true]) {
    const { page, close } = await openPage(browser, server.url, { ...options, path: "timer.html", started: true, held });
    const before = await page.evaluate(() => Date.now());
    await page.waitForTimeout(20);
    assert.equal(await page.evaluate(() => Date.now()) === before, held);
    pages.push(page);
    await close();
  }
  assert.deepEqual(pages.map((page) => pages.indexOf(page)), [0, 1, 0]);
});

test("axe names a button without a name", async (t) => {
  const { page } = await problemsOf(t, "<main><button></button></main>");
  const found = await violations(page);
  assert.ok(found.some((text) => text.includes("button-name")), found.join("\n"));
});

test("the server serves its folder only", async () => {
  const status = async (path) => (await fetch(new URL(path, server.url))).status;
  assert.equal(await status("/here/"), 200);
  assert.equal(await status("/here/none.js"), 404);
  assert.equal(await status("/elsewhere/index.html"), 404);
  assert.equal(await status("/here/..%2f..%2fetc%2fhostname"), 404);
  assert.equal(await status("/here/%zz"), 404);
});
