// The manual's anchors, on GitHub and on the site, without a build.

import assert from "node:assert/strict";
import { posix } from "node:path";
import { test } from "node:test";

import { register } from "tsx/esm/api";

import { atLeast } from "../support/found.mjs";
import { pagesIn, read } from "../support/manual.mjs";
import { missing, released } from "../support/released.mjs";

register();
const { parse, render } = await import("../../tooling/build/markdown.ts");
const { MOVED_PAGES } = await import("../../tooling/build/moved-pages.ts");

const PAGES = [...pagesIn("docs"), ...pagesIn("docs/ko"), "README.md", "README.ko.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md"];
const RELEASED = atLeast(30, released("calls", "anchors.txt").split("\n").map((line) => line.replace(/[^/ ]+(?=\.md)/, (name) => MOVED_PAGES[name] ?? name).split(" ")));

const source = (path) => parse(path, read(path));
const anchorsOnGitHub = (path) => source(path).headings.flatMap(({ id, formerIds }) => [id, ...formerIds]);

function anchorsOnSite(path) {
  const html = render(source(path), source(path.replace("/ko/", "/")), path.includes("/ko/") ? "ko" : "en");
  return [...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id);
}

test("every released anchor exists on GitHub", () => {
  for (const [path, ...anchors] of RELEASED) assert.deepEqual(missing(anchors, anchorsOnGitHub(path)), [], path);
});

test("every released anchor exists on the site, also in the page's translation", () => {
  for (const [path, ...anchors] of RELEASED) {
    const translations = PAGES.filter((page) => page === path.replace("docs/", "docs/ko/"));
    for (const page of [path, ...translations]) assert.deepEqual(missing(anchors, anchorsOnSite(page)), [], page);
  }
});

test("every link to a section leads to it on GitHub", () => {
  const links = PAGES.flatMap((path) => {
    const hrefs = source(path).tokens.flatMap(({ children }) => children ?? []).flatMap((token) => token.attrGet("href") ?? []);
    return hrefs.filter((href) => /^([\w./-]+\.md)?#/.test(href)).map((href) => [path, ...decodeURI(href).split("#")]);
  });
  const dead = atLeast(100, links).filter(([path, file, anchor]) => !anchorsOnGitHub(file ? posix.join(posix.dirname(path), file) : path).includes(anchor));
  assert.deepEqual(dead, []);
});
