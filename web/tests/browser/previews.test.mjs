// Link cards, and the tags and sitemap for a base URL.

import assert from "node:assert/strict";
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { tsImport } from "tsx/esm/api";

import { DIST, launch, openPage } from "./browser.mjs";
import { serve } from "./serve.mjs";

const { parseBaseUrl } = await tsImport("../../tooling/build/base-url.ts", import.meta.url);
const { writeCards } = await tsImport("../../tooling/build/cards.ts", import.meta.url);
const { writeMetadata } = await tsImport("../../tooling/build/metadata.ts", import.meta.url);

const PAGES = readdirSync(DIST, { recursive: true }).filter((name) => name.endsWith(".html"));
const read = (...path) => readFileSync(join(...path), "utf8");
const values = (html, tag) => [...html.matchAll(new RegExp(`${tag}" (?:content|href)="([^"]*)"`, "g"))].map((match) => match[1]);

function folder(t) {
  const path = mkdtempSync(join(tmpdir(), "highwater-"));
  t.after(() => rmSync(path, { recursive: true }));
  return path;
}

/** A copy of the site, as if it were built for a base URL. */
function publish(t, base) {
  const site = folder(t);
  cpSync(DIST, site, { recursive: true, filter: (path) => !/\.(gz|br|wasm)$|robots\.txt$/.test(path) });
  for (const name of PAGES) {
    writeFileSync(join(site, name), read(site, name).replace(/<(meta property="og:|link rel="(alternate|canonical))[^>]*>/g, ""));
  }
  writeMetadata(site, parseBaseUrl(base));
  return site;
}

test("every page of the ordinary build has one card, and it exists", () => {
  for (const name of PAGES) {
    const images = values(read(DIST, name), "og:image");
    assert.equal(images.length, 1, name);
    const png = readFileSync(join(DIST, ...images[0].split("/").slice(-2)));
    assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1200, 630], name);
  }
});

test("under a sub-path all addresses are absolute, and translations refer to each other", (t) => {
  const base = "https://example.org/notes/highwater/";
  const site = publish(t, base.slice(0, -1));
  const file = (url) => {
    assert.ok(url.startsWith(base), url);
    return join(site, url.slice(base.length).split("?")[0] || "index.html");
  };
  const sitemap = read(site, "sitemap.xml");
  for (const name of PAGES) {
    const html = read(site, name);
    const [canonical] = values(html, "canonical");
    assert.deepEqual(values(html, "og:url"), [canonical], name);
    assert.ok(existsSync(file(values(html, "og:image")[0])), name);
    assert.equal(sitemap.includes(`<loc>${canonical}</loc>`), !["figure.html", "offline.html"].includes(name), name);
    const alternates = (page) => values(page, 'alternate" hreflang="(?:ko|en)');
    assert.ok(alternates(html).includes(canonical), name);
    for (const url of alternates(html)) assert.deepEqual(alternates(read(file(url))), alternates(html), name);
  }
  assert.deepEqual(values(read(site, "ko/ack-lost.html"), "og:image"), [`${base}ko/ack-lost.png`]);
  assert.deepEqual(values(read(site, "workbench.html"), "canonical"), [base]);
  assert.deepEqual(values(read(site, "en/index.html"), "canonical"), [`${base}en/learn.html`]);
  assert.ok(!existsSync(join(site, "robots.txt")));
});

test("a copy at another address does not redirect to the published site", async (t) => {
  const [browser, published] = await Promise.all([launch({ screenshots: false }), serve(folder(t))]);
  t.after(() => browser.close().then(() => published.close()));
  const site = publish(t, published.url);
  assert.equal(read(site, "robots.txt"), `Sitemap: ${published.url}sitemap.xml\n`);
  const copy = await serve(site);
  t.after(() => copy.close());
  const { page } = await openPage(browser, copy.url, { path: "library.html", locale: "en-US", started: false });
  await page.waitForURL(`${copy.url}en/library.html`);
});

test("an invalid base URL is refused with its cause", () => {
  for (const [text, cause] of [
    ["example.org/hw", /must begin with/],
    ["/hw/", /must begin with/],
    ["https://example.org/a b", /space/],
    ["https://example.org:port/", /host or port/],
    ["https://example.org/?a", /query/],
    ["https://me@example.org/", /user name/],
    ["https://example.org/index.html", /folder/],
  ]) {
    assert.throws(() => parseBaseUrl(text), cause);
  }
  assert.equal(parseBaseUrl("https://Example.org/글//").href, "https://example.org/%EA%B8%80/");
});

test("only a changed card is drawn again, and Hangul shows in it", async (t) => {
  const [site, cache] = [folder(t), folder(t)];
  const svg = read(DIST, "ko/two-crashes-card.svg");
  writeFileSync(join(site, "a-card.svg"), svg);
  assert.deepEqual(await writeCards(site, cache), { total: 1, drawn: 1 });
  writeFileSync(join(site, "b-card.svg"), svg.replace(/[가-힣]/g, "똠"));
  assert.deepEqual(await writeCards(site, cache), { total: 2, drawn: 1 });
  assert.ok(!readFileSync(join(site, "a.png")).equals(readFileSync(join(site, "b.png"))));
});
