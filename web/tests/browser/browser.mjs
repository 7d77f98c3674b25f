// Opens the built page in Chromium and watches what it does wrong.
//
// A page that writes an error to the console, throws, asks for something that is not there, or
// talks to another host fails the test that opened it, whatever else the test looks at. What is
// allowed nevertheless is listed in ALLOWED with its reason.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { after } from "node:test";
import { fileURLToPath } from "node:url";

import { chromium } from "playwright-core";

import { pagePool } from "./pool.mjs";
import { serve } from "./serve.mjs";

/** The folder with the built page. `cargo xtask` names it; a person who runs node may do without. */
export const DIST = process.env.HIGHWATER_DIST ?? fileURLToPath(new URL("../../../dist", import.meta.url));

/** What a page may report without failing a test: `{ pattern: RegExp, reason: string }`. */
const ALLOWED = [
  { pattern: /^failed: .* net::ERR_ABORTED$/, reason: "leaving a page cancels its open requests; a missing file is still an error in the console" },
];

/** Nothing but the page itself shall use the network, the processor or the profile folder. */
const CHROMIUM_FLAGS = [
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--disable-software-rasterizer",
  // A second tab then finds the fonts loaded and the modules compiled.
  "--process-per-site",
  // Most pages close before optimizing their code would pay off, so only much hotter WebAssembly is optimized, and no JavaScript.
  // Without inlining, calls are not counted.
  "--js-flags=--wasm-tiering-budget=1000000000 --no-wasm-inlining --no-maglev --no-turbofan",
  // Replaces Playwright's list, of which the first three matter here. The other two prepare a frame or a process for each navigation.
  "--disable-features=AvoidUnnecessaryBeforeUnloadCheckSync,PaintHolding,ThirdPartyStoragePartitioning,RenderDocument,SpareRendererForSitePerProcess",
];

/** Without memory for tiles, Chromium lays a page out but draws no pixels, which only a screenshot needs. */
const WITHOUT_PIXELS = "--force-gpu-mem-available-mb=0";

/** As on GitHub Pages. A reused page then keeps its compiled scripts. */
const CACHING = { "cache-control": "max-age=600" };

/** For `useBrowser`: pages open on a scripted run in the detailed view, unless a test says otherwise. */
export const DETAILED = { defaults: { hash: "two-crashes", query: { view: "detailed" } } };

/** Matches once the playground has replaced its poster. */
export const STARTED = "#app:not(:has(.boot, .loading)) > *";

/** The environment of every browser. It hides the machine's fonts. */
export const BROWSER_ENV = { ...process.env, FONTCONFIG_FILE: fileURLToPath(new URL("fonts.conf", import.meta.url)) };

/** Starts Chromium: the one in $CHROME, else the one Debian installs. */
export function launch({ screenshots = true } = {}) {
  const executablePath = process.env.CHROME || ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync);
  return chromium.launch({ executablePath, args: screenshots ? CHROMIUM_FLAGS : [...CHROMIUM_FLAGS, WITHOUT_PIXELS], env: BROWSER_ENV });
}

/** The files of a group run in one process, where they share a browser with its pages, and a server, for equal options. */
const sharedBrowsers = new Map();
const sharedSites = new Map();

async function startSite({ screenshots, ...options }) {
  assert.ok(existsSync(DIST), `${DIST} is missing: cargo xtask build makes it`);
  const start = () => launch({ screenshots }).then((browser) => ({ browser, pool: pagePool(browser) }));
  return { ...(await sharedBrowsers.getOrInsertComputed(screenshots, start)), server: await serve(DIST, options) };
}

/** Returns a function that starts the site when a test first needs it. */
function lazySite(options) {
  let site;
  after(async () => {
    const started = await site;
    await started?.browser.close();
    await started?.server.close();
  });
  return () => (site ??= startSite(options));
}

/**
 * For the top level of a test file: one browser and one server for all its tests.
 *
 * @param {{ prefix?: string, headers?: object, screenshots?: boolean }} options `prefix` is the path under which the page is served.
 *   A screenshot is blank without `screenshots`.
 */
export function useBrowser({ prefix = "/", headers, screenshots = false, defaults } = {}) {
  const key = JSON.stringify([prefix, headers, screenshots]);
  if (!sharedSites.has(key)) sharedSites.set(key, lazySite({ prefix, screenshots, headers: { ...CACHING, ...headers } }));
  return {
    /** Opens the page for test `t`, which fails when the page reports a problem. A loop calls `close`, so that it can reuse one page. */
    async open(t, options = {}) {
      const { browser, server, pool } = await sharedSites.get(key)();
      const opened = await openPage(browser, server.url, { pool, ...defaults, ...options });
      let reported;
      const close = () => {
        // Closing cuts off requests that are still under way: no fault of the page.
        reported ??= [...opened.problems];
        return opened.close();
      };
      t.after(async () => {
        await close();
        if (!options.expectProblems) assert.deepEqual(reported, [], "what the page reported");
      });
      return { ...opened, close };
    },
  };
}

/**
 * Opens the page at `url` and waits until it has started.
 *
 * @param {object} options
 * @param {string} [options.path] the page within the site, by default the running cluster with Details open.
 *   With `""` it is the front page as a newcomer gets it.
 * @param {string} [options.hash] what follows `#`, without it
 * @param {string} [options.lang] `ko` or `en`, passed on as `?lang=`
 * @param {Record<string, string>} [options.query] further query parameters
 * @param {string} [options.locale] what the browser speaks, Korean by default
 * @param {"light" | "dark"} [options.theme] what the system prefers
 * @param {"reduce" | "no-preference"} [options.motion] what the system prefers
 * @param {number} [options.width]
 * @param {number} [options.height]
 * @param {boolean} [options.touch] a device with a touch screen
 * @param {boolean} [options.javaScript] off for readers who switched it off
 * @param {boolean} [options.started] whether to wait until the page has started
 * @param {"load" | "domcontentloaded"} [options.waitUntil] the event that ends the navigation
 * @param {boolean} [options.held] time stands still on the page, and goes on by `page.clock.runFor` alone
 * @param {Function} [options.pool] where the page comes from; with `null`, it is a fresh profile
 * @param {boolean} [options.expectProblems] for tests of what goes wrong
 * @param {(page: import("playwright-core").Page) => Promise<void>} [options.prepare] runs before
 *   the page is loaded
 */
export async function openPage(browser, url, options = {}) {
  const { theme = "light", motion = "reduce", width = 1280, height = 800 } = options;
  const { touch = false, javaScript = true, started = true, locale = "ko-KR" } = options;
  const isFresh = !options.pool || !javaScript;
  const use = { blank: `${url}icon.svg`, held: Boolean(options.held) };
  const take = (context) => (isFresh ? freshPage(browser, context) : options.pool(context, use));
  const { page, close } = await take({
    colorScheme: theme,
    hasTouch: touch,
    javaScriptEnabled: javaScript,
    locale,
    reducedMotion: motion,
    viewport: { width, height },
  });
  const problems = watch(page, new URL(url).origin);
  await options.prepare?.(page);
  if (options.held) await hold(page);
  await page.goto(address(url, options), { waitUntil: options.waitUntil });
  if (started) await page.locator(STARTED).first().waitFor();
  if (options.held) await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 2_000);
  return { page, problems, close };
}

async function freshPage(browser, options) {
  const context = await browser.newContext(options);
  return { page: await context.newPage(), close: () => context.close() };
}

/** Takes the clock out of the page's hands. */
async function hold(page) {
  await page.clock.install();
  // The clock of a reused page is still paused.
  await page.clock.resume();
  // The held clock numbers its frames beyond the 32 bits that browsers stay within.
  await page.addInitScript(() => {
    const { requestAnimationFrame: ask, cancelAnimationFrame: cancel } = window;
    const asked = [0];
    window.requestAnimationFrame = (callback) => asked.push(ask(callback)) - 1;
    window.cancelAnimationFrame = (frame) => cancel(asked[frame]);
  });
}

function address(url, { path, hash, lang, query = {} }) {
  const result = new URL(path ?? `workbench.html?details=1${query.challenge ? "" : "#playground?kafka=4.4"}`, url);
  for (const [key, value] of Object.entries({ ...query, ...(lang && { lang }) })) {
    result.searchParams.set(key, value);
  }
  if (hash) result.hash = hash;
  return result.href;
}

/** Everything the page does wrong, as one line each, growing while the page lives. */
function watch(page, origin) {
  const problems = [];
  const report = (line) => {
    if (!ALLOWED.some(({ pattern }) => pattern.test(line))) problems.push(line);
  };
  page.on("console", (message) => {
    if (message.type() === "error") report(`console: ${message.text()} (${message.location().url})`);
  });
  page.on("pageerror", (error) => report(`thrown: ${error.stack ?? error}`));
  page.on("requestfailed", (request) => report(`failed: ${request.url()} ${request.failure()?.errorText}`));
  page.on("request", (request) => {
    const asked = new URL(request.url());
    const isOurs = asked.origin === origin || ["data:", "blob:"].includes(asked.protocol);
    if (!isOurs) report(`another host: ${asked.href}`);
  });
  return problems;
}
