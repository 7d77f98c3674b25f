// A property of generated notes: an export has only the words of the preview and of the scenarios' statements.

import assert from "node:assert/strict";
import { test } from "node:test";

import { tsImport } from "tsx/esm/api";

import { generator } from "../support/seeded.mjs";

const { figureWithPoster } = await tsImport("../../publish/export/html.ts", import.meta.url);
const { renderNote } = await tsImport("../../publish/note/render.ts", import.meta.url);
const { toMarkdown } = await tsImport("../../publish/note/to-markdown.ts", import.meta.url);

const NOTES = 1500;

// Each W becomes a word of its own, each P a private word, and each S a word of a statement.
const COMMENTS = ["%%P%%", "%% P P %%", "<!-- P -->", "{% comment %}P{% endcomment %}", "%%P `P` P%%"];
const PHRASES = [
  "W", "W W", "**W**", "==W==", "~~W~~", "`W`", "`%%W%%`", "[W](https://example.org/W)", "[[P|W]]", "[W][link]", "W[^used]", "W^[W]", "<b>W</b>", "![W](a.png)", "$W$",
  ...COMMENTS,
];
const UNCLOSED = ["`", "W`W", "100%%", "%% P", "<!-- P", "**", "==", "[[", "[", "$", "<b>"];
const BLOCKS = [
  "T", "T\nT", "# T", "> T", "> [!tip]- T\n> T", "- T\n- [x] T", "1. T\n\n   T", "<div>\nT\n</div>", "\tC", "%%\nP\n\nP\n%%", "<!--\nP\n-->", "[//]: # (P)",
  "| W | W |\n|---|---|\n| T | W |", "| W |\n|---|\n| W | P |", "[^used]: T", "[^unused]: P ^[P]", "[link]: https://example.org/W", "[unused]: https://example.org/P",
  "```sh title=P\nW\n```", "```xml\n<!-- W -->\n```", "```sh\nW\n\nC", "<script>P</script>", '```hw title="P"\n# P\nscenario S\nsay "S # S" # P\n```',
];

function generate(seed) {
  const random = generator(seed);
  const pick = (items) => items[Math.floor(random() * items.length)];
  const several = (most, make) => Array.from({ length: 1 + Math.floor(random() * most) }, make);
  const line = () => `W ${several(4, () => pick(random() < 0.06 ? UNCLOSED : PHRASES)).join(" ")}`;
  const frontMatter = pick(["", "", "---\ntitle: W\nnote: P\n---\n", "---\n\n# P\nnote: P\n---\n"]);
  const body = several(6, () => pick(BLOCKS)).join("\n\n").replace(/T/g, line).replace(/C/g, () => pick(COMMENTS));
  let count = 0;
  return (frontMatter + body).replace(/[WPS]/g, (kind) => `${{ W: "word", P: "private", S: "statement" }[kind]}${count += 1}x`);
}

const wordsOf = (text) => text.match(/(?:word|private|statement)\d+x/g) ?? [];

function render(text) {
  return renderNote(text, { name: "file", breaks: false, findImage: (path) => ({ url: path, bytes: 1 }) });
}

test("every word of an export is in the preview or in a scenario's statement", () => {
  const counts = { exported: 0, refused: 0, figures: 0 };
  for (let seed = 1; seed <= NOTES; seed += 1) {
    const text = generate(seed);
    const note = render(text);
    if (note.problems.some(({ severity }) => severity === "error")) {
      counts.refused += 1;
      continue;
    }
    // A block with other lines than the generated ones has a syntax error, which also stops an export.
    if (note.blocks.some((block) => block.text.split("\n").length !== 3)) continue;
    counts.exported += 1;
    counts.figures += note.blocks.length;
    const preview = wordsOf(render(text).toHtml(note.blocks.map(() => "")));
    const statements = note.blocks.flatMap((block) => wordsOf(block.text)).filter((word) => word.startsWith("statement"));
    const exports = {
      Markdown: toMarkdown(note, note.blocks.map(() => "![](figure.gif)")),
      HTML: note.toHtml(note.blocks.map((block) => figureWithPoster(block.text, {}, { svg: "", captions: [] }))),
    };
    for (const [format, content] of Object.entries(exports)) {
      assert.deepEqual(new Set(wordsOf(content)), new Set([...preview, ...statements]), `${format} of seed ${seed}:\n${text}`);
    }
  }
  assert.ok(counts.exported > NOTES / 2 && counts.refused > NOTES / 20 && counts.figures > NOTES / 20, JSON.stringify(counts));
});

test("a comment of a generated note is in no export", () => {
  let comments = 0;
  for (let seed = 1; seed <= NOTES; seed += 1) {
    const text = generate(seed);
    const note = render(text);
    if (note.problems.some(({ severity }) => severity === "error")) continue;
    const commented = [...text.matchAll(/(?:%% ?|<!-- |comment %\})(private\d+x)/g)].map(([, word]) => word);
    comments += commented.length;
    const published = wordsOf(note.toHtml(note.blocks.map(() => "")));
    assert.deepEqual(commented.filter((word) => published.includes(word)), [], `seed ${seed}:\n${text}`);
  }
  assert.ok(comments > NOTES / 3, String(comments));
});
