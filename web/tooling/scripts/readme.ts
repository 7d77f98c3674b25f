// Records the pictures of the README and the manual from a built site: docs/two-runs.gif and docs/playground.png.
//
//   npm --prefix web run readme -- DIST

import { writeFileSync } from "node:fs";
import { resolve } from "node:path";

import { buildSync } from "esbuild";

import type * as gif from "../../publish/export/gif.ts";
import { launch } from "./browser.ts";
import { Host } from "./host.ts";

declare const encoding: typeof gif;

/** How long the last frame is shown, in ms. */
const HOLD_MS = 6_000;
const FRAME_MS = 250;

const [dist] = process.argv.slice(2);
if (!dist) throw new Error("usage: readme.ts DIST");
const host = await Host.start(resolve(process.env.INIT_CWD ?? ".", dist));
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1120, height: 700 } });
await page.goto(`${host.url}index.html?lang=en`);

const frames: { png: string; ms: number }[] = [];
async function record(ms: number): Promise<void> {
  const [png] = await Promise.all([page.screenshot({ animations: "disabled" }), page.waitForTimeout(FRAME_MS)]);
  const [last, encoded] = [frames.at(-1), png.toString("base64")];
  if (last?.png === encoded) last.ms += ms;
  else frames.push({ png: encoded, ms });
}
async function recordFailure(button: string, holdMs: number): Promise<void> {
  await page.getByTestId(button).click();
  await page.getByTestId("to-result").waitFor();
  while (await page.getByTestId("to-result").isVisible()) await record(FRAME_MS);
  await record(holdMs);
}

await page.getByTestId("summary").filter({ hasText: /\d/ }).waitFor();
for (let frame = 0; frame < 10; frame += 1) await record(FRAME_MS);
await recordFailure("crash-leader", HOLD_MS / 2);
await recordFailure("acks-1", HOLD_MS);

await page.setViewportSize({ width: 1366, height: 768 });
await page.getByTestId("summary").click();
await page.getByTestId("tradeoff").waitFor();
await page.waitForTimeout(FRAME_MS);
await page.screenshot({ path: "../docs/playground.png", animations: "disabled" });

const blank = await browser.newPage();
const [{ text }] = buildSync({ entryPoints: ["publish/export/gif.ts"], bundle: true, globalName: "encoding", write: false }).outputFiles;
await blank.addScriptTag({ content: text });
const bytes = await blank.evaluate(async (frames) => {
  const writer = new encoding.GifWriter();
  for (const { png, ms } of frames) {
    const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${png}`)).blob());
    const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
    if (!context) throw new Error("the browser has no canvas");
    context.drawImage(image, 0, 0);
    writer.add(context.getImageData(0, 0, image.width, image.height), ms);
  }
  return new Uint8Array(await writer.finish().arrayBuffer());
}, frames);
writeFileSync("../docs/two-runs.gif", bytes);
await browser.close();
host.close();
