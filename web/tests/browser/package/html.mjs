// `highwater html`.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import MarkdownIt from "markdown-it";
import { parse } from "node-html-parser";

import { launch } from "../browser.mjs";
import { ENGINES } from "../engines.mjs";
import { command, importInstalled, project, write } from "./project.mjs";
import { CAPTION, FAILING, fence, GOOD } from "./samples.mjs";

const library = await (await importInstalled("highwater")).library();
const SCENARIOS = [GOOD.replace(CAPTION, () => `${CAPTION} \\"q\\"`), ...["leader-down", "acks-and-a-crash", "two-brokers-down", "three-two-all"].map((name) => library[name])];
const NOTE = `---
title: "복제 노트"
---

## 레플리카와 ISR

![구성도](<그림/구성 1.svg>) <img src="그림/구성%201.svg" width="9"> ![[그림/구성 1.svg|9]]

${SCENARIOS.map((text) => `슬라이더를 움직여 보세요.\n\n${fence(text, "controls=rf,min")}`).join("\n\n")}

닫지 않은 <textarea> 태그
`;
write(`노트/${"그림/구성 1.svg".normalize("NFD")}`, '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>');

const read = (name) => readFileSync(join(project, name), "utf8");

/** The note gives every figure the same controls, which don't suit three of them. */
const NOTE_WARNINGS = /^\S+ warning: No value of `min`.*\n\S+ warning: With rf=1: The two runs.*\n\S+ warning: With rf=1: An `until`.*\n$/;

function build(name, content, warnings = /^$/) {
  write(`노트/${name}.md`, content);
  const { stderr, ...result } = command("html", `노트/${name}.md`);
  assert.match(stderr, warnings);
  assert.deepEqual(result, { status: 0, stdout: `노트/${name}.html\n` });
  return read(`노트/${name}.html`);
}

const html = build("note", NOTE, NOTE_WARNINGS);
const url = pathToFileURL(join(project, "노트/note.html")).href;

test("a note with five figures is one file under 2 MB, however it was saved", (t) => {
  t.diagnostic(`${Buffer.byteLength(html)} bytes`);
  assert.ok(Buffer.byteLength(html) < 2e6);
  assert.ok(build("windows", `\ufeff${NOTE.replaceAll("\n", "\r\n")}`, NOTE_WARNINGS) === html);
  const page = parse(html);
  assert.deepEqual([page.querySelector("html").getAttribute("lang"), page.querySelector("title").text, page.querySelector("h2").id], ["ko", "복제 노트", "레플리카와-isr"]);
  assert.equal(page.querySelectorAll('img[src^="data:image/svg+xml"]').length, 3 + 5);
});

test("its captions stay text and its sliders work in Chromium, without a request", async (t) => {
  const browser = await launch({ screenshots: false });
  t.after(() => browser.close());
  const [page, requests] = [await browser.newPage({ offline: true }), []];
  page.on("request", (request) => request.url().startsWith("data:") || requests.push(request.url()));
  await page.goto(url);
  assert.equal(await page.locator(".say").first().textContent(), `${CAPTION} "q"`);
  for (const figure of await page.locator("highwater-figure").all()) {
    await figure.scrollIntoViewIfNeeded();
    await figure.locator("[name=rf]").press("End");
  }
  assert.equal(await page.locator("[data-run=now]", { hasText: "replication.factor=5" }).count(), 5);
  assert.deepEqual(requests, [url]);
});

for (const { name, skip, launch } of ENGINES) {
  test(`its sliders work in ${name}, from a disk and under a policy that forbids every request`, { skip }, async (t) => {
    const policy = "default-src data: 'unsafe-inline' 'wasm-unsafe-eval'; report-uri /report";
    const requests = [];
    const server = createServer((request, response) => {
      requests.push(request.url);
      response.writeHead(200, { "content-type": "text/html", "content-security-policy": policy }).end(html);
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    t.after(() => server.close().closeAllConnections());
    const page = await launch();
    t.after(page.close);
    for (const address of [`http://127.0.0.1:${server.address().port}/`, url]) {
      await page.open(address);
      for (const index of SCENARIOS.keys()) {
        await page.evaluate((at) => document.querySelectorAll("highwater-figure")[at].scrollIntoView(), index);
        await page.press("End", (at) => document.querySelectorAll("highwater-figure")[at].shadowRoot.querySelector("[name=rf]"), index);
        await page.waitFor((at) => document.querySelectorAll("highwater-figure")[at].state.text.includes("5배"), index);
      }
    }
    assert.deepEqual([requests, page.errors], [["/"], []]);
  });
}

test("a failed expectation or a missing image names its line, and leaves the output as it was", () => {
  write("broken.html", "earlier");
  for (const [content, status, message] of [
    [fence(FAILING), 1, /^broken.md:13: expected leader = 1/],
    ["text\n![](none.png)", 2, /^broken.md:5: image none.png: no such file/],
    ['<p>\n<!-- <img src="old.png"> -->\n<img src="none.png">\n</p>', 2, /^broken.md:6: image none.png: no such file/],
    ["| a |\n|---|\n| ![](package.json) |", 2, /^broken.md:6: image package.json: expected one of/],
  ]) {
    write("broken.md", `---\ntitle: a\n---\n${content}`);
    const result = command("html", "broken.md");
    assert.match(result.stderr, message);
    assert.deepEqual([result.status, read("broken.html")], [status, "earlier"]);
  }
  assert.match(command("html", "broken.md", "-o", "broken.md").stderr, /expected a .html file/);
});

test("a library scenario gets the release and the sliders of its page", () => {
  assert.equal(command("html", "one-broker").status, 0);
  const { settings, controls } = parse(read("one-broker.html")).querySelector("highwater-figure").attributes;
  assert.match(settings, /^kafka=4.4/);
  assert.equal(controls, "rf");
});

test("Korean emphasis, footnotes, addresses and placeholders read as their author meant", () => {
  const page = parse(build("plain", "**ISR(In-Sync)**은 List<String> <b>b</b> linger.ms https://example.org/a 끝[^1]\n\n[^1]: 각주")).querySelector("main");
  assert.deepEqual(page.querySelectorAll("strong, b, a[href^=http]").map(({ text }) => text), ["ISR(In-Sync)", "b", "https://example.org/a"]);
  assert.match(page.text, /List<String>[^]*각주/);
});

test("a note in an Obsidian vault keeps its comments to itself, and finds its attachments", () => {
  const note = "글 %%비공개%% `%%code%%`\n\n%%\n비공개\n\n![[none.png]]\n%%\n\n![[a b.svg]] ![[첨부/a b.svg]]";
  write("노트/vault/.obsidian/app.json", "{}");
  write("노트/vault/첨부/a b.svg", "<svg/>");
  const page = parse(build("vault/공부/a", note)).querySelector("main");
  assert.deepEqual([page.text.trim(), page.querySelectorAll("img[src^=data]").length], ["a\n글  %%code%%", 2]);
  write("노트/vault/other/a b.svg", "<svg/>");
  assert.match(command("html", "노트/vault/공부/a.md").stderr, /a.md:9: image a b.svg: several files/);
  write("outside.md", "a\n%%비공개 메모%%");
  assert.match(command("html", "outside.md").stderr, /^outside.md:2: warning: %%…%% is left out/);
  assert.ok(!read("outside.html").includes("비공개 메모"));
});

test("a vault keeps line breaks, and an option chooses elsewhere", () => {
  write("노트/lines/.obsidian/app.json", "{}");
  assert.ok(build("lines/a", "하나\n둘").includes("<p>하나<br>\n둘</p>"));
  write("lines.md", "하나\n둘");
  for (const [option, expected] of [["--breaks", "하나<br>\n둘"], ["--no-breaks", "하나\n둘"]]) {
    assert.deepEqual([command("html", "lines.md", option).stderr, read("lines.html").includes(expected)], ["", true]);
  }
});

test("images are found in the folders of site generators", () => {
  for (const path of ["static/img/a.svg", "public/b.svg", "assets/c.svg", "content/post/d.svg", "static/media/e.svg", "files/f.svg"]) write(`노트/blog/${path}`, "<svg/>");
  const note = "---\nmedia_subpath: /media\n---\n![](/img/a.svg) ![](/b.svg) ![]({{ site.baseurl }}/assets/c.svg) ![](d.svg) ![](e.svg) ![[f.svg]]";
  write("노트/blog/hugo.toml", "");
  assert.equal(parse(build("blog/content/post", note)).querySelectorAll("img[src^=data]").length, 6);
});

test("a block that names a library figure gets its text, and a block in a comment is not checked", async () => {
  const block = fence("scenario two-brokers-down\ncontrols rf, min");
  const figures = parse(build("named", `${block}\n\n{% comment %}\n${fence(FAILING)}\n{% endcomment %}`)).querySelectorAll("highwater-figure");
  const source = encodeURIComponent(library["two-brokers-down"].replace(/^#.*\n/gm, ""));
  assert.deepEqual(figures.map(({ attributes }) => [attributes["data-source"], attributes.controls]), [[source, "rf,min"]]);
  const { default: plugin } = await importInstalled("highwater/markdown-it");
  const { attributes } = parse(new MarkdownIt().use(plugin).render(block)).querySelector("highwater-figure");
  assert.deepEqual([attributes["data-source"], attributes["data-controls"]], [source, "rf,min"]);
});

test("a note that was saved as .txt is told to be renamed", () => {
  write("note.txt", NOTE);
  assert.deepEqual(command("html", "note.txt"), { status: 2, stdout: "", stderr: "note.txt: this file looks like a Markdown note; rename it to .md\n" });
});
