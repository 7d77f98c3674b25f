// A smoke test in an installed Firefox, which Playwright can't drive.
//
//   npm --prefix web run firefox -- DIST FIREFOX_BINARY [SCREENSHOT.png]

import assert from "node:assert/strict";
import { resolve } from "node:path";

import { launch } from "puppeteer-core";

import { EMBEDDING_PAGE, Host } from "./host.ts";

const [dist, executablePath, screenshot] = process.argv.slice(2).map((path) => resolve(process.env.INIT_CWD ?? ".", path));
if (!executablePath) throw new Error("usage: firefox.ts DIST FIREFOX_BINARY [SCREENSHOT.png]");

const host = await Host.start(dist);
const browser = await launch({ browser: "firefox", executablePath, defaultViewport: { width: 1366, height: 768 } });
try {
  const page = await browser.newPage();
  const errors: unknown[] = [];
  page.on("pageerror", (error) => errors.push(error));
  const diagramShows = (text: string) =>
    page.waitForFunction((text) => document.querySelector("[data-testid=diagram]")?.textContent.includes(text), {}, text);

  await page.goto(`${host.url}index.html?lang=en&details=1#playground`);
  await diagramShows("HW 5");
  await page.click("[data-testid=power-0]");
  await diagramShows("epoch 1");
  await page.focus("[data-testid=rf]");
  await page.keyboard.press("End");
  await diagramShows("Broker 4");
  await page.waitForSelector("[data-testid=tradeoff]");
  if (screenshot) await page.screenshot({ path: screenshot });

  for (const path of ["en/learn.html", EMBEDDING_PAGE]) {
    await page.goto(host.url + path);
    await page.waitForFunction(() => document.querySelector("highwater-figure")?.state);
    await page.click("highwater-figure >>> .go");
    await page.waitForFunction(() => document.querySelector("highwater-figure")?.state?.scene === 2);
  }

  await page.goto(`${host.url}before.html`);
  await page.click("#example");
  await page.waitForSelector("#answer h2");
  assert.deepEqual(errors, []);
  console.log(`${await browser.version()}: the playground, figures and before.html work`);
} finally {
  await browser.close();
  host.close();
}
