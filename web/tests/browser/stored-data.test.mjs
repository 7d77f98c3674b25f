// Addresses, links, browser storage and the figure's API as they were released.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { download, written } from "./author.mjs";
import { DIST, useBrowser } from "./browser.mjs";
import { keysOf, missing, released, releasedBytes, RELEASES } from "../support/released.mjs";

const { open } = useBrowser();

const UNITS = { ms: 1, s: 1e3, min: 6e4, h: 36e5, d: 864e5 };

/** The milliseconds of a time such as `1 h 2 min 0.5 s`, or of a link's `2550ms.1`. */
const millis = (text) =>
  Math.round([...text.replaceAll(",", "").matchAll(/(\d[\d.]*)\s?(ms|s|min|h|d)/g)].reduce((sum, [, count, unit]) => sum + count * UNITS[unit], 0));

test("every released address exists", () => {
  const addresses = released("calls", "addresses.txt").split("\n");
  assert.ok(addresses.length >= 1_500);
  assert.deepEqual(addresses.filter((address) => !existsSync(join(DIST, address))), []);
});

for (const release of RELEASES) {
  test(`links of ${release} open paused at their position`, async (t) => {
    const links = released(release, "links.txt").split("\n").filter((row) => !row.startsWith("#")).filter((_, row) => row % 8 === 0);
    assert.ok(links.length >= 7);
    for (const [hash, pin] of links.map((row) => row.split("\t"))) {
      const { page, close } = await open(t, { hash, lang: "en" });
      const position = await page.getByTestId("scrubber").getAttribute("aria-valuetext");
      // The page shows the last step up to the pinned time, and an idle follower fetches every 500 ms.
      const early = millis(/(?:^|&)at=([^&]*)/.exec(pin)[1]) - millis(position.split(", ").at(-1));
      assert.ok(early >= 0 && early <= 500, `${early} ms before ${hash}`);
      assert.ok(await page.getByTestId("notice").isHidden(), hash);
      if (hash.includes("before-cluster=")) {
        const [before, now] = await Promise.all(["before-heading", "heading"].map((id) => page.getByTestId(id).innerText()));
        assert.notEqual(before.replace(/^Before/, ""), now.replace(/^Now/, ""), hash);
      }
      await close();
    }
  });
}

test("library.json keeps its keys", () => {
  const library = JSON.parse(readFileSync(join(DIST, "library.json"), "utf8"));
  const keys = "slug title about lesson questions errors kips releases page picture film workbench".split(" ");
  assert.deepEqual(missing(keys, Object.keys(library.scenarios[0])), []);
  assert.deepEqual(missing(released("calls", "library-keys.txt").split("\n"), keysOf(library)), []);
});

test("stored drafts and the stored language are read", async (t) => {
  const storage = JSON.parse(released("588ab220", "storage.json"));
  const prepare = (page) => page.addInitScript((entries) => Object.assign(localStorage, entries), storage);
  // The browser asks for Korean, and the stored choice is English.
  const { page } = await open(t, { prepare, locale: "ko-KR" });
  assert.equal(await page.locator("html").getAttribute("lang"), "en");

  const drafts = Object.entries(storage).filter(([key]) => key.startsWith("highwater.draft."));
  assert.equal(drafts.length, 2);
  for (const [key, entry] of drafts) {
    const hash = `draft=${key.split(".").at(-1)}`;
    const { page, close } = await open(t, { prepare, locale: "ko-KR", path: "write.html", hash, started: false });
    assert.equal(await written(page), JSON.parse(entry).text);
    assert.equal(await page.getByLabel("Drafts").locator("option").count(), drafts.length);
    await close();
  }
});

/** Runs in every frame before its scripts. A note's sandboxed preview has no storage. */
function restoreDatabase({ name, version, store, entries }) {
  if (window !== window.top) return;
  const request = indexedDB.open(name, version);
  request.onupgradeneeded = () => {
    const created = request.result.createObjectStore(store);
    for (const [key, value] of Object.entries(entries)) created.put(value, key);
  };
  request.onsuccess = () => request.result.close();
}

test("stored notes are read with their images and their line breaks", async (t) => {
  const [storage, database] = ["storage.json", "indexeddb.json"].map((name) => JSON.parse(released("d00cf315", name)));
  const prepare = async (page) => {
    await page.addInitScript((entries) => window === window.top && Object.assign(localStorage, entries), storage);
    await page.addInitScript(restoreDatabase, database);
  };
  assert.equal(Object.keys(storage).length, 2);
  for (const [key, entry] of Object.entries(storage)) {
    const { text, note } = JSON.parse(entry);
    const hash = `draft=${key.split(".").at(-1)}`;
    const { page, close } = await open(t, { prepare, path: "write.html", hash, started: false, pool: null });
    assert.equal(await written(page), text);
    const preview = page.frameLocator("iframe");
    for (const id of Object.values(note.images)) {
      await preview.locator(`img[src="${database.entries[id]}"]`).evaluate((image) => image.decode());
    }
    assert.equal(await preview.locator("p br").count(), note.breaks ? 1 : 0);
    await close();
  }
});

test("Markdown with pictures opens with its figures, their statements and its image", async (t) => {
  const { page } = await open(t, { path: "write.html", lang: "en", started: false, pool: null });
  await page.locator("[type=file]").setInputFiles({ name: "note.zip", mimeType: "application/zip", buffer: releasedBytes("ede79da1", "with-pictures.zip") });
  const preview = page.frameLocator("iframe");
  await preview.locator("p img[src^=data]").evaluate((image) => image.decode());
  for (const parent of ["main", "blockquote", "li"]) {
    const figure = preview.locator(`${parent} > highwater-figure`);
    await figure.scrollIntoViewIfNeeded();
    await figure.locator(".go").waitFor();
  }
  await page.getByText("No problems").waitFor();
  assert.equal((await download(page, "Save Markdown")).content.toString(), [
    "# 복제 노트",
    "리더가 ==레코드==를 받는다.[^1]",
    "![구성](images/그림.png)",
    "```hw\n# One write.\nscenario one-write\ncluster kafka=4.4 brokers=3\ntopic orders rf=3 min.insync.replicas=2",
    'produce m acks=all\nuntil acked m\nsay "A --> B & C"\n```',
    "> ```hw scene=2 side=1\n> scenario two-crashes\n> ```",
    "- ```hw moment=1 settings=rf=2\n  scenario one-broker\n  ```",
    "[^1]: 각주.\n",
  ].join("\n\n"));
});

test("a note with names, moments and links to scenes opens whole, as a draft and as Markdown with pictures", async (t) => {
  const storage = JSON.parse(released("d0932af8", "storage.json"));
  const { text } = JSON.parse(Object.values(storage)[0]);
  const archive = { name: "note.zip", mimeType: "application/zip", buffer: releasedBytes("d0932af8", "with-pictures.zip") };
  for (const isDraft of [true, false]) {
    const prepare = (page) => page.addInitScript((entries) => window === window.top && Object.assign(localStorage, entries), isDraft ? storage : {});
    const { page, close } = await open(t, { prepare, path: "write.html", lang: "en", started: false, pool: null });
    if (!isDraft) await page.locator("[type=file]").setInputFiles(archive);
    const preview = page.frameLocator("iframe");
    await preview.locator("h1", { hasText: "복제 경계(boundary)입니다" }).waitFor();
    await preview.getByRole("button", { name: "acks=1", pressed: true }).waitFor();
    assert.equal(await preview.locator("highwater-figure").evaluate((figure) => figure.state.scene), 2);
    await page.getByText("No problems").waitFor();
    assert.equal((await download(page, "Save Markdown")).content.toString().trim(), text);
    for (const [scene, caption] of [[4, "브로커 A가 비정상 종료"], [3, "pay1의 ack를 받았습니다(acks=1)"], [2, "pay1을 브로커 A에 보냈습니다"]]) {
      await preview.getByRole("link", { name: `(장면 ${scene})` }).click();
      await preview.locator(".say", { hasText: caption }).waitFor();
    }
    await preview.getByRole("link", { name: "브로커 B" }).hover();
    await preview.locator(".d-row.pointed", { hasText: "브로커 B" }).waitFor();
    await close();
  }
});

test("the figure keeps its attributes, methods and events", async (t) => {
  const body = `<!doctype html><title>A note</title><link rel="icon" href="data:,">
    <highwater-figure scenario="two-crashes" scene="2" side="2" lang="en" theme="dark"></highwater-figure>
    <highwater-figure src="mine.hw" settings="min=1" lang="ko"></highwater-figure>
    <script src="figure.js" defer></script>`;
  const text = released("fdaeafd", "scenarios/acks-min-isr.hw");
  const prepare = async (page) => {
    await page.route("**/note.html", (route) => route.fulfill({ body, contentType: "text/html" }));
    await page.route("**/mine.hw", (route) => route.fulfill({ body: text }));
  };
  const { page } = await open(t, { path: "note.html", prepare, started: false, height: 1400 });
  const figures = page.locator("highwater-figure");
  for (const index of [0, 1]) await figures.nth(index).locator(".go").waitFor();
  assert.equal(await figures.first().locator("figure.dark").count(), 1);
  const second = await figures.nth(1).evaluate((figure) => figure.state);
  assert.equal(second.side, 0);
  assert.match(second.text, /a1이 세 로그에/);

  const { state, scenes, mistake } = await figures.first().evaluate(async (figure, text) => {
    const seen = { state: figure.state, scenes: [] };
    document.addEventListener("highwater-scene", ({ detail }) => seen.scenes.push(detail.scene));
    document.addEventListener("highwater-mistake", ({ detail }) => (seen.mistake = detail));
    await figure.next();
    figure.back();
    figure.go(6);
    await figure.play("scenario x\nnonsense");
    const block = document.body.appendChild(document.createElement("pre"));
    Object.assign(block, { className: "language-hw", textContent: text });
    window.highwater.upgrade(document.body);
    return structuredClone(seen);
  }, text);
  assert.deepEqual([state.scene, state.scenes, state.side, state.lost], [2, 7, 1, false]);
  assert.match(state.text, /m2/);
  assert.deepEqual(scenes, [3, 2, 6]);
  assert.equal(typeof mistake.title, "string");
  assert.ok(mistake.mistakes.length >= 2 && mistake.mistakes.every((part) => typeof part === "string"));
  await figures.nth(2).locator(".go").waitFor();
});
