// Measures the playground in Chromium. docs/performance.md describes the method.
//
//   npm --prefix web run bench -- DIST

import { resolve } from "node:path";

import type { Page } from "playwright-core";

import { launch } from "./browser.ts";
import { HISTORY, LARGE } from "./histories.ts";
import { Host } from "./host.ts";

declare global {
  interface Window {
    memory?: WebAssembly.Memory;
    nextFrame?: FrameRequestCallback;
    pageTime: number;
  }
}

const quantile = (values: number[], share: number) => values.sort((a, b) => a - b)[Math.floor(values.length * share)];
const mean = (values: number[]) => values.reduce((sum, value) => sum + value) / values.length;
const report = (what: string, value: number, unit: string) => console.log(`| ${what} | ${value.toFixed(2)} ${unit} |`);

/** Runs in the page: takes over its frame clock, and finds its module's memory. */
function instrument(): void {
  window.pageTime = 0;
  let latest = 0;
  window.requestAnimationFrame = (callback) => {
    window.nextFrame = callback;
    return (latest += 1);
  };
  window.cancelAnimationFrame = (frame) => {
    if (frame === latest) window.nextFrame = undefined;
  };
  const instantiate = WebAssembly.instantiateStreaming;
  WebAssembly.instantiateStreaming = async (source, imports) => {
    const result = await instantiate(source, imports);
    window.memory = Object.values(result.instance.exports).find((value) => value instanceof WebAssembly.Memory);
    return result;
  };
}

/** Without a hash, it opens the first screen. */
async function open(hash?: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.addInitScript(instrument);
  await page.goto(`${host.url}workbench.html?lang=en${hash ? `&details=1#${hash}` : ""}`);
  await page.getByTestId(hash ? "tradeoff" : "crash-leader").waitFor();
  return page;
}

/** Plays a minute of page time, and returns what each frame took in script, style and layout. */
const playMinute = (page: Page) => page.evaluate(async () => {
  const costs = [];
  for (let frame = 0; frame < 3_600; frame += 1) {
    // Playback holds at a result.
    if (!window.nextFrame) {
      document.querySelector<HTMLElement>("[data-testid=play]")?.click();
      await new Promise((done) => setTimeout(done, 50));
    }
    const [start, callback] = [performance.now(), window.nextFrame];
    if (!callback) throw new Error("the playground has stopped");
    window.nextFrame = undefined;
    callback((window.pageTime += 1_000 / 60));
    document.body.getBoundingClientRect();
    costs.push(performance.now() - start);
    if (frame % 120 === 0) await new Promise((done) => setTimeout(done));
  }
  return costs;
});

/** The time from an input to the first layout in which a selector matches again. It still matches until the page has drawn the input. */
const timeInput = (page: Page, id: string, value: string, done: string) => page.getByTestId(id).evaluate(
  async (input: HTMLInputElement, [value, done]) => {
    const start = performance.now();
    await new Promise((finish) => {
      let hasBegun = false;
      new MutationObserver((_, observer) => {
        if (!document.querySelector(done)) hasBegun = true;
        else if (hasBegun) finish(observer.disconnect());
      }).observe(document.body, { attributes: true, childList: true, subtree: true });
      input.value = value;
      input.dispatchEvent(new Event("input", { bubbles: true }));
    });
    document.body.getBoundingClientRect();
    return performance.now() - start;
  },
  [value, done],
);

/** The time from a press on the stress test's tab until it has finished, and the longest task of the page meanwhile. */
const timeStress = (page: Page) => page.getByTestId("show-stress").evaluate(async (tab: HTMLElement) => {
  const [start, tasks] = [performance.now(), [0]];
  let last = start;
  const timer = setInterval(() => {
    tasks.push(performance.now() - last);
    last = performance.now();
  });
  await new Promise((finish) => {
    new MutationObserver((_, observer) => {
      if (document.querySelector("[data-testid=stress][aria-busy=false]")) finish(observer.disconnect());
    }).observe(document.body, { attributes: true, childList: true, subtree: true });
    tab.click();
  });
  clearInterval(timer);
  return { total: performance.now() - start, pause: Math.max(...tasks) };
});

const [dist] = process.argv.slice(2);
if (!dist) throw new Error("usage: playground.ts DIST");
const host = await Host.start(resolve(process.env.INIT_CWD ?? ".", dist));
const browser = await launch();
console.log("| what | result |\n|---|--:|");

// Each page is new, so that no run is cached and the stress test's workers have yet to start.
const [tables, stresses, pauses]: number[][] = [[], [], []];
for (let round = 0; round < 5; round += 1) {
  const fresh = await open("crash-mid-write");
  tables.push(await timeInput(fresh, "rf", "5", "[data-testid=failure-table][aria-busy=false]"));
  const { total, pause } = await timeStress(fresh);
  stresses.push(total);
  pauses.push(pause);
  await fresh.close();
}
report("slider to the table of failures, median", quantile(tables, 0.5), "ms");
report("100 incidents at 15 positions, median", quantile(stresses, 0.5), "ms");
report("longest pause of the page meanwhile, median", quantile(pauses, 0.5), "ms");

for (const [name, text, rf, seconds] of [["five replicas", HISTORY, 5, 300], ["six partitions", LARGE, 3, 120]] as const) {
  const page = await open(`own-text?text=${encodeURIComponent(text)}`);
  await page.getByTestId("show-grid").click();
  await page.getByTestId("advice").waitFor();
  // The timeline has four steps per second.
  await page.getByTestId("scrubber").fill(String(seconds * 4 - 5));
  const grids = [];
  // Shows two runs.
  await page.getByTestId("min-isr").fill("3");
  await page.locator(`[data-testid=cell-${rf}-3][aria-current=true]`).waitFor();
  await page.getByTestId("advice").waitFor();
  // Another lag time makes every cell a new run.
  for (const stop of ["3", "4", "5", "7", "8"]) {
    grids.push(await timeInput(page, "lag", stop, "[data-testid=grid][aria-busy=false]"));
    await page.getByTestId("advice").waitFor();
  }
  report(`${name}: input to whole grid, median`, quantile(grids, 0.5), "ms");
  await page.getByTestId("scrubber").fill(String(seconds * 4 * 0.6));
  await page.getByTestId("play").dispatchEvent("click");
  report(`${name}: frame, 95th percentile`, quantile(await playMinute(page), 0.95), "ms");
  await page.close();
}

const idle = await open();
const minutes = [];
for (let minute = 0; minute < 60; minute += 1) minutes.push(mean(await playMinute(idle)));
report("frame cost in minute 60 against minute 1", minutes[59] / minutes[0], "×");
report("frame cost in the worst minute against minute 1", Math.max(...minutes) / minutes[0], "×");
const { usedSize } = await (await idle.context().newCDPSession(idle)).send("Runtime.getHeapUsage");
report("module memory and JavaScript heap after the hour", (usedSize + (await idle.evaluate(() => window.memory?.buffer.byteLength ?? NaN))) / 1e6, "MB");
await browser.close();
host.close();
