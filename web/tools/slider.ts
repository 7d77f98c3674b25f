// Compares two built sites in one run: the time from a move of a slider to the layout of the new picture.
//
//   npm --prefix web run bench-slider -- OLD_DIST NEW_DIST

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
const MOVES = 41;

const move = (page: Page, value: string) => page.getByTestId("rf").evaluate(async (input: HTMLInputElement, value) => {
  const start = performance.now();
  await new Promise((finish) => {
    new MutationObserver((changes, observer) => {
      if (changes.some(({ target }) => (target as Element).matches("[data-testid=diagram]"))) finish(observer.disconnect());
    }).observe(document.body, { attributeFilter: ["aria-label"], subtree: true });
    input.value = value;
    input.dispatchEvent(new Event("input", { bubbles: true }));
  });
  document.body.getBoundingClientRect();
  return performance.now() - start;
}, value);

const dists = process.argv.slice(2);
if (dists.length !== 2) throw new Error("usage: slider.ts OLD_DIST NEW_DIST");
const hosts = await Promise.all(dists.map((dist) => Host.start(resolve(process.env.INIT_CWD ?? ".", dist))));
const browser = await launch();
console.log("| run | old | new | ratio |\n|---|--:|--:|--:|");
for (const { name, hash, values } of RUNS) {
  const sites = await Promise.all(hosts.map(async (host) => {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
    await page.goto(`${host.url}index.html?lang=en#${hash}`);
    // To 15 s: the timeline has four steps per second.
    await page.getByTestId("scrubber").fill("60");
    return { page, times: [] as number[] };
  }));
  for (let count = 0; count < MOVES; count += 1) {
    for (const { page, times } of sites) {
      times.push(await move(page, values[count % values.length]));
      await page.waitForTimeout(100);
    }
  }
  const [old, now] = sites.map(({ times }) => times.sort((a, b) => a - b)[Math.floor(MOVES / 2)]);
  console.log(`| ${name} | ${old.toFixed(1)} ms | ${now.toFixed(1)} ms | ${(now / old).toFixed(2)} |`);
  for (const { page } of sites) await page.close();
}
await browser.close();
for (const host of hosts) host.close();
