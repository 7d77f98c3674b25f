import assert from "node:assert/strict";
import { test } from "node:test";

import { evaluate } from "@mdx-js/mdx";
import MarkdownIt from "markdown-it";
import { createSSRApp } from "vue";
import * as runtime from "vue/jsx-runtime";
import { renderToString } from "vue/server-renderer";

import { importInstalled, write } from "./project.mjs";
import { CAPTION, FAILING, fence, GOOD, indent, MISSPELLED, placeOfMisspelling } from "./samples.mjs";

const { render } = await importInstalled("highwater");
const { default: markdownItHighwater } = await importInstalled("highwater/markdown-it");
const { default: remarkHighwater } = await importInstalled("highwater/remark");

const withMarkdownIt = async (text, path, options) => new MarkdownIt().use(markdownItHighwater, options).render(text, { path });

const withRemark = (format) => async (value, path, options) => {
  const page = await evaluate({ value, path }, { ...runtime, format, remarkPlugins: [[remarkHighwater, options]] });
  return renderToString(page.default());
};

const PIPELINES = {
  "markdown-it": withMarkdownIt,
  "markdown-it and Vue": async (...args) => renderToString(createSSRApp({ template: await withMarkdownIt(...args) })),
  remark: withRemark("md"),
  MDX: withRemark("mdx"),
};

const attribute = (html, name) => new MarkdownIt().utils.unescapeAll(html.match(` ${name}="([^"]*)"`)[1]);

for (const [name, toHtml] of Object.entries(PIPELINES)) {
  test(`${name}: a block becomes a figure, and the author's text stays text`, async () => {
    const html = await toHtml(`${indent(fence(GOOD), "> ")}\n\nAfter.\n\n\`\`\`js\ncode\n\`\`\``.replaceAll("\n", "\r\n"), "post.md");
    assert.deepEqual(html.match(/(?<=<)[\w-]+/g), ["blockquote", "div", "highwater-figure", "img", "p", "pre", "code"]);
    assert.equal(decodeURIComponent(attribute(html, "data-source")), GOOD);
    assert.equal(attribute(html, "alt"), CAPTION);
  });

  test(`${name}: a block after a byte order mark is found`, async () => {
    assert.match(await toHtml(`\ufeff${fence(GOOD)}`, "post.md"), /<highwater-figure/);
  });

  test(`${name}: options reach the figure and its poster`, async () => {
    const meta = 'scene=2 settings="rf=2&min=1" controls=rf,min theme=dark title="a b=c" {1,3}';
    const html = await toHtml(fence(GOOD, meta), "post.md", { lang: "ko", theme: "light" });
    const expected = { scene: 2, settings: "rf=2&min=1", lang: "ko", theme: "dark" };
    for (const [key, value] of Object.entries({ ...expected, "data-controls": "rf,min" })) assert.equal(attribute(html, key), String(value));
    assert.equal(await (await fetch(attribute(html, "src"))).text(), (await render(GOOD, expected)).svg);
  });

  test(`${name}: an error names the place in the saved file, although the generator removed the front matter`, async () => {
    const body = `${fence(GOOD)}\n\n- item\n\n${indent(fence(MISSPELLED), "  ")}\n`;
    const saved = `\ufeff---\ntitle: Post\n---\n\n${body}`.replaceAll("\n", "\r\n");
    const path = write("saved.md", saved);
    await assert.rejects(toHtml(body, path), ({ message }) => message.startsWith(`${path}:${placeOfMisspelling(saved)}: `));
  });

  test(`${name}: failed expectations and wrong attributes fail the build`, async () => {
    await assert.rejects(toHtml(`\n${fence(FAILING)}`, "unsaved.md"), /unsaved\.md:11: expected leader = 1/);
    await assert.rejects(toHtml(`\n${fence(GOOD, "secne=2")}`, "unsaved.md"), /unsaved\.md:2: unknown option `secne`/);
    await assert.rejects(toHtml(fence(GOOD, "scene=9"), "unsaved.md"), /unsaved\.md:1: there is no scene 9/);
    await assert.rejects(toHtml(fence(GOOD, "controls=isr"), "unsaved.md"), /invalid control `isr`/);
  });
}

test("markdown-it adds the script once to each page with figures", () => {
  const md = new MarkdownIt().use(markdownItHighwater, { script: "highwater/figure.js" });
  const scripts = (figures) => md.render(`${fence(GOOD)}\n`.repeat(figures)).split('<script src="highwater/figure.js"').length - 1;
  assert.deepEqual([2, 0, 1].map(scripts), [1, 0, 1]);
});
