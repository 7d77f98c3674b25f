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

test("a reused page keeps no route, script or storage of the test before", async () => {
  await writeFile(join(folder, "index.html"), "<!doctype html><title>served</title>");
  const options = { path: "", started: false, pool: pagePool(browser, server.url) };
  const state = ({ page }) => page.evaluate(() => [document.title, "injected" in window, localStorage.length]);
  const prepare = async (page) => {
    await page.route("**/", (route) => route.fulfill({ contentType: "text/html", body: "<title>routed</title>" }));
    await page.addInitScript(() => (window.injected = localStorage.key1 = "yes"));
  };
  const first = await openPage(browser, server.url, { ...options, prepare });
  assert.deepEqual(await state(first), ["routed", true, 1]);
  await first.close();
  const second = await openPage(browser, server.url, options);
  assert.ok(second.page === first.page);
  assert.deepEqual(await state(second), ["served", false, 0]);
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
