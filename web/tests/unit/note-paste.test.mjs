// The Markdown of formatted text from the clipboard.

import assert from "node:assert/strict";
import { test } from "node:test";

import { tsImport } from "tsx/esm/api";

const { formattedText } = await tsImport("../../pages/write/clipboard.ts", import.meta.url);
const { fromFormattedText } = await tsImport("../../pages/write/note/paste.ts", import.meta.url);
const { renderNote } = await tsImport("../../publish/note/render.ts", import.meta.url);

const convert = (html) => fromFormattedText(html, () => "image.png");

test("what editors and blogs copy becomes Markdown without an omission", () => {
  for (const [html, markdown] of [
    ['<b style="font-weight:normal" id="docs-internal-guid-1"><p><span style="font-weight:700">a</span> <span style="font-style:italic">b</span></p><ol start="3"><li><p>c</p></li></ol></b>', "**a** *b*\n\n3. c"],
    ['<p><b><span style="font-weight: 700">a</span></b>&nbsp;2<sup>31</sup></p><p>\u200b</p><h2>c<a href="#c"><svg aria-hidden="true"></svg></a></h2>', "**a** 2<sup>31</sup>\n\n## c"],
    ['<pre data-ke-language="java"><code><span class="lineno">1</span>a();<br>  b();</code><button>Copy</button></pre>', "```java\na();\n  b();\n```"],
    ['<table><tr><td class="gutter"><pre>1\n2</pre></td><td><pre><code class="language-sh">a\nb</code></pre></td></tr></table>', "```sh\na\nb\n```"],
    ["<table><caption>a</caption><tr><td>b</td><td>c</td></tr><tr><td><p>d</p><p>e</p></td><td>f|g<br>h</td></tr></table>", "a\n\n| b | c |\n| - | - |\n| d<br>e | f\\|g<br>h |"],
    ['<ul><li><input type="checkbox" checked> a<ul><li>b</li></ul></li></ul>', "- [x] a\n  - b"],
    ['<p><span class="katex"><math><semantics><mi>x</mi><annotation encoding="application/x-tex">x_1</annotation></semantics></math><span class="katex-html">x1</span></span></p>', "$x_1$"],
    ['<figure><img src="data:image/gif;base64,R0" data-src="https://example.org/a.png" alt="a"><figcaption>b</figcaption></figure>', "![a](https://example.org/a.png)\n\nb"],
    ['<a href="https://example.org/#record-batch">a</a>', "[a](https://example.org/#record-batch)"],
    ['<p><a href="https://example.org/post#scene-2">a</a></p><highwater-figure side="2" data-source="scenario%20b"><img src="c.svg"></highwater-figure>', "[a](#scene-2)\n\n```hw side=2\nscenario b\n```"],
  ]) {
    assert.deepEqual(convert(html), { markdown, omissions: [] });
  }
});

test("whatever the Markdown lacks is named", () => {
  const { markdown, omissions } = convert(`<img src="file:///C:/clip.png" alt="a"><svg><text>b</text></svg><math><mi>c</mi></math>
    <iframe src="https://example.org/d"></iframe><table><tr><td colspan="2">e</td></tr></table><dialog open>f</dialog>`);
  assert.deepEqual(omissions.map(({ kind, text }) => `${kind} ${text}`), ["image a", "drawing b", "formula c", "media https://example.org/d", "mergedCells e", "text f"]);
  assert.match(markdown, /example\.org\/d/);
});

test("pasted text stays text in the note", () => {
  const text = "100%% a %%b%% ==c== $d$ <e> <!-- f --> [[g]] *h* {% comment %}i{% endcomment %} [^j]";
  const { markdown } = convert(`<p>${text.replaceAll("<", "&lt;")}</p>`);
  const note = renderNote(markdown, { name: "note", breaks: true });
  assert.equal(note.toHtml([]), `<p>${text.replaceAll("<", "&lt;").replaceAll(">", "&gt;")}</p>\n`);
  assert.deepEqual(note.problems.filter(({ severity }) => severity === "error"), []);
});

test("Markdown and code that an editor has colored are not formatted text", () => {
  for (const html of ['<div style="white-space: pre"><div><span style="font-weight: bold"># a</span></div><br></div>', "<pre><code><b>a</b></code></pre>", "<p># a</p><p>b</p>", '<div># a<br><a href="https://example.org">b</a></div>', ""]) {
    assert.equal(formattedText(html), undefined);
  }
  for (const html of ["<ol><li>a</li></ol>", "<p>a <code>b</code></p>", "<p>a</p><pre>b</pre>"]) assert.equal(formattedText(html), html);
});
