// A smoke test in an installed Firefox, through WebDriver BiDi.
//
//   npm --prefix web run firefox -- DIST FIREFOX_BINARY [SCREENSHOT.png]

import assert from "node:assert/strict";
import { resolve } from "node:path";

import { firefox } from "playwright-core";

import { EMBEDDING_PAGE, Host } from "./host.ts";

const [dist, executablePath, screenshot] = process.argv.slice(2).map((path) => resolve(process.env.INIT_CWD ?? ".", path));
if (!executablePath) throw new Error("usage: firefox.ts DIST FIREFOX_BINARY [SCREENSHOT.png]");

const host = await Host.start(dist);
const browser = await firefox.launch({ channel: "moz-firefox", executablePath });
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));

  await page.goto(`${host.url}index.html?lang=en`);
  const diagram = page.getByTestId("diagram");
  await diagram.getByText("HW 2").first().waitFor();
  await diagram.getByRole("button", { name: /crash broker 0/i }).click();
  await diagram.getByText("leader · epoch 1").waitFor();
  await page.getByTestId("rf").press("End");
  await diagram.getByText("Broker 4", { exact: true }).waitFor();
  await page.getByTestId("advice").waitFor();
  if (screenshot) await page.screenshot({ path: screenshot });

  for (const path of ["en/learn.html", EMBEDDING_PAGE]) {
    await page.goto(host.url + path);
    await page.locator("highwater-figure .go").first().click();
    await page.locator(".dots .was, .say .choices").first().waitFor();
  }

  await page.goto(`${host.url}before.html`);
  await page.locator("#example").click();
  await page.locator("#answer h2").waitFor();
  assert.deepEqual(errors, []);
  console.log(`Firefox ${browser.version()}: the playground, figures and before.html work`);
} finally {
  await browser.close();
  host.close();
}
