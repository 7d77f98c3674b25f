// `highwater markdown`, `highwater blog-script`, and the scenes that the plugins store.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { decode } from "fast-png";
import { unzipSync } from "fflate";
import MarkdownIt from "markdown-it";

import { publish } from "../author.mjs";
import { DIST, launch } from "../browser.mjs";
import { followList, LIST, withholdModule } from "../list.mjs";
import { serve } from "../serve.mjs";
import { command, importInstalled, project, write } from "./project.mjs";
import { FAILING, fence, GOOD } from "./samples.mjs";

const read = (name) => readFileSync(join(project, name));

test("markdown writes a picture for each figure and side, overwrites nothing unasked, and reads its own output", () => {
  write("글/그림 1.svg", "<svg/>");
  const note = `# 글\n\n<!-- 비공개 -->\n![구성](<그림 1.svg>)\n\n${fence(GOOD)}\n\n${fence("scenario two-crashes", "scene=4")}\n`;
  write("글/노트.md", note);
  const names = ["images/그림-1.svg", "images/노트-1.gif", "images/노트-2-1.png", "images/노트-2-2.png", "노트.md"];
  assert.deepEqual(command("markdown", "글/노트.md"), { status: 0, stderr: "", stdout: names.map((name) => `글/노트-with-pictures/${name}\n`).join("") });
  const exported = read("글/노트-with-pictures/노트.md").toString();
  assert.doesNotMatch(exported, /비공개/);
  assert.match(exported, /!\[[^\]]*Kafka 0\.10: [^\]]*[가-힣][^\]]*\]\(images\/노트-2-1\.png\)/);
  assert.equal(read("글/노트-with-pictures/images/노트-1.gif").toString("latin1", 0, 6), "GIF89a");
  const { width, data } = decode(read("글/노트-with-pictures/images/노트-2-1.png"));
  assert.ok(width === 1536 && new Set(data).size > 100, "the picture is not blank");

  write("글/노트-with-pictures/노트.md", `${exported}\n고침\n`);
  const refused = command("markdown", "글/노트.md");
  assert.deepEqual([refused.status, refused.stdout], [3, ""]);
  assert.match(refused.stderr, /exists.*--force/);
  assert.match(command("markdown", "글/노트.md", "-o", "글", "--force").stderr, /is an input of this command/);
  assert.equal(read("글/노트.md").toString(), note);

  assert.equal(command("check", "글/노트-with-pictures/노트.md").stdout, "2 passed, 0 failed\n");
  assert.equal(command("markdown", "글/노트-with-pictures/노트.md", "-o", "글/다시.zip").status, 0);
  const again = unzipSync(read("글/다시.zip"));
  assert.deepEqual(Object.keys(again), names);
  assert.equal(Buffer.from(again["노트.md"]).toString().replace(/\n+/g, "\n"), `${exported}고침\n`.replace(/\n+/g, "\n"));
});

test("a scenario that was copied from a terminal gives the figure of the clean text", async () => {
  const copied = GOOD.replace("produce", "\u001b[32mproduce\u001b[0m");
  const { default: plugin } = await importInstalled("highwater/markdown-it");
  const outputs = Object.entries({ clean: GOOD, copied }).map(([name, text]) => {
    write(`${name}/a.md`, fence(text));
    assert.equal(command("markdown", `${name}/a.md`).stderr, "");
    command("html", `${name}/a.md`);
    return [read(`${name}/a-with-pictures/images/a-1.gif`).toString("base64"), read(`${name}/a.html`).toString(), new MarkdownIt().use(plugin).render(fence(text))];
  });
  for (const [index, name] of ["markdown", "html", "plugin"].entries()) assert.ok(outputs[0][index] === outputs[1][index], name);
});

test("html and markdown warn about a link to a missing scene, and a list gets only the picture of its side", () => {
  write("링크.md", `1. [a](#scene-2)\n2. [b](#scene-9)\n\n${fence("scenario two-crashes\nshow second-side", "moment=2")}`);
  for (const name of ["html", "markdown"]) assert.match(command(name, "링크.md").stderr, /^링크\.md:2: warning: the link to `#scene-9` names a scene[^\n]*\n$/);
  assert.deepEqual(read("링크-with-pictures/링크.md").toString().match(/Kafka 0\.\d+:|\]\(#/g), ["Kafka 0.11:"]);
});

test("markdown writes nothing for a note with a failing figure", () => {
  write("실패.md", fence(FAILING));
  assert.equal(command("markdown", "실패.md").status, 1);
  assert.equal(existsSync(join(project, "실패-with-pictures")), false);
});

test("blog-script writes the site's file, and prints the lines for the skin", () => {
  assert.match(command("blog-script", "--lang", "ko", "-o", "스킨").stdout, /src="\.\/images\/highwater-ko\.js"/);
  assert.ok(read("스킨/highwater-ko.js").equals(readFileSync(join(DIST, "highwater-ko.js"))));
  assert.equal(command("blog-script", "--lang", "ko", "-o", "스킨").status, 3);
  assert.equal(command("blog-script").status, 2);
});

test("a plugin's figure steps in either language without the module, unless its text has changed", async (t) => {
  const { default: plugin } = await importInstalled("highwater/markdown-it");
  command("assets", "stored/highwater");
  const html = new MarkdownIt().use(plugin, { script: "highwater/figure.js" }).render(fence("scenario acks-and-a-crash"));
  const [server, browser] = await Promise.all([serve(join(project, "stored")), launch({ screenshots: false })]);
  t.after(() => browser.close().then(server.close));
  const page = await browser.newPage({ reducedMotion: "reduce" });
  await page.route(/player_bg|figure\/engine/, (route) => route.abort());
  for (const [lang, caption] of [["ko", /리더에만/], ["en", /leader/]]) {
    write(`stored/${lang}.html`, `<!doctype html><html lang="${lang}"><meta charset="utf-8">${html}`);
    await page.goto(`${server.url}${lang}.html`);
    await page.locator(".go").click();
    await page.locator(".say", { hasText: caption }).waitFor();
    await page.locator(".dots .was").waitFor();
  }
  await page.locator("highwater-figure").evaluate((figure, text) => figure.play(text), GOOD);
  await page.locator(".unavailable").waitFor();
});

test("a list drives a figure that a plugin has stored, while the module is withheld", async (t) => {
  const { default: plugin } = await importInstalled("highwater/markdown-it");
  const [site, browser] = [await serve(DIST), await launch({ screenshots: false })];
  t.after(() => Promise.all([browser.close(), site.close()]));
  const script = readFileSync(new URL("../../../../scenarios/hw-timeline-100.hw", import.meta.url), "utf8").replace("cluster ", "cluster names=A,B ");
  const items = LIST.map((item, index) => `${item} [(scene ${index + 2})](#scene-${index + 2})`).join("\n");
  const html = new MarkdownIt().use(plugin, { script: `${site.url}figure.js` }).render(`[A](#broker-A) writes [n](#record-n).\n\n${items}\n\n${fence(script, "lang=en")}`);
  const page = await (await browser.newContext({ reducedMotion: "reduce" })).newPage();
  await withholdModule(page);
  await followList(await publish(t, page, html), "A");
});
