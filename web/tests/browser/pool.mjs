// Keeps the pages of finished tests for later ones. A new context starts a process, which has to load the fonts again.

/** The effects of these methods can't be undone, so a page is not reused after one of them. */
const LASTING = ["newCDPSession", "setDefaultTimeout", "setOffline"];

/** Passes the result of each call of these methods to `onCall`. */
function observe(target, names, onCall) {
  for (const name of names.filter((name) => name in target)) {
    const method = target[name].bind(target);
    target[name] = (...args) => {
      const result = method(...args);
      onCall(result);
      return result;
    };
  }
}

/** Runs in the page. */
async function clearStorage() {
  for (const storage of [localStorage, sessionStorage]) storage.clear();
  for (const { name } of await indexedDB.databases()) {
    await new Promise((resolve) => (indexedDB.deleteDatabase(name).onsuccess = resolve));
  }
}

export function pagePool(browser) {
  const idle = [];

  async function create(kind, options) {
    const context = await browser.newContext(options);
    const entry = { kind, page: await context.newPage(), isReusable: true, scripts: [] };
    for (const target of [context, entry.page]) {
      observe(target, ["addInitScript"], (script) => entry.scripts.push(script));
      observe(target, LASTING, () => (entry.isReusable = false));
    }
    return entry;
  }

  async function release(entry, blank) {
    const { page } = entry;
    const context = page.context();
    if (!entry.isReusable || page.isClosed()) return context.close();
    page.removeAllListeners();
    context.removeAllListeners("request");
    // Removing a route continues its open requests, so a handler that still reads its file would throw after the test.
    for (const target of [page, context]) await target.unrouteAll({ behavior: "ignoreErrors" });
    for (const other of context.pages()) if (other !== page) await other.close();
    await context.clearPermissions();
    for (const script of await Promise.all(entry.scripts.splice(0))) await script.dispose();
    await page.goto(blank);
    await page.evaluate(clearStorage);
    await page.mouse.move(-1, -1);
    idle.push(entry);
  }

  /**
   * Returns a page for the options of `browser.newContext`, and the function that gives it back.
   * `blank` is the address of a file without scripts, on the origin whose storage is cleared then.
   * Playwright's clock can't be removed from a page, so only `held` tests get such a page again.
   */
  return async function take(options, { blank, held }) {
    const { viewport, colorScheme, reducedMotion, ...fixed } = options;
    const kind = JSON.stringify({ ...fixed, held });
    const index = idle.findIndex((entry) => entry.kind === kind);
    const entry = index < 0 ? await create(kind, options) : idle.splice(index, 1)[0];
    await entry.page.setViewportSize(viewport);
    await entry.page.emulateMedia({ colorScheme, reducedMotion, forcedColors: "none", media: null });
    let released;
    return { page: entry.page, close: () => (released ??= release(entry, blank)) };
  };
}
