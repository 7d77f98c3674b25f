// The pages that web/tooling/build writes from its templates. No browser is needed.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { parse } from "node-html-parser";
import { tsImport } from "tsx/esm/api";

import { DIST } from "./browser.mjs";
import { UNLISTED } from "./unlisted.mjs";

const { liquid } = await tsImport("../../tooling/build/liquid.ts", import.meta.url);
const { figureLink } = await tsImport("../../elements/figure/link.ts", import.meta.url);

const read = (path) => readFileSync(join(DIST, path), "utf8");
const slugs = JSON.parse(read("library.json")).scenarios.map(({ slug }) => slug);
const courses = ["", "en/"].map((folder) => ["learn", "learn-failures", "learn-consumers"].map((name) => parse(read(`${folder}${name}.html`))));
const learn = courses.flat();

function values(page, selector, attribute) {
  const found = page.querySelectorAll(selector).map((element) => element.getAttribute(attribute));
  assert.ok(found.length > 0, selector);
  return found;
}

test("a template escapes its values, and fails on one that is missing", () => {
  assert.equal(liquid.parseAndRenderSync("{{ a }} and {{ b }}", { a: 1, b: "<2>" }), "1 and &lt;2&gt;");
  assert.throws(() => liquid.parseAndRenderSync("{{ a }}", {}), /undefined variable: a/);
  assert.throws(() => liquid.renderFileSync("figure", { slug: "typo", lang: "en", root: "", scenarios: {} }), /scenarios\.typo/);
});

// Any other anchor is taken for a link to the playground, which opens scenarios by name.
test("no place of the page has the name of a scenario", () => {
  const { scenarios } = JSON.parse(read("api/texts.json"));
  assert.ok("two-crashes" in scenarios);
  for (const page of learn) assert.deepEqual(values(page, "[id]", "id").filter((id) => id in scenarios), []);
});

test("every link within the page and every word that can be pressed has its target", () => {
  for (const page of learn) {
    for (const word of page.querySelectorAll("[data-term]").map((it) => it.getAttribute("data-term"))) assert.ok(page.getElementById(`word-${word}`), word);
    for (const anchor of values(page, "[href^='#']", "href")) assert.ok(page.getElementById(anchor.slice(1)) ?? figureLink(anchor.slice(1)), anchor);
    const figureLinks = page.querySelectorAll("[href^='#']").filter((link) => figureLink(link.getAttribute("href").slice(1)));
    assert.ok(figureLinks.length >= 3);
    for (const link of figureLinks) assert.ok(link.closest("section").querySelector("highwater-figure"), link.text);
  }
});

test("nothing is left open", () => {
  for (const page of learn) {
    assert.doesNotMatch(page.toString(), /\{[{%]|alt=""|label=""/);
    assert.match(values(page, "meta[name=description]", "content")[0], /^[^<]+$/);
    assert.match(page.querySelector("title").text, /^.+ — /);
  }
});

test("commands are escaped and follow their advice", () => {
  const [recovery, prevention] = read("en/min-isr-lowered.html").split("To prevent it");
  assert.ok(recovery.includes("&gt; whole-first.json\nkafka-reassign"), recovery);
  assert.ok(prevention.includes("has no leader") && !prevention.includes("<pre"), prevention);
  assert.doesNotMatch(read("en/two-crashes.html"), /<h2>/);
});

test("the library links to each listed scenario once, and each misunderstanding has its figure", () => {
  assert.ok(slugs.length > 100);
  const links = values(parse(read("en/library.html")), "main a", "href");
  for (const slug of slugs) assert.equal(links.filter((link) => link === `../en/${slug}.html`).length, UNLISTED.includes(slug) ? 0 : 1, slug);
  for (const lang of ["ko", "en"]) assert.equal(values(parse(read(`${lang}/myths.html`)), "[id^=myth-] highwater-figure[scene]", "scenario").length, 8);
});

test("an unlisted scenario keeps its page and its entry, and the page before it skips it", () => {
  for (const slug of UNLISTED) {
    assert.ok(slugs.includes(slug), slug);
    assert.deepEqual(values(parse(read(`ko/${slug}.html`)), "highwater-figure", "scenario"), [slug]);
  }
  assert.deepEqual(values(parse(read("en/leader-down.html")), "[rel=next]", "href"), ["clean-failover.html"]);
});

test("each part's table of contents has every chapter, and Learn's links to the frequent questions have their targets", () => {
  for (const course of courses) {
    const ids = [...course.flatMap((part) => values(part, ".opening, section[id]:not(#words)", "id")), "words"];
    for (const page of course) {
      const links = values(page, ".chapters a", "href").filter((link) => !link.includes("myths.html"));
      assert.deepEqual(links.map((link) => link.split("#")[1]), ids);
      const questions = new Set(values(page, "[href*='myths.html#']", "href"));
      assert.equal(questions.size, 4);
      for (const link of questions) {
        const [path, id] = link.replace("../", "").split("#");
        assert.ok(parse(read(path)).querySelector(`#${id} > highwater-figure`), link);
      }
    }
    assert.ok(course[0].querySelector("section p").querySelectorAll("dfn").length <= 3);
  }
});
