// Compares two built sites in one run: the time from a move of a slider to the end of the frame that paints the new picture.
//
//   npm --prefix web run bench-slider -- OLD_DIST NEW_DIST [PATTERN]
//
// PATTERN is a regular expression for the rows to measure.

import { resolve } from "node:path";

import type { Page } from "playwright-core";

import { launch } from "./browser.ts";
import { HISTORY, LARGE } from "./histories.ts";
import { Host } from "./host.ts";

/** Every release since `06841c04` has these. */
const FAILURES = ["crash-mid-write", "disk-dies", "long-maintenance", "stale-replica-returns", "power-cut"];
const ownText = (text: string) => `own-text?text=${encodeURIComponent(text)}`;
/** No value is the one before the drag, so there are always two runs. */
const RUNS = [
  ...FAILURES.map((name) => ({ name, hash: `${name}?kafka=4.4`, values: ["4", "5", "2", "1"] })),
  { name: "five replicas, five minutes", hash: ownText(HISTORY), values: ["4", "3", "2", "1"] },
  { name: "six partitions, two minutes", hash: ownText(LARGE), values: ["4", "5", "2", "1"] },
];
/** Each page moves to all values twice: a position is new in the first pass, and visited in the second. */
const PAGES = 5;
const PASSES = ["new", "visited"] as const;

const move = (page: Page, value: string) => page.getByTestId("rf").evaluate(async (input: HTMLInputElement, value) => {
  // A browser delivers the moves of a drag at the start of a frame.
  await new Promise(requestAnimationFrame);
  const start = performance.now();
  await new Promise((finish) => {
    new MutationObserver((changes, observer) => {
      if (changes.some(({ target }) => (target as Element).matches("[data-testid=diagram]"))) finish(observer.disconnect());
    }).observe(document.body, { attributeFilter: ["aria-label"], subtree: true });
    input.value = value;
    input.dispatchEvent(new Event("input", { bubbles: true }));
  });
  await new Promise((afterPaint) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = afterPaint;
    port2.postMessage(null);
  });
  return performance.now() - start;
}, value);

async function open(host: Host, hash: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
  await page.goto(`${host.url}index.html?lang=en#${hash}`);
  // To 15 s: the timeline has four steps per second.
  await page.getByTestId("scrubber").fill("60");
  // Lets the worker finish the table of failures.
  await page.waitForTimeout(500);
  return page;
}

const median = (times: number[]) => times.sort((a, b) => a - b)[Math.floor(times.length / 2)];

const [oldDist, newDist, pattern = ""] = process.argv.slice(2);
if (!newDist) throw new Error("usage: slider.ts OLD_DIST NEW_DIST [PATTERN]");
const hosts = await Promise.all([oldDist, newDist].map((dist) => Host.start(resolve(process.env.INIT_CWD ?? ".", dist))));
const browser = await launch();
console.log("| run | a new position | a visited position |\n|---|--:|--:|");
for (const { name, hash, values } of RUNS) {
  if (!new RegExp(pattern).test(name)) continue;
  const sites = hosts.map((host) => ({ host, new: [] as number[], visited: [] as number[] }));
  for (let count = 0; count < PAGES; count += 1) {
    for (const site of sites) {
      const page = await open(site.host, hash);
      for (const pass of PASSES) {
        for (const value of values) {
          site[pass].push(await move(page, value));
          await page.waitForTimeout(150);
        }
      }
      await page.close();
    }
  }
  const cells = PASSES.map((pass) => {
    const [old, now] = sites.map((site) => median(site[pass]));
    return `${old.toFixed(1)} → ${now.toFixed(1)} ms (${(now / old).toFixed(2)}×)`;
  });
  console.log(`| ${name} | ${cells.join(" | ")} |`);
}
await browser.close();
for (const host of hosts) host.close();
