// Drives an installed Firefox or WebKitGTK through one interface. Playwright can drive only its own builds of them.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";

import puppeteer from "puppeteer-core";

import { BROWSER_ENV } from "./browser.mjs";

const TIMEOUT_MS = 60_000;
const WINDOW = { width: 1366, height: 900 };

/** WebDriver's codes for the keys that move a slider. */
const KEYS = { End: "\uE010", Home: "\uE011", ArrowLeft: "\uE012", ArrowRight: "\uE014" };

const onPath = (name) => process.env.PATH.split(delimiter).map((folder) => join(folder, name)).find(existsSync);
const FIREFOX = process.env.FIREFOX || onPath("firefox") || onPath("firefox-esr");

/** Each has a `name`, a `skip` for the options of its test, and `launch()`, whose page the caller closes. */
export const ENGINES = [
  engine("Firefox", startFirefox, !FIREFOX && "Firefox (Debian: firefox-esr), or name it in $FIREFOX"),
  engine("WebKitGTK", startWebKit, !["WebKitWebDriver", "Xvfb"].every(onPath) && "WebKitWebDriver and Xvfb (Debian: webkit2gtk-driver xvfb)"),
];

function engine(name, start, missing) {
  return {
    name,
    // `cargo xtask test` repeats a reason with "SKIPPED" in its summary.
    skip: missing && process.env.HIGHWATER_BROWSERS !== "required" && `tests in ${name}: SKIPPED. Install ${missing}`,
    async launch() {
      if (missing) throw new Error(`install ${missing}`);
      const cleanups = [];
      const close = async () => {
        while (cleanups.length > 0) await cleanups.pop()();
      };
      try {
        const home = await mkdtemp(join(tmpdir(), "highwater-browser-"));
        cleanups.push(() => rm(home, { recursive: true, force: true, maxRetries: 5 }));
        return { ...pageOf(await start(home, cleanups)), close };
      } catch (error) {
        await close();
        throw error;
      }
    },
  };
}

/** Functions run in the page, and may be async. Their arguments and results are JSON; `find` returns an element, or nothing yet. */
function pageOf(driver) {
  const call = (fn, args) => `(${fn})(...${JSON.stringify(args)})`;
  async function element(find, args) {
    const found = call(find, args);
    await poll(found, () => driver.evaluate(`${found}?.getClientRects().length > 0 && !${found}.disabled`));
    await driver.evaluate(`void ${found}.scrollIntoView({ block: "center", behavior: "instant" })`);
    return found;
  }
  return {
    /** Uncaught errors so far. Only Firefox reports them. */
    errors: driver.errors ?? [],
    /** Loads an `http:` or `file:` URL. */
    open: (url) => driver.open(String(url)),
    evaluate: (fn, ...args) => driver.evaluate(call(fn, args)),
    /** Returns the first truthy result. */
    waitFor: (fn, ...args) => poll(call(fn, args), () => driver.evaluate(call(fn, args))),
    click: async (find, ...args) => driver.click(await element(find, args)),
    async press(key, find, ...args) {
      if (!KEYS[key]) throw new Error(`add ${key} to KEYS in engines.mjs`);
      await driver.evaluate(`${await element(find, args)}.focus()`);
      await driver.press(key);
    },
    screenshot: async (path) => writeFile(path, await driver.screenshot(), "base64"),
  };
}

async function poll(what, read) {
  for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await delay(100)) {
    const value = await read();
    if (value) return value;
  }
  throw new Error(`waited ${TIMEOUT_MS / 1000} s for ${what}`);
}

/** Keeps a browser's files in `home`, and keeps it from starting a session bus, which would outlive it. */
function environment(home) {
  const folders = ["HOME", "TMPDIR", "XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"].map((name) => [name, home]);
  return { ...BROWSER_ENV, ...Object.fromEntries(folders), DBUS_SESSION_BUS_ADDRESS: "disabled:", NO_AT_BRIDGE: "1" };
}

/** Returns a function that stops a detached child's process group. A shell does that at the end of its input, so also if Node is killed. */
function stopperFor(child, signal = "KILL") {
  const watcher = spawn("/bin/sh", ["-c", `read line; kill -s ${signal} -- -${child.pid}`], { detached: true, stdio: ["pipe", "ignore", "ignore"] });
  const exited = Promise.all([once(child, "exit"), once(watcher, "exit")]);
  return () => {
    watcher.stdin.end();
    return exited;
  };
}

async function startFirefox(home, cleanups) {
  const browser = await puppeteer.launch({
    browser: "firefox",
    executablePath: FIREFOX,
    userDataDir: home,
    env: environment(home),
    defaultViewport: WINDOW,
    timeout: TIMEOUT_MS,
    extraPrefsFirefox: {
      // Keeps Firefox's own services off the network.
      "network.dns.disabled": true,
      "network.proxy.type": 0,
      // Pages can otherwise read only the system's folders of fonts.
      "security.sandbox.content.read_path_whitelist": fileURLToPath(new URL("../../node_modules/", import.meta.url)),
    },
  });
  // If Firefox has crashed, it can't be asked to close.
  cleanups.push(stopperFor(browser.process()), () => browser.close().catch(() => {}));
  const page = await browser.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  return {
    errors,
    open: (url) => page.goto(url, { timeout: TIMEOUT_MS }),
    evaluate: (expression) => page.evaluate(expression),
    // A handle would fail if the page replaced the element before the click.
    async click(expression) {
      const { x, y, width, height } = await page.evaluate(`((it) => (it.scrollIntoView({ block: "center" }), it.getBoundingClientRect().toJSON()))(${expression})`);
      await page.mouse.click(x + width / 2, y + height / 2);
    },
    press: (key) => page.keyboard.press(key),
    screenshot: () => page.screenshot({ encoding: "base64" }),
  };
}

/** WebKitGTK has no headless mode. Xvfb picks a free display, and prints its number once it is ready. */
async function startDisplay(cleanups) {
  const args = ["-displayfd", "1", "-nolisten", "tcp", "-noreset", "-screen", "0", `${WINDOW.width}x${WINDOW.height}x24`];
  const xvfb = spawn("Xvfb", args, { detached: true, stdio: ["ignore", "pipe", "inherit"] });
  // On TERM it removes its socket.
  cleanups.push(stopperFor(xvfb, "TERM"));
  for await (const number of createInterface(xvfb.stdout)) return `:${number}`;
  throw new Error("Xvfb exited without opening a display");
}

async function freePort() {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

async function startWebKit(home, cleanups) {
  // Without a GPU, compositing only costs time.
  const env = { ...environment(home), DISPLAY: await startDisplay(cleanups), GDK_BACKEND: "x11", WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  const port = await freePort();
  const driver = spawn("WebKitWebDriver", [`--port=${port}`], { env, detached: true, stdio: ["ignore", "ignore", "pipe"] });
  cleanups.push(stopperFor(driver));
  let log = "";
  driver.stderr.on("data", (text) => (log += text));

  async function request(path, body) {
    try {
      const options = { method: body ? "POST" : "GET", body: JSON.stringify(body), signal: AbortSignal.timeout(TIMEOUT_MS) };
      const response = await fetch(`http://127.0.0.1:${port}/${path}`, options);
      const { value } = await response.json();
      if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
      return value;
    } catch (cause) {
      throw new Error(`WebKitWebDriver, ${path}: ${cause.message}\n${log}`, { cause });
    }
  }

  await poll("WebKitWebDriver to listen", () => request("status").catch((error) => {
    if (driver.exitCode !== null) throw error;
  }));
  const { sessionId } = await request("session", { capabilities: { alwaysMatch: { timeouts: { script: TIMEOUT_MS } } } });
  const command = (path, body) => request(`session/${sessionId}/${path}`, body);
  const evaluate = (expression) => command("execute/sync", { script: `return ${expression}`, args: [] });
  await command("window/rect", WINDOW);
  return {
    open: (url) => command("url", { url }),
    evaluate,
    async click(expression) {
      const [id] = Object.values(await evaluate(expression));
      await command(`element/${id}/click`, {});
    },
    press(key) {
      const actions = [{ type: "keyDown", value: KEYS[key] }, { type: "keyUp", value: KEYS[key] }];
      return command("actions", { actions: [{ type: "key", id: "keyboard", actions }] });
    },
    screenshot: () => command("screenshot"),
  };
}
