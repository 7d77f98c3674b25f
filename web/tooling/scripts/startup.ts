// Compares the start-up of two built sites in one run: gzip host, empty cache, CPU throttled 4×, medians.
//
//   npm --prefix web run startup -- OLD_DIST NEW_DIST [RUNS [PATTERN]]
//
// PATTERN is a regular expression for the rows to measure. With `-` as OLD_DIST, only the new site is measured.

import { existsSync } from "node:fs";
import { join, resolve } from "node:path";

import { launch } from "./browser.ts";
import { EMBEDDING_PAGE, Host, type Link } from "./host.ts";
import { pluginPage } from "./plugin-page.ts";

/** Selectors, matched in the document and in its first figure. */
interface Target {
  path: string;
  /** What is waited for, if a page has several rows. */
  note?: string;
  /** The first picture: a poster, or else the live one. In motion, it is the first record in transit. */
  picture: string;
  /** Pressed as soon as it exists. A slider is moved one step. */
  button: string;
  /** Exists once the press has taken effect. */
  effect: string;
  /** Whether the page may move by itself. */
  hasMotion?: boolean;
}

interface Timing {
  picture: number;
  press: number;
  /** What the host has sent when the press takes effect. */
  kilobytes: number;
}

const FIGURE = { picture: "highwater-figure img, .source img, .picture svg", button: "figure footer .go", effect: ".dots .was, .say .choices" };
const SLIDER = { ...FIGURE, note: ", a slider", button: "[name=min]", effect: "[data-run]" };
const PLUGIN_PAGE = "plugin.html";
const PLAYGROUND = { path: "workbench.html", picture: ".poster svg, [data-testid=diagram]", button: "[data-testid=crash-leader], [data-testid=step]" };
const TARGETS: Target[] = [
  { path: "en/index.html", ...FIGURE },
  { path: "ko/two-crashes.html", ...FIGURE },
  { path: EMBEDDING_PAGE, ...FIGURE },
  { path: PLUGIN_PAGE, ...FIGURE },
  { path: "ko/two-brokers-down.html", ...SLIDER },
  { path: PLUGIN_PAGE, ...SLIDER },
  { ...PLAYGROUND, effect: "[data-testid=scrubber]" },
  { ...PLAYGROUND, note: ", in motion", hasMotion: true, picture: ".d-packet", button: "body", effect: ".d-packet" },
  { ...PLAYGROUND, note: ", the crash", hasMotion: true, button: "#early-next:not([hidden]), [data-testid=crash-leader], [data-testid=to-result]", effect: "[aria-current=step]" },
  { ...PLAYGROUND, note: ", with its table", effect: "[data-testid=tradeoff], [data-testid=summary] span:not(:empty)" },
  // The editor has no main button. It works once its preview is drawn.
  { path: "write.html#figure", picture: ".picture svg", button: "body", effect: ".picture svg" },
  { path: "before.html", picture: "form", button: "#example", effect: "#answer h2" },
];
const LINKS: Link[] = [{ megabits: 1.6, latencyMs: 150 }, { megabits: 20, latencyMs: 20 }];

/** Runs in the page, checking once per frame. */
async function observe(target: Target): Promise<void> {
  let picture = 0;
  let press = 0;
  let isParsed = false;
  let isPressed = false;
  let earlierEffects = 0;
  addEventListener("DOMContentLoaded", () => (isParsed = true));
  for (;;) {
    await new Promise(requestAnimationFrame);
    const shadow = document.querySelector("highwater-figure")?.shadowRoot;
    const [image, button, effect] = [target.picture, target.button, target.effect].map(
      (selector) => shadow?.querySelector<HTMLElement>(selector) ?? document.querySelector<HTMLElement>(selector),
    );
    const effects = (shadow ?? document).querySelectorAll(target.effect).length;
    if (image instanceof HTMLImageElement ? image.naturalWidth > 0 : image) picture ||= performance.now();
    if (isPressed && (effect instanceof HTMLInputElement ? effect.value !== "0" : effects > earlierEffects)) press ||= performance.now();
    if (picture && press) break;
    if (button && isParsed && !isPressed) {
      // A figure can open on its second scene.
      earlierEffects = button.matches(".go") ? effects : 0;
      if (button instanceof HTMLInputElement) {
        button.stepUp();
        button.dispatchEvent(new Event("input"));
      } else {
        button.click();
      }
      isPressed = true;
    }
  }
  console.info(JSON.stringify({ picture, press }));
}

async function measure(host: Host, target: Target, link?: Link): Promise<Timing> {
  host.link = link;
  host.sentBytes = 0;
  const page = await browser.newPage({ locale: "ko-KR", reducedMotion: target.hasMotion ? "no-preference" : "reduce" });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await page.addInitScript(observe, target);
  const [timing] = await Promise.all([
    page.waitForEvent("console", (logged) => logged.type() === "info").then((message) => ({ ...JSON.parse(message.text()) as Timing, kilobytes: host.sentBytes / 1000 })),
    page.goto(host.url + target.path),
  ]);
  await page.close();
  return timing;
}

const median = (values: number[]) => Math.round(values.sort((a, b) => a - b)[Math.floor(values.length / 2)]);

const [oldDist, newDist, runs = "5", pattern = ""] = process.argv.slice(2);
if (!newDist || !/^[1-9]\d*$/.test(runs)) throw new Error("usage: startup.ts OLD_DIST NEW_DIST [RUNS [PATTERN]]");
const dists = [oldDist, newDist].filter((dist) => dist !== "-").map((dist) => resolve(process.env.INIT_CWD ?? ".", dist));
const hosts = await Promise.all(dists.map((dist) => Host.start(dist)));
const post = await pluginPage(dists[dists.length - 1]);
// The plugins of a site without stored scenes wrote the same element without them.
hosts.forEach((host, index) => host.addPage(PLUGIN_PAGE, existsSync(join(dists[index], "figure/scenes")) ? post : post.replace(/ data-scenes-\w+="[^"]*"/g, "")));
const browser = await launch();

console.log("| page | Mbit/s | first picture | first working press | downloaded by then |\n|---|--:|--:|--:|--:|");
for (const target of TARGETS) {
  const name = target.path + (target.note ?? "");
  if (!new RegExp(pattern).test(name)) continue;
  // Fills the hosts' caches of compressed files.
  for (const host of hosts) await measure(host, target);
  for (const link of LINKS) {
    const timings: Timing[][] = hosts.map(() => []);
    for (let run = 0; run < Number(runs); run += 1) {
      for (const [index, host] of hosts.entries()) timings[index].push(await measure(host, target, link));
    }
    const cells = (["picture", "press", "kilobytes"] as const).map((key) => {
      const [before, after] = timings.map((samples) => median(samples.map((sample) => sample[key])));
      const unit = key === "kilobytes" ? "kB" : "ms";
      return hosts.length === 1 ? `${before} ${unit}` : `${before} → ${after} ${unit} (${(after / before).toFixed(2)}×)`;
    });
    console.log(`| ${name} | ${link.megabits} | ${cells.join(" | ")} |`);
  }
}
await browser.close();
for (const host of hosts) host.close();
