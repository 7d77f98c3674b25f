// Keeps the pages of finished tests for later ones. A new context starts a process, which has to load the fonts again.

/** A page is not reused once one of these has been called, since their effects outlast a navigation. */
const LASTING = ["addInitScript", "grantPermissions", "install", "newCDPSession", "newPage", "route", "setDefaultTimeout", "setOffline"];

/** `blank` is the address of a file without scripts, on the origin whose storage is cleared between tests. */
export function pagePool(browser, blank) {
  const idle = [];

  async function create(kind, options) {
    const context = await browser.newContext(options);
    const entry = { kind, page: await context.newPage(), isReusable: true };
    for (const target of [context, context.clock, entry.page]) {
      for (const name of LASTING.filter((name) => name in target)) {
        const method = target[name].bind(target);
        target[name] = (...args) => {
          entry.isReusable = false;
          return method(...args);
        };
      }
    }
    return entry;
  }

  async function release(entry) {
    const { page } = entry;
    if (!entry.isReusable || page.isClosed() || page.context().pages().length > 1) return page.context().close();
    page.removeAllListeners();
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
