// `cargo xtask size`: visits the site in Chromium with an empty cache, and counts every response against a budget.

import { setTimeout as sleep } from "node:timers/promises";

import type { Page } from "playwright-core";

import { launch } from "./browser.ts";
import { EMBEDDING_PAGE, Host } from "./host.ts";

interface Visit {
  name: string;
  path: string;
  /** In kB of gzip; 1 kB is 1000 bytes. It is a multiple of 50, and a commit that raises it gives the reason. */
  budget: number;
  use: (page: Page) => Promise<void>;
  /** How many modules it loads, by default one. */
  moduleCount?: number;
}

async function useFigures(page: Page): Promise<void> {
  for (const figure of await page.locator("highwater-figure").all()) {
    await figure.scrollIntoViewIfNeeded();
    await figure.locator(".go").click();
    await figure.locator(".more").click();
    await figure.locator(".panel").waitFor();
  }
}

const waitForTable = (page: Page) => page.getByTestId("tradeoff").waitFor();

async function askAndSearch(page: Page): Promise<void> {
  await page.getByTestId("step").click();
  await page.getByTestId("why").click();
  await page.getByTestId("answer").locator("h2").waitFor();
  await page.getByTestId("show-more").selectOption("breaking");
  await page.getByTestId("search").click();
  await page.getByTestId("search-answer").locator("h3").waitFor();
}

async function assessExample(page: Page): Promise<void> {
  await page.locator("#example").click();
  await page.locator("#answer h2").waitFor();
}

async function share(page: Page): Promise<void> {
  await page.getByTestId("share").click();
  await page.getByRole("dialog").waitFor();
}

async function sharePicture(page: Page): Promise<void> {
  await share(page);
  await page.getByRole("dialog").getByRole("radio", { name: /GitHub/ }).check();
  await page.getByRole("dialog").locator("img").first().waitFor();
}

async function previewNote(page: Page): Promise<void> {
  await page.locator(".templates summary").click();
  await page.getByTestId("new-note").click();
  await page.getByTestId("insert-figure").click();
  await page.locator(".picker > div button").first().click();
  await page.frameLocator("iframe").locator(".go").waitFor();
}

async function search(page: Page): Promise<void> {
  await page.getByRole("searchbox").fill("리밸런스");
  await page.locator(".results a").first().waitFor();
}

// In Korean, whose catalog is the larger one.
const VISITS: Visit[] = [
  { name: "Learn's first part, every figure", path: "learn.html", budget: 1250, use: useFigures },
  { name: "scenario page", path: "ko/two-crashes.html", budget: 1200, use: useFigures },
  { name: "figure on another site", path: EMBEDDING_PAGE, budget: 1200, use: useFigures },
  { name: "playground with its table", path: "index.html?details=1", budget: 1550, use: waitForTable },
  { name: "a scenario, an answer and a search", path: "index.html?details=1#two-crashes", budget: 2900, use: askAndSearch, moduleCount: 2 },
  { name: "the playground and a picture of it", path: "index.html?details=1", budget: 2950, use: sharePicture, moduleCount: 2 },
  { name: "the editor and Share", path: "write.html#figure", budget: 1450, use: share },
  // The sandboxed preview can't share the page's module.
  { name: "a note with a figure", path: "write.html#figure", budget: 3000, use: previewNote, moduleCount: 2 },
  { name: "before.html with a report", path: "before.html", budget: 1800, use: assessExample },
  { name: "the manual and a search of the site", path: "docs/ko/index.html", budget: 250, use: search, moduleCount: 0 },
];

const kilobytes = (bytes: number) => `${(bytes / 1000).toFixed(1)} kB`;

const [dist] = process.argv.slice(2);
if (!dist) throw new Error("usage: size.ts DIST");
const host = await Host.start(dist);
const browser = await launch();
const bytesByFile = new Map<string, number>();
for (const { name, path, budget, use, moduleCount = 1 } of VISITS) {
  const page = await browser.newPage({ locale: "ko-KR", reducedMotion: "reduce" });
  await page.goto(host.url + path);
  await use(page);
  // Lets requests that nothing waits for, such as the icon's, reach the host.
  await sleep(300);
  await page.close();
  const responses = host.log.splice(0).sort((a, b) => b.bytes - a.bytes);
  const total = responses.reduce((sum, { bytes }) => sum + bytes, 0);
  const modules = responses.filter((response) => /\.wasm$|engine\.js$/.test(response.path));
  if (modules.length !== moduleCount) throw new Error(`${name}: expected ${moduleCount} modules, got ${modules.map((it) => it.path).join(", ")}`);
  for (const response of responses) bytesByFile.set(response.path, response.bytes);
  const isOver = total > budget * 1000;
  if (isOver) process.exitCode = 1;
  console.log(`${name}: ${kilobytes(total)} of ${budget} kB gzip${isOver ? ", OVER BUDGET" : ""}`);
  for (const response of responses) console.log(`${kilobytes(response.bytes).padStart(12)}  ${response.path}`);
}
console.log(`all of these, each file once: ${kilobytes([...bytesByFile.values()].reduce((sum, bytes) => sum + bytes, 0))} gzip`);
await browser.close();
host.close();
