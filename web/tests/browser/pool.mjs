// Keeps the pages of finished tests for later ones. A new context starts a process, which has to load the fonts again.

/** The effects of these methods can't be undone, so a page is not reused after one of them. */
const LASTING = ["grantPermissions", "install", "newCDPSession", "newPage", "setDefaultTimeout", "setOffline"];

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

/** `blank` is the address of a file without scripts, on the origin whose storage is cleared between tests. */
export function pagePool(browser, blank) {
  const idle = [];

  async function create(kind, options) {
    const context = await browser.newContext(options);
    const entry = { kind, page: await context.newPage(), isReusable: true, scripts: [] };
    for (const target of [context, context.clock, entry.page]) {
      observe(target, ["addInitScript"], (script) => entry.scripts.push(script));
      observe(target, LASTING, () => (entry.isReusable = false));
    }
    return entry;
  }

  async function release(entry) {
    const { page } = entry;
    if (!entry.isReusable || page.isClosed() || page.context().pages().length > 1) return page.context().close();
    page.removeAllListeners();
    page.context().removeAllListeners("request");
    // Removing a route continues its open requests, so a handler that still reads its file would throw after the test.
    for (const target of [page, page.context()]) await target.unrouteAll({ behavior: "ignoreErrors" });
    for (const script of await Promise.all(entry.scripts.splice(0))) await script.dispose();
    await page.goto(blank);
    await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
    await page.mouse.move(-1, -1);
    idle.push(entry);
  }

  /** Returns a page for the options of `browser.newContext`, and the function that gives it back. */
  return async function take(options) {
    const { viewport, colorScheme, reducedMotion, ...fixed } = options;
    const kind = JSON.stringify(fixed);
    const index = idle.findIndex((entry) => entry.kind === kind);
    const entry = index < 0 ? await create(kind, options) : idle.splice(index, 1)[0];
    await entry.page.setViewportSize(viewport);
    await entry.page.emulateMedia({ colorScheme, reducedMotion, forcedColors: "none", media: null });
    let released;
    return { page: entry.page, close: () => (released ??= release(entry)) };
  };
}
