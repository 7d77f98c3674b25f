// Uses a built site in Chromium as a reader would.

import assert from "node:assert/strict";

import type { Browser, Locator, Page } from "playwright-core";

import type { HighwaterFigure } from "../../elements/figure/figure.d.ts";
import type { Generator } from "./generators.ts";
import { AFTER, BEFORE, CODE, LINK, SCENARIO } from "./site.ts";

export interface Visit {
  page: Page;
  generator: Generator;
  figure: Locator;
  errors: string[];
  /** The text that the site has to publish for the figure. */
  source: string;
}

/** Throws if it fails, and returns false if the site has no such feature. */
type Check = (visit: Visit) => Promise<false | void> | void;

const titled = (page: Page, title: string) => page.locator("highwater-figure").filter({ has: page.locator("h3", { hasText: title }) });
const paragraph = (page: Page, text: string) => page.getByText(text, { exact: true });
const reachScene = (figure: Locator, scene: number) => figure.locator(`.dots[aria-label^="Scene ${scene} "]`).waitFor();

async function box(locator: Locator) {
  return (await locator.boundingBox()) ?? assert.fail("the element is not rendered");
}

/** A page that can reach only the server at `url`. */
export async function newPage(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 800 }, reducedMotion: "reduce", locale: "en" });
  await page.route(({ origin }) => origin !== new URL(url).origin, (route) => route.abort());
  return page;
}

export async function load(page: Page, { ready = "body" }: Generator, url: string): Promise<void> {
  await page.goto(url);
  await page.locator(ready).first().waitFor({ state: "attached" });
}

export async function openSite(browser: Browser, generator: Generator, url: string, hasPlugin = false): Promise<Visit> {
  const page = await newPage(browser, url);
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("console", (message) => {
    const source = message.location().url;
    if (message.type() === "error" && !source.endsWith("favicon.ico") && !generator.blocked?.test(source)) errors.push(`${message.text()} (${source})`);
  });
  const figure = titled(page, "One write, one crash");
  // The hard order for hydration: the figure is there first. Waiting for it fails in the first check.
  const shown = figure.waitFor().catch(() => undefined);
  if (generator.hydration) await page.route(generator.hydration, (route) => shown.then(() => route.fallback()));
  await load(page, generator, url);
  // A plugin leaves out the comments.
  return { page, generator, figure, errors, source: hasPlugin ? SCENARIO.replace(/^#.*\n/, "") : SCENARIO };
}

async function plays({ figure, source }: Visit): Promise<void> {
  await figure.waitFor();
  assert.equal(decodeURIComponent((await figure.getAttribute("data-source")) ?? "").trim(), source);
  await figure.evaluate((element: HighwaterFigure) => element.go(1));
  assert.equal(await figure.locator(".say").innerText(), /^say en "(.*)"/m.exec(SCENARIO)?.[1]);
  await figure.locator(".go").click();
  await reachScene(figure, 2);
}

async function keepsText({ page, figure }: Visit): Promise<void> {
  const [before, middle, after] = await Promise.all([paragraph(page, BEFORE), figure, paragraph(page, AFTER)].map(box));
  assert.ok(before.y + before.height <= middle.y && middle.y + middle.height <= after.y, "the figure is between its paragraphs");
  assert.ok(after.y - before.y - before.height - middle.height < 90, "nothing else is between them");
  assert.equal(await page.locator(":is(pre, marp-pre):visible", { hasText: "until acked" }).count(), 0, "the source is hidden");
  assert.ok(await page.locator(":is(pre, marp-pre):not([hidden])", { hasText: CODE }).count(), "other code stays");
}

async function fits({ page, figure, generator }: Visit): Promise<void> {
  const outer = await box(page.locator(generator.slides ? ".slides, [data-marpit-svg] section" : "html").first());
  for (const part of [page.getByRole("heading", { name: "A post" }).first(), figure.locator(".go"), paragraph(page, AFTER)]) {
    const { x, y, width, height } = await box(part);
    assert.ok(outer.x <= x + 1 && x + width <= outer.x + outer.width + 1, "fits the width");
    if (generator.slides) assert.ok(outer.y <= y + 1 && y + height <= outer.y + outer.height + 1, "fits the slide's height");
  }
}

async function keepsKeys({ page, figure }: Visit): Promise<void> {
  const url = page.url();
  // This disables the button that has the focus.
  await figure.getByLabel("Back").click();
  for (const [key, scene] of [["ArrowRight", 2], ["Space", 3], ["ArrowLeft", 2]] as const) {
    await page.keyboard.press(key);
    await reachScene(figure, scene);
  }
  await figure.locator("[name=min]").press("ArrowRight");
  assert.equal(await figure.locator("[name=min]").inputValue(), "3");
  await page.keyboard.press("ArrowLeft");
  assert.equal(page.url(), url);
}

async function drags({ page, figure }: Visit): Promise<void> {
  const slider = figure.locator("[name=rf]");
  const { width, height } = await box(slider);
  // Five replicas are shown beside the three of the run before.
  for (const [from, to, replicas] of [[0.5, 0.97, 3 + 5], [0.97, 0.5, 3]]) {
    await slider.scrollIntoViewIfNeeded();
    const { x, y } = await box(slider);
    await page.mouse.move(x + width * from, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width * to, y + height / 2, { steps: 4 });
    await page.mouse.up();
    assert.equal(await figure.locator(".d-row").count(), replicas);
  }
}

async function navigates(visit: Visit): Promise<false | void> {
  const { page, generator: { slides, other, router } } = visit;
  if (!slides && !other) return false;
  const loadedAt = await page.evaluate(() => performance.timeOrigin);
  await (slides ? page.keyboard.press("PageDown") : page.getByRole("link", { name: LINK }).click());
  await titled(page, "Other figure").locator(".go").click();
  await reachScene(titled(page, "Other figure"), 3);
  if (slides) for (const key of ["Escape", "ArrowLeft"]) await page.keyboard.press(key);
  else await page.goBack();
  await plays(visit);
  await keepsText(visit);
  if (router) assert.equal(await page.evaluate(() => performance.timeOrigin), loadedAt, "the document was not reloaded");
}

async function turnsDark({ page, figure, generator }: Visit): Promise<false | void> {
  await figure.locator("figure:not(.dark)").waitFor();
  if (!generator.switchToDark) return false;
  await generator.switchToDark(page);
  await figure.locator("figure.dark").waitFor();
}

async function loadsTwice(visit: Visit): Promise<void> {
  const url = await visit.page.locator("script[src*='figure.js']").first().evaluate((script: HTMLScriptElement) => script.src);
  await visit.page.addScriptTag({ url });
  await plays(visit);
}

async function prints({ page }: Visit): Promise<void> {
  await page.pdf();
  assert.equal(await page.locator("highwater-figure").last().locator(".picture .d-row, img").first().count(), 1);
}

/** In the order in which they have to run. */
export const CHECKS: Record<string, Check> = {
  plays,
  text: keepsText,
  fits,
  keys: keepsKeys,
  slider: drags,
  navigation: navigates,
  twice: loadsTwice,
  print: prints,
  dark: turnsDark,
  console: ({ errors }) => assert.deepEqual(errors, []),
};
