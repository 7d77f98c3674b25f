// Renders each scenario's link preview as a PNG, since chat programs show no SVG: `cargo xtask cards`.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { launch } from "./browser.ts";

const [dist] = process.argv.slice(2);
if (!dist) throw new Error("usage: cards.ts DIST");

const cards = readdirSync(dist, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith("-card.svg"));
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1200, height: 630 } });
for (const name of cards) {
  await page.setContent(`<!doctype html><style>
    body { margin: 0; height: 630px; display: grid; place-items: center; background: #f4f2ec }
    svg.stage[role] { width: 1096px; height: auto }
  </style>${readFileSync(join(dist, name), "utf8")}`);
  await page.screenshot({ path: join(dist, name.replace("-card.svg", ".png")) });
}
await browser.close();
console.log(`${cards.length} cards`);
