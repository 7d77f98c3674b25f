// The renderer of notes, without a browser.

import assert from "node:assert/strict";
import { test } from "node:test";

import MarkdownIt from "markdown-it";
import { parse } from "node-html-parser";
import { tsImport } from "tsx/esm/api";

import { PHOTOS } from "../support/photos.mjs";

const { renderNote } = await tsImport("../../publish/note/render.ts", import.meta.url);
const { looksLikeNote } = await tsImport("../../publish/note/syntax.ts", import.meta.url);
const { matchFiles } = await tsImport("../../pages/write/note/image-files.ts", import.meta.url);
const { statementsOf } = await tsImport("../../elements/figure/statements.ts", import.meta.url);
const { withoutMetadata } = await tsImport("../../publish/note/image-metadata.ts", import.meta.url);
const { restoreBlocks } = await tsImport("../../publish/note/stored-block.ts", import.meta.url);
const markdown = await tsImport("../../publish/note/to-markdown.ts", import.meta.url);
const { zip } = await tsImport("../../publish/note/zip.ts", import.meta.url);

const listed = (problems) => problems.map(({ line, kind }) => `${line} ${kind}`);

function render(text, options) {
  const note = renderNote(text, { name: "file", breaks: false, findImage: (path) => ({ url: `image:${path}`, bytes: 1e6 }), ...options });
  return { ...note, html: note.toHtml([]).replaceAll("\n", ""), problems: listed(note.problems), errors: listed(note.problems.filter(({ severity }) => severity === "error")) };
}

function toMarkdown(text, breaks = false) {
  const note = renderNote(text, { name: "file", breaks, findImage: (path) => ({ url: `images/${path.replace(/.*\/| /g, "")}`, bytes: 1 }) });
  return markdown.toMarkdown(note, note.blocks.map((_, index) => `![figure](${index}.gif)`));
}

test("the usual extensions are rendered without a warning", () => {
  for (const [text, expected] of [
    ['---\ntitle: "a \\"b\\""\n---\n# c', '<h1>a &quot;b&quot;</h1><h1 id="c">'],
    ["---\n\ntitle: >\n  a\n  b\n---", "<h1>a b</h1>"],
    ["+++\ntitle = 'a'\n+++", "<h1>a</h1>"],
    ['{\n  "title": "a"\n}', "<h1>a</h1>"],
    ["---\n\na\n\n---", "<hr><p>a</p><hr>"],
    ["> [!NOTE]\n> a", '<div data-callout="note"><p>Note</p><p>a</p></div>'],
    ["> [!question]- *a*\n> > b", '<details data-callout="question"><summary><em>a</em></summary><blockquote><p>b</p></blockquote></details>'],
    ["- [x] **a**", '<input type="checkbox" disabled="" checked=""> <strong>a</strong>'],
    ["==1==이다. a==b, c==d", "<mark>1</mark>이다. a==b, c==d"],
    ["# A b\n[[#A b|c]]", '<a href="#a-b">c</a>'],
    ["# a {#b}", '<h1 id="b">a</h1>'],
    ["| a |\n|-|\n| ![[a b.png\\|40]] |", '<img src="image:a b.png" alt="" width="40">'],
    ["{% highlight properties %}\n# a\n{% endhighlight %}", '<span class="hljs-comment"># a</span>'],
    ['{{< figure src="a.png" caption="b" >}}', '<img src="image:a.png" alt=""><figcaption>b</figcaption>'],
    ["![]({{site.url}}{{ site.baseurl }}/a.png)![]({{ '/b.png' | relative_url }})", '<img src="image:/a.png" alt=""><img src="image:/b.png"'],
    ["{% raw %}{{ a }}{% endraw %}", "<p>{{ a }}</p>"],
    ["<details><summary>List<String></summary></details>", "<summary>List&lt;String&gt;</summary>"],
    ["<Leader>\n**a** <host:port>", "&lt;Leader&gt;<strong>a</strong> &lt;host:port&gt;"],
    ["${a%%b} ${c%%d}", "${a%%b} ${c%%d}"],
    ["<br>\n# a", '<br><h1 id="a">'],
    ["https://example.org/a를 $5 and $6", "/a</a>를 $5 and $6"],
    ["| a |\n|-|\n{% comment %}b{% endcomment %}\n| c |", "<td>c</td>"],
  ]) {
    const { html, problems } = render(text);
    assert.ok(html.includes(expected), html);
    assert.deepEqual(problems, [], text);
  }
});

test("what is not rendered gets a warning at the author's line", () => {
  const before = "---\ntitle: a\n---\n{% comment %}\n\n{% endcomment %}\n{% highlight c %}\na\n{% endhighlight %}\n\n";
  for (const [text, line, kind] of [
    ["```mermaid\na\n```", 1, "shownAsCode"],
    ["```java title=A\na\n```", 1, "ignored"],
    ["```\na", 1, "unclosedFence"],
    ["`a\nb` $x_1$", 2, "unsupported"],
    ["{{< youtube a >}}", 1, "unsupported"],
    ["{% include a.html %}", 1, "unsupported"],
    ["a {{ site.url }}", 1, "unsupported"],
    [":::tip", 1, "unsupported"],
    ["![[other]]", 1, "unsupported"],
    ["<div>\n<iframe src=a></iframe></div>", 2, "unsupported"],
    ["> a\n{: .tip }", 2, "ignored"],
    ["> [!tip]\n> [[other]]", 2, "localLink"],
    ["<!--\n-->\n[a](b.md)", 3, "localLink"],
    ["[a](#b)", 1, "missingAnchor"],
    ["![](a b.png)", 1, "unparsed"],
    ["![](https://example.org/a.png)", 1, "remoteImage"],
    ["<div>\n**a**\n</div>", 2, "markdownInHtml"],
    ["| a |\n|-|\n| `b|c` |", 3, "extraCells"],
    ["**a**\n\t1. b\n\t\t- c", 2, "indentedList"],
    ["--since <time>", 1, "unclosedTag"],
    ["<p\nid=a>b\nc</p>", 2, "joinedHtmlLines"],
    ["[^1]: a", 1, "unusedDefinition"],
    ["[주의]: 설명", 1, "unusedDefinition"],
    ["a %%b%%", 1, "percentComment"],
    ["<script>\na\n</script>", 1, "ignored"],
    [`${">".repeat(101)} a`, 1, "tooDeep"],
  ]) assert.deepEqual(render(before + text).problems, [`${10 + line} ${kind}`], text);
  assert.deepEqual(render("a\nb\nc", { breaks: undefined }).problems, ["1 joinedLines"]);
  assert.deepEqual(render("---\ntitle: [a] b\n---").problems, ["1 frontMatter"]);
  assert.deepEqual(render("---\nsubtitle: a\ndraft: true\n---").problems, ["2 field", "3 draft"]);
  assert.deepEqual(render("---\ntitle: [a] b\npublish: No\n---").problems, ["1 frontMatter", "3 draft"]);
});

const COMMENTS = ["%%X%%", "<!--X-->", "{% comment %}X{% endcomment %}", "{%- # X -%}", "{::comment}X{:/}", "{{/* X */}}", "{{< comment >}}X{{< /comment >}}", "{/* X */}"];

test("comments are never published, and stay in code", () => {
  const places = ["X", "# a X", "a ` b\n\nX `", "\\` X `", "![a X](a.png)", "<div>\n` X `\n</div>", "> - a\n>\n>     X", "|a|b|c|\n|-|-|-|\n|`|X|`|", "{{ a X }}", "$a X b$",
    "{% raw %}```\na\n```\n{% endraw %}\nX", "a[^1]\n\n[^1]: b\n\n    X"];
  for (const comment of COMMENTS) {
    for (const place of places) {
      for (const content of ["secret", "\nsecret\n\n```hw\nsecret\n```\n\nsecret\n"]) {
        const text = `${place.replace("X", comment.replace("X", content))}\n\npublic`;
        const { html, title, blocks, errors } = render(text);
        // A `%%` within a line may be a percent sign, so it can't begin or end a comment of several paragraphs.
        const isUnclear = comment === "%%X%%" && content !== "secret" && !/^[ >]*X$/m.test(place);
        assert.deepEqual([/secret/.test(html + title), /public/.test(html), blocks, errors.length], [false, !isUnclear, [], Number(isUnclear)], text);
      }
    }
    for (const place of ["`X`", "{.a `} X`", "{{ \\``X`", "``a`\nb X``", "```\nX\n```", "    X", "> ~~~\n> X\n> ~~~", "{% highlight text %}\nX\n{% endhighlight %}"]) {
      assert.ok(render(place.replace("X", comment)).html.includes(comment.replaceAll("<", "&lt;").replaceAll(">", "&gt;")), `${comment} in ${place}`);
    }
  }
  for (const text of ["%%\nsecret", "<!--\n\nsecret", "\n---\nkey: secret\n---", "---\n\n# secret\n\n'a key': secret\n---", "+++\n\n[secret]\n+++", "---\u00a0\nkey: secret\n---\u00a0",
    "[^a]: b[^c]^[secret]\n\n[^c]: secret", "<script>secret</script>", "<style>\n\nsecret\n</style>", "[//]: # (secret)", "{% comment %}{% comment %}{% endcomment %}secret{% endcomment %}"]) {
    assert.equal(render(text).html, "", text);
  }
});

test("text that may or may not be a comment is an error with its line", () => {
  for (const [text, ...errors] of [
    ["a\n\nb <!-- secret", "3 unclosedComment"],
    ["a %% secret\n\nsecret", "1 unclosedComment"],
    ["{% comment %}\nsecret", "1 unclosedComment"],
    ["---\ntitle: a %%secret\n---", "2 unclosedComment"],
    ["a\n\nat 100%% now\n\nb\n\n%%secret%%\n\nc", "3 strayPercent"],
    ["100%% a %% secret %% b 50%%", "1 strayPercent"],
    ["a %% b\n\n%%\nsecret\n%%\n\nc %% d", "1 strayPercent"],
    ["a %% b %%secret%% c %% d", "1 strayPercent"],
    ["%% a\n\n%% secret %%\n\n%% b", "1 strayPercent"],
    ["%%\n```mermaid\n%% a\n```\nsecret\n%%", "1 commentEndsInCode"],
    ["<!-- a <!-- b --> secret -->", "1 commentWithTwoEnds"],
    ["<!--\nleader --> follower\nsecret\n-->", "1 commentWithTwoEnds"],
    ["Press ` then %%secret%% and use `acks=all`.", "1 commentInInlineCode"],
    ["a\nIt`s a typo <!-- secret -->\nand it`s another.", "2 commentInInlineCode"],
    ["키(`) %%secret%% (`값`)", "1 commentInInlineCode"],
    ["a\nb ![it`s %%secret%% and it`s](a.png)\nc^[it`s %%secret%% and it`s]", "2 commentInInlineCode", "3 commentInInlineCode"],
    ["a\n\n\t%%secret%%\n\n## b\n    c\n    <!-- secret -->\n\n1. d\n\n\t\t%%secret%%", "3 commentInIndentedCode", "7 commentInIndentedCode", "11 commentInIndentedCode"],
    ["a\n\n```sh\nls\n\n%%secret%%", "3 commentInUnclosedFence"],
    ["```sh\nls\n\n<!-- secret -->\n\n```sh\nls\n```", "1 commentInUnclosedFence"],
    ["```\nls\n\n%%secret%%\n\n```\nls\n```", "1 commentInUnclosedFence"],
    ["a\n[//]: # (secret)", "2 commentInParagraph"],
    ["---\nnote: secret\n\ntext", "1 unclosedFrontMatter"],
    ['<p hidden>secret</p>\n\na <b style="display: none">secret</b>', "1 hiddenHtml", "3 hiddenHtml"],
  ]) assert.deepEqual(render(text).errors, errors, text);
  for (const text of [
    "`%%a%%`, `<b><!-- a --></b>`를 `100%%`", "` and ``%%a%%``", "\\` and `%%a%%`", "    printf 100%%\n    echo ${a%%b}", "```xml\n<!-- a -->\n```\n\n```sh\nls",
    "<!-- a -->\n\nleader --> follower", "a%%b%%c %% d\ne %%", "the <script> tag",
  ]) assert.deepEqual(render(text).errors, [], text);
});

/** In each text, the backtick opens no code span that reaches X. */
const LONE_BACKTICKS = [
  "> [!note] The ` key\n> X", "> > [!tip]- `\n> > X", "> [!a`] X", '[a](https://example.org "`") X', "[a](https://example.org/`) X", '![a](a.png "`") X',
  "<https://example.org/`> X", '<b title="`">a</b> X', "[[a`b]] X", "![[a.png|`]] X", "\\(a_`\\) X", "a[^`] b\n\n[^`]: X", "a^[b^[c]] [[`]] X",
  "Some text before it ![an image with X](a.png)", "Some text before it^[a footnote^[within another: X]]",
  '# [a](b "`") X', '[a](b "`") X\n===', '- a\n\t- [a](b "`")\n\tX', '|a|b|\n|-|-|\n|`|\\| [a](b "`") X|', '![[a](b "`") X](a.png)', 'a^[[a](b "`") X]',
  "%% ` %% X", "a <!-- ` --> X", "%%\n\n` %%\nX", "|a|b|\n|-|-|\n|%%`|%%|X|", "\\` X",
];

test("a lone backtick neither publishes a comment nor removes one from code", () => {
  for (const place of LONE_BACKTICKS) {
    for (const comment of COMMENTS) {
      const [secret, code] = [comment.replace("X", "secret"), `\`${comment.replace("X", "kept")}\``];
      for (const content of [`a ${secret} ${code}`, `${code} ${secret} \`a\``]) {
        const text = place.replace("X", content);
        const { html, title } = render(text);
        assert.deepEqual([/secret/.test(html + title), /kept/.test(html)], [false, true], text);
      }
    }
  }
  const { html, problems } = render("# Keys\n\n> [!note] The ` key\n> Body %%PRIVATE%% with `acks`.");
  assert.ok(html.includes("<p>The ` key</p><p>Body  with <code>acks</code>.</p>"), html);
  assert.deepEqual(problems, ["4 percentComment"]);
});

test("comments are left out of titles, attributes and tags", () => {
  const places = ['[a](b "`X`")', '[a]\n\n[a]: b "`X`"', "[[a|`X`]]", "![[a.png|`X`]]", '<b title="`X`">a</b>', '<code title="X">a</code>', "<div>C:\\X</div>",
    "a {.b X}", 'import X from "a"', '{{< figure src="a.png" caption="X" >}}', '---\ntitle: "a X"\n---', "```X\na\n```", "```hw X\na\n```", "- a\n\n%%b%%\n\n    X"];
  for (const place of places) {
    for (const comment of COMMENTS) {
      const text = `${place.replace("X", comment.replace("X", "secret"))}\n\npublic`;
      const note = JSON.stringify({ ...render(text), markdown: toMarkdown(text) });
      assert.deepEqual([/secret/.test(note), /public/.test(note)], [false, true], text);
    }
  }
});

test("a note past a limit is refused at the first line that exceeds it", () => {
  for (const [part, limit, problem] of [["```hw\n```\n", 200, "401 tooManyFigures"], ["a^[b]\n", 1000, "1001 tooManyFootnotes"], ["![](a.png)\n", 50, "51 imagesTooLarge"]]) {
    assert.deepEqual([render(part.repeat(limit)).problems, render(part.repeat(limit + 1)).problems], [[], [problem]]);
  }
});

test("a part of a scenario is not taken for a note", () => {
  assert.deepEqual(["# 제목\n\n본문", "a\n- b", "# comment\nwait 1s", "# comment"].map(looksLikeNote), [true, true, false, false]);
});

test("images with one name are told apart only by their folders", () => {
  const paths = ["./a/1.png", "b/1.png"];
  const files = ["note/a/1.png", "note/b/1.png"].map((webkitRelativePath) => ({ name: "1.png", webkitRelativePath }));
  assert.deepEqual([...matchFiles(paths, files).matches.values()], files);
  assert.equal(matchFiles([paths[0]], [files[1]]).matches.size, 0);
  assert.deepEqual(matchFiles(paths, [{ name: "1.png" }]), { matches: new Map(), ambiguous: ["1.png"], others: [] });
});

test("Markdown with pictures has no private text, and names its own copies of the images", () => {
  for (const [text, expected] of [
    ["---\ntitle: a*\nsecret: b\n---\nc <!-- d --> e %%f%%\n\n<!--\n```hw\nscenario g\n```\n-->\n\n[//]: # (h)\n", "# a\\*\n\nc e"],
    ["```js title=a <!-- a -->\n<!-- b --> ![](c.png)\n```", "```js\n<!-- b --> ![](c.png)\n```"],
    ['![a](<../b c.png> "d") ![](e%20f.png?1) `![](e%20f.png)`', '![a](images/bc.png "d") ![](images/ef.png) `![](e%20f.png)`'],
    ["![[a b.png|300]] <img width=9 src='/c.png'> ![d][e]\n\n[e]: f(1).png", '![](images/ab.png) <img width="9" src="images/c.png"> ![d](images/f\\(1\\).png)'],
    ["![](https://example.org/a.png) [b](c.png)", "![](https://example.org/a.png) [b](c.png)"],
    ["a %%[^1] [b][c]%%\n\n[^1]: secret\n\n[c]: https://example.org/secret", "a"],
    ["| a | b |\n|:-:|---|\n| ![[c.png\\|100]] | `d\\|e` | secret |", "| a | b |\n| :-: | - |\n| ![](images/c.png) | `d\\|e` |"],
    ['```hw title="secret" side=2\n# secret\nscenario a # secret\n```', "![figure](0.gif)\n<!-- highwater: hw side=2\nscenario a\n-->"],
  ]) {
    assert.equal(toMarkdown(text), `${expected}\n`);
  }
});

test("Markdown with pictures has only the syntax that velog, GitHub and Notion share", () => {
  for (const [text, expected] of [
    ["==a== ==**b** c== **리더(leader)**는", "**a** **b c** **리더(leader)**&#xB294;"],
    ["[[#A b]] [[Secret note|c]] [[d]]\n\n# A b\n\n# F {#e}", '[A b](#a-b) c d\n\n# A b\n\n# <a id="e"></a>F'],
    ["a^[b] c[^d]\n\n[^d]: e", "a\\[1] c\\[2]\n\n---\n\n1. b\n2. e"],
    ["> [!tip]- Title\n> a\n\n> [!NOTE]", "> **Title**\n>\n> a\n\n> **Note**"],
    ["- [x] a\n- [ ] b\n  3. c\n\n<!-- -->\n\n7. ~~d~~", "- ☑ a\n- ☐ b 3. c\n\n7. ~~d~~"],
    ["a\nb\\\nc", "a b  \nc"],
    ["List<String> \\%\\%a \\=\\=b $5 $x_1$", "List&lt;String> &#37;%a &#61;=b \\$5 $x_1$"],
    ["<!-- a --> 1. b", "1\\. b"],
  ]) {
    assert.equal(toMarkdown(text), `${expected}\n`);
  }
  assert.equal(toMarkdown("a\nb", true), "a  \nb\n");
});

test("a `#` within a text or a word of a scenario is not a comment", () => {
  const statements = ['say "a # \\" # b"', "say “a \" # b”", "produce a#1", "", "# User actions", "set a="];
  assert.equal(statementsOf(`# c\n${statements[0]}# c\n  # c\n${statements[1]} # "c"\n${statements.slice(2).join("\n")}# c`), statements.join("\n"));
});

test("a photo loses its metadata, and keeps its orientation and the encoding of its colors", () => {
  const rotated = Buffer.from("4d4d002a000000080001011200030000000100060000", "hex");
  const inSvg = Buffer.from(`<svg content="&lt;mxfile>PRIVATE" sodipodi:docname='PRIVATE.svg'><!-- PRIVATE --><metadata>PRIVATE</metadata><image href="data:image/png;base64,${PHOTOS["photo.png"].toString("base64")}"/>한글</svg>`);
  const clean = (image) => Buffer.from(withoutMetadata(image));
  for (const [name, photo] of Object.entries({ ...PHOTOS, "two.jpg": Buffer.concat([PHOTOS["photo.jpg"], PHOTOS["photo.jpg"]]) })) {
    assert.deepEqual([photo.includes("PRIVATE"), clean(photo).includes("PRIVATE"), clean(photo).includes(rotated)], [true, false, /jpg|png|webp/.test(name)], name);
  }
  assert.match(clean(PHOTOS["photo.avif"]).toString("latin1"), /(MM\0\*\0\0\0.|II\*\0.\0\0\0)\0{6}/, "libavif needs a TIFF header in the EXIF item");
  assert.ok(clean(PHOTOS["cmyk.jpg"]).includes("Adobe"));
  assert.equal(clean(inSvg).toString(), `<svg><image href="data:image/png;base64,${clean(PHOTOS["photo.png"]).toString("base64")}"/>한글</svg>`);
});

test("HTML code keeps its blank lines below another tag", () => {
  const code = "<pre><code>a\n\nls *.log\ncd logs\n</code></pre>";
  assert.equal(toMarkdown(`<p>Run:</p>\n${code}`), `<p>Run:</p>\n\n${code}\n`);
});

test("an archive's entries are files made on Unix, whose Korean names `unzip` keeps", () => {
  const archive = Buffer.from(zip(new Map([["복제.md", new Uint8Array(1)]])));
  const entry = archive.indexOf("PK\x01\x02");
  assert.deepEqual([archive[entry + 5], archive.readUInt16LE(entry + 40)], [3, 0o100644]);
});

test("a stored figure is invisible, and becomes its block again", () => {
  const block = ["````hw scene=2", "scenario a", "", 'say "--> --!> &gt; &nbsp; ``` %%b%% <!-- ![](c.png)"', "&nbsp;", "````"];
  for (const [first, others] of [["", ""], ["> ", "> "], ["- ", "  "], ["> 1. ", ">    "], ["- > - ", "  >   "]]) {
    const text = `Before.\n\n${block.map((line, index) => ((index === 0 ? first : others) + line).trimEnd()).join("\n")}\n\nAfter.\n`;
    const exported = toMarkdown(text);
    assert.equal(parse(new MarkdownIt({ html: true }).render(exported)).text.replace(/\s/g, ""), "Before.After.", exported);
    assert.equal(restoreBlocks(exported), text);
    assert.equal(restoreBlocks(exported, true).split("\n").length, exported.split("\n").length);
  }
});

const FIGURE = "```hw\nscenario a\n```";

test("a link belongs to the figure of its section, and needs one", () => {
  const note = render(`[a](#scene-1)\n\n${FIGURE}\n\n[b](#broker-A-above) [c](#record-m)\n\n${FIGURE}\n\n<a href="#side-2">d</a>\n\n<h2>E</h2>\n\n${FIGURE}\n\n[e](#scene-9)\n\n# Scene 9`);
  assert.deepEqual(note.figureLinks.map(({ line, value, figure }) => [line, value, figure]), [[1, "1", 0], [7, "A", 0], [7, "m", 1], [13, "2", 1]]);
  assert.deepEqual(render("[a](#scene-1)").problems, ["1 missingFigure"]);
});

test("Markdown with pictures has no dead link, and its figures get their links back", () => {
  const text = `[브로커 A](#broker-A)가 **[주문](#record-주문)**을 씁니다. \`[a](#scene-1)\`\n\n1. 같은 글 [(장면 2)](#scene-2)\n2. 같은 글 [(장면 3)](#scene-3)\n3. See [scene 4](#scene-4) --> there.\n\n${FIGURE}\n`;
  const exported = toMarkdown(text);
  const shown = parse(new MarkdownIt({ html: true }).render(exported));
  assert.equal(shown.text.replace(/\s+/g, " ").trim(), "브로커 A가 주문을 씁니다. [a](#scene-1) 같은 글 같은 글 See scene 4 --> there.");
  assert.deepEqual(["a", "strong"].map((name) => shown.querySelectorAll(name).length), [0, 1]);
  assert.equal(restoreBlocks(exported), text);
  // The row of a link whose text was edited stays in the comment.
  assert.match(restoreBlocks(exported.replace("scene 4", "it")), /\(#scene-3\)\n3\. See it [^]*<!-- highwater: links\n.*"scene-4"\]\n-->/);
  assert.equal(toMarkdown('[a](#b) <a href="#scene-2">c</a> [d](#top)'), "a <a>c</a> [d](#top)\n");
});
