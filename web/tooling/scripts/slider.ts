// Compares two built sites in one run: the time from a move of a slider to the end of the frame that paints the new picture.
//
//   npm --prefix web run bench-slider -- OLD_DIST NEW_DIST [PATTERN [ROUNDS]]
//
// PATTERN is a regular expression for the rows to measure. Each of a row's ROUNDS measures both sites in new pages.

import { resolve } from "node:path";

import type { Page } from "playwright-core";

import { launch } from "./browser.ts";
import { HISTORY, LARGE } from "./histories.ts";
import { Host } from "./host.ts";

/** Both sites must have these failures. */
const FAILURES = ["crash-mid-write", "disk-dies", "long-maintenance", "stale-replica-returns", "power-cut"];
const ownText = (text: string) => `own-text?text=${encodeURIComponent(text)}`;
/** No value is the one before the first move, so there are always two runs. Only the step to 1 is not to a neighbouring position. */
const RUNS = [
  ...FAILURES.map((name) => ({ name, hash: `${name}?kafka=4.4`, values: ["4", "5", "1", "2"] })),
  { name: "five replicas, five minutes", hash: ownText(HISTORY), values: ["4", "3", "1", "2"] },
  { name: "six partitions, two minutes", hash: ownText(LARGE), values: ["4", "5", "1", "2"] },
];
const TABLE = "the table for two setups of six brokers";
const DISTANT = "1";
/** The time for which a user looks at a result before the next step. */
const IDLE_MS = 900;
const COLUMNS = {
  neighbour: "a neighbouring position",
  distant: "a distant position",
  visited: "a visited position",
  drag: "a drag through four positions",
  pause: "the longest pause while idle",
};
type Column = keyof typeof COLUMNS;
type Times = Record<Column, number[]>;
/** The times of the old site and of the new one, measured directly after each other. */
type Round = Times[];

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

/** Waits, and returns the longest time for which the page did not respond meanwhile. */
const idle = (page: Page) => page.evaluate(async (duration) => {
  const end = performance.now() + duration;
  let longest = 0;
  while (performance.now() < end) {
    const start = performance.now();
    await new Promise((wake) => setTimeout(wake));
    longest = Math.max(longest, performance.now() - start);
  }
  return longest;
}, IDLE_MS);

async function open(host: Host, hash: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
  await page.goto(`${host.url}index.html?lang=en#${hash}`);
  // To 15 s: the timeline has four steps per second.
  await page.getByTestId("scrubber").fill("60");
  return page;
}

async function measureSteps(page: Page, values: string[], times: Times): Promise<void> {
  const pauses = [];
  for (const value of values) {
    pauses.push(await idle(page));
    times[value === DISTANT ? "distant" : "neighbour"].push(await move(page, value));
  }
  times.pause.push(Math.max(...pauses));
  for (const value of values) {
    await page.waitForTimeout(150);
    times.visited.push(await move(page, value));
  }
}

async function measureDrag(page: Page, values: string[], times: Times): Promise<void> {
  await idle(page);
  let total = 0;
  for (const value of values) total += await move(page, value);
  times.drag.push(total);
}

/** The time from the move to RF 4 to the whole table, beside a pinned setup of six brokers in three zones. */
async function measureTable(host: Host): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
  await page.goto(`${host.url}workbench.html?lang=en&details=1#playground?kafka=4.4`);
  await page.getByTestId("cluster").click();
  await page.getByTestId("sites-three").click();
  await page.getByTestId("brokers").fill("6");
  await page.keyboard.press("Escape");
  await page.getByTestId("pin").click();
  await page.waitForTimeout(IDLE_MS);
  await page.locator("[data-testid=failure-table][aria-busy=false]").waitFor();
  const time = await page.getByTestId("rf").evaluate(async (input: HTMLInputElement) => {
    const start = performance.now();
    await new Promise((finish) => {
      new MutationObserver((changes) => {
        if (changes.some(({ target }) => (target as Element).matches("[data-testid=failure-table][aria-busy=false]"))) finish(undefined);
      }).observe(document.body, { attributeFilter: ["aria-busy"], subtree: true });
      input.value = "4";
      input.dispatchEvent(new Event("input", { bubbles: true }));
    });
    return performance.now() - start;
  });
  await page.close();
  return time;
}

/** The sites take turns to be first, so that the order of the pages favours neither. */
const inOrder = (round: number) => round % 2 ? [1, 0] : [0, 1];

async function measureRound(round: number, hash: string, values: string[]): Promise<Round> {
  const times = hosts.map((): Times => ({ neighbour: [], distant: [], visited: [], drag: [], pause: [] }));
  for (const measure of [measureSteps, measureDrag]) {
    for (const site of inOrder(round)) {
      const page = await open(hosts[site], hash);
      await measure(page, values, times[site]);
      await page.close();
    }
  }
  return times;
}

const median = (times: number[]) => times.sort((a, b) => a - b)[Math.floor(times.length / 2)];
const mean = (values: number[]) => values.reduce((sum, value) => sum + value) / values.length;

function change(times: number[][]): string {
  const [old, now] = times.map(median);
  return `${old.toFixed(0)} → ${now.toFixed(0)} ms (${(now / old).toFixed(2)}×)`;
}

/** The geometric mean of the rounds' ratios, with two standard errors on each side: about a 95% confidence interval. */
function overallChange(rounds: Round[], columns: Column[]): string {
  const level = (times: Times) => mean(columns.map((column) => mean(times[column].map(Math.log))));
  const changes = rounds.map(([old, now]) => level(now) - level(old));
  const average = mean(changes);
  const error = Math.sqrt(mean(changes.map((value) => (value - average) ** 2)) / (changes.length - 1));
  const [low, ratio, high] = [-2, 0, 2].map((errors) => Math.exp(average + errors * error).toFixed(3));
  return `${ratio}× (${low} to ${high})`;
}

const [oldDist, newDist, pattern = "", roundsText = "4"] = process.argv.slice(2);
const roundsPerRow = Number(roundsText);
if (!newDist || !(roundsPerRow > 0 && roundsPerRow % 2 === 0)) throw new Error("usage: slider.ts OLD_DIST NEW_DIST [PATTERN [ROUNDS]], with an even number of ROUNDS");
const hosts = await Promise.all([oldDist, newDist].map((dist) => Host.start(resolve(process.env.INIT_CWD ?? ".", dist))));
const browser = await launch();
const columns = Object.keys(COLUMNS) as Column[];
const allRounds: Round[] = [];
console.log(`| run | ${Object.values(COLUMNS).join(" | ")} |\n|---|${"--:|".repeat(columns.length)}`);
for (const { name, hash, values } of RUNS) {
  if (!new RegExp(pattern).test(name)) continue;
  const rounds: Round[] = [];
  for (let round = 0; round < roundsPerRow; round += 1) rounds.push(await measureRound(round, hash, values));
  const cells = columns.map((column) => change(hosts.map((_, site) => rounds.flatMap((times) => times[site][column]))));
  console.log(`| ${name} | ${cells.join(" | ")} |`);
  allRounds.push(...rounds);
}
if (allRounds.length > 0) {
  console.log(`| all runs | ${columns.map((column) => overallChange(allRounds, [column])).join(" | ")} |`);
  console.log(`\nall moves, in ${allRounds.length} rounds: ${overallChange(allRounds, ["neighbour", "distant", "visited", "drag"])}`);
}
if (new RegExp(pattern).test(TABLE)) {
  const times = hosts.map((): number[] => []);
  for (let round = 0; round < 2 * roundsPerRow; round += 1) {
    for (const site of inOrder(round)) times[site].push(await measureTable(hosts[site]));
  }
  console.log(`\n${TABLE}: ${change(times)}`);
}
await browser.close();
for (const host of hosts) host.close();
