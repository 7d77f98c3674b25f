// Times before.html beside `highwater before` on the same files: alternating runs, medians.
//
//   npm --prefix web run bench-cluster -- DIST BINARY FILE...

import { spawnSync } from "node:child_process";
import { basename, resolve } from "node:path";

import { launch } from "./browser.ts";
import { Host } from "./host.ts";

const RUNS = 7;

const [dist, binary, ...files] = process.argv.slice(2).map((path) => resolve(process.env.INIT_CWD ?? ".", path));
if (files.length === 0) throw new Error("usage: cluster.ts DIST BINARY FILE...");
const host = await Host.start(dist);
const browser = await launch();

/** Runs in the page: from choosing the file until the report is in the document. */
function observe(): void {
  let start = 0;
  addEventListener("change", () => (start = performance.now()), true);
  new MutationObserver((_, observer) => {
    if (!document.querySelector("#answer h2")) return;
    observer.disconnect();
    console.info(performance.now() - start);
  }).observe(document, { childList: true, subtree: true });
}

/** The first check of a page that has just loaded. */
async function timePage(file: string): Promise<number> {
  const page = await browser.newPage();
  await page.addInitScript(observe);
  await page.goto(`${host.url}before.html`, { waitUntil: "networkidle" });
  const [message] = await Promise.all([page.waitForEvent("console", (logged) => logged.type() === "info"), page.setInputFiles("input[type=file]", file)]);
  await page.close();
  return Number(message.text());
}

function timeNative(file: string): number {
  const start = performance.now();
  // The page has the recommendations, which the command computes only for --all.
  const { status } = spawnSync(binary, ["before", "--all", file], { stdio: "ignore" });
  if (status !== 0 && status !== 1) throw new Error(`${file} got no answer`);
  return performance.now() - start;
}

const median = (values: number[]) => Math.round(values.sort((a, b) => a - b)[Math.floor(values.length / 2)]);

for (const file of files) {
  const times: number[][] = [[], []];
  for (let run = 0; run < RUNS; run += 1) {
    // The browser must be idle again, or it would slow down the native run.
    await new Promise((done) => setTimeout(done, 1000));
    times[0].push(timeNative(file));
    times[1].push(await timePage(file));
  }
  const [native, page] = times.map(median);
  console.log(`${basename(file)}: native ${native} ms, page ${page} ms (${(page / native).toFixed(1)}×)`);
}
await browser.close();
host.close();
