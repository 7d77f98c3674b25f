import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { examplesOf } from "../../support/manual.mjs";
import { command, native, project, spawn, write } from "./project.mjs";
import { FAILING, fence, GOOD, indent, MISSPELLED, placeOfMisspelling } from "./samples.mjs";
import { atLeast } from "../../support/found.mjs";

const read = (name) => readFileSync(join(project, name), "utf8");

test("check has the native command's errors and exit codes", () => {
  for (const [text, status, stream] of [[MISSPELLED, 2, "stderr"], [FAILING, 1, "stdout"]]) {
    write("wrong.hw", text);
    assert.deepEqual(command("check", "wrong.hw"), { status, stdout: "0 passed, 1 failed\n", stderr: native("check", "wrong.hw")[stream] });
  }
});

test("check names the line and column wherever a block is and however the file is saved", () => {
  const block = fence(MISSPELLED);
  const documents = {
    "front-matter.md": `---\nexample: |\n  \`\`\`\n---\n\n${fence(GOOD)}\n\n${block}`,
    "list.md": `1. one\n   - two\n\n${indent(block, "     ")}`,
    "tabs.md": `- one\n\n${indent(block, "\t")}`,
    "quote.md": indent(block, "> "),
    "tildes.md": `~~~~ {.hw}\n${MISSPELLED}\n~~~~`,
    "unclosed.md": `\`\`\`hw\n${MISSPELLED}`,
    "mkdocs.md": `!!! note "Title"\n\n    === "Tab"\n\n${indent(block, "        ")}`,
    "myst.md": `\`\`\`\`{note}\n${block}\n\`\`\`\``,
    "jsx.mdx": `<Tabs>\n  <Tab>\n${indent(block, "    ")}\n  </Tab>\n</Tabs>`,
  };
  const encodings = {
    plain: (text) => text,
    windows: (text) => `\ufeff${text.replaceAll("\n", "\r\n")}`,
    utf16le: (text) => Buffer.from(`\ufeff${text}`, "utf16le"),
    utf16be: (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
  };
  const places = Object.entries(encodings).flatMap(([folder, encode]) => Object.entries(documents).map(([name, text]) => {
    write(`places/${folder}/${name}`, encode(text));
    return `places/${folder}/${name}:${placeOfMisspelling(text)}`;
  }));
  const errors = command("check", "places").stderr.split("\n").filter((line) => line.includes("prodce"));
  assert.deepEqual(errors.map((line) => line.split(": ")[0]), places.sort());
});

test("check skips examples, comments, dependencies and copied assets", () => {
  const block = fence(MISSPELLED);
  write("skips/post.md", [`\`\`\`\`md\n${block}\n\`\`\`\``, `<!--\n${block}\n-->`, indent(block, "    "), "```hwp\nx\n```", fence(GOOD)].join("\n\n"));
  write("skips/node_modules/a.hw", MISSPELLED);
  assert.equal(command("assets", "skips/highwater").status, 0);
  assert.deepEqual(command("check", "skips"), { status: 0, stdout: "1 passed, 0 failed\n", stderr: "" });
});

test("check reads a scenario that was copied with its prompt and fence", () => {
  write("copied.hw", `$ cat a.hw\n${fence(GOOD)}\n$ `);
  assert.equal(command("check", "copied.hw").stdout, "1 passed, 0 failed\n");
});

const ASCII = "scenario s\ncluster kafka=4.4 brokers=1\ntopic t rf=1\n";

test("check reports unreadable files and continues", () => {
  write("prose.md", Buffer.from(`café\n\n${fence(`${ASCII}# café\n`)}`, "latin1"));
  write("utf16.md", Buffer.from(fence(GOOD), "utf16le"));
  assert.deepEqual(command("check", "utf16.md", "absent.md", "prose.md"), {
    status: 2,
    stdout: "1 passed, 0 failed\n",
    stderr: "utf16.md:1: not UTF-8, or UTF-16 with a byte order mark; save the file as UTF-8\nabsent.md: no such file, folder or library scenario\n",
  });
});

test("bytes that can't be decoded are refused where they are used", () => {
  write("caption.md", Buffer.from(`one\n\n${fence(`${ASCII}say "café"\n`)}`, "latin1"));
  const { status, stderr } = command("check", "caption.md");
  assert.equal(status, 2);
  assert.match(stderr, /^caption.md:7:9: .*save it as UTF-8/);
  assert.match(command("html", "prose.md").stderr, /^prose.md:1: not UTF-8/);
});

test("render writes a picture for each scenario, or none", () => {
  write("posts/a.hw", GOOD);
  write("posts/2026/b.md", `${fence(GOOD)}\n${fence(GOOD, "scene=2")}`);
  assert.equal(command("render", "posts", "--lang", "ko", "--out-dir", "pictures").status, 0);
  assert.deepEqual(readdirSync(join(project, "pictures"), { recursive: true }).sort(), ["2026", "2026/b-1.svg", "2026/b-2.svg", "a.svg"]);
  assert.equal(read("pictures/2026/b-2.svg"), native("svg", "posts/a.hw", "--scene", "2", "--lang", "ko").stdout);

  assert.match(command("render", "posts/a.hw", "-o", "a.png").stderr, /expected a \.svg file/);
  assert.equal(command("render", "posts/a.hw", "-o", "package.json/a.svg").status, 3);
  write("posts/2026/b-1.hw", GOOD);
  assert.match(command("render", "posts", "--out-dir", "none").stderr, /would both be written to 2026\/b-1\.svg/);
  assert.ok(!existsSync(join(project, "none")));
});

test("assets updates its own copy and overwrites nobody else's files", () => {
  write("static/index.html", "mine");
  assert.match(command("assets", "static").stderr, /static has other files/);
  assert.equal(read("static/index.html"), "mine");
  command("assets", "static/highwater");
  write("static/highwater/figure.js", "outdated");
  assert.equal(command("assets", "static/highwater").status, 3, "the author has edited the file");
  const checksum = createHash("sha256").update("outdated").digest("hex");
  write("static/highwater/highwater-version.txt", `${read("static/highwater/highwater-version.txt")}${checksum}\n`);
  assert.equal(command("assets", "static/highwater").status, 0, "an earlier version has written the file");
  assert.equal(read("static/highwater/figure.js"), read("node_modules/highwater/assets/figure.js"));
});

test("the example in the package's README passes", () => {
  write("example.md", /````markdown\n([^]*?)````/.exec(read("node_modules/highwater/README.md"))[1]);
  assert.deepEqual(command("check", "example.md"), { status: 0, stdout: "1 passed, 0 failed\n", stderr: "" });
});

test("the other examples of docs/package.md run", () => {
  const examples = (language) => examplesOf("docs/package.md").filter((example) => example.language === language).map(({ text }) => text);
  const scenario = /```hw.*\n([^]*?)```/.exec(examples("markdown")[0])[1];
  for (const name of ["idea.hw", "drafts/idea.hw"]) write(name, `${scenario}say "More."\n`);
  write("docs/post.md", examples("markdown")[0]);
  const lines = [...examplesOf("docs/embedding.md").filter(({ language }) => language === "sh").map(({ text }) => text), ...examples("sh")].join("").split("\n");
  for (const name of ["post.md", "note.md"]) write(name, examples("markdown")[0]);
  for (const line of atLeast(3, lines.filter((line) => line.startsWith("npx highwater")))) {
    assert.equal(command(...line.replace(/\s+#.*/, "").split(" ").slice(2)).status, 0, line);
  }
  for (const text of examples("js")) {
    const script = write("example.js", `const md = { use: (plugin) => plugin.call };\n${text}`);
    assert.deepEqual(spawn("node", script), { status: 0, stdout: text.includes("// 1") ? "1\n" : "", stderr: "" }, text);
  }
  write("docs/post.md", `\n\n\n\n\n${examples("markdown")[0].replace("leader = 0", "leader = 1")}`);
  assert.equal(command("check", "docs/post.md").stderr, examples("text")[0]);
});

test("a warning has its line in the note, and does not change the exit code", () => {
  write("warned.md", "# Note\n\n```hw\nscenario one-beat-late\ncontrols unclean\n```\n");
  const { status, stdout, stderr } = command("check", "warned.md");
  assert.deepEqual([status, stdout], [0, "1 passed, 0 failed\n"]);
  assert.match(stderr, /^warned.md:5: warning: No value of `unclean`/);
  assert.match(command("render", "warned.md", "--narrow").stdout, /^<svg[^>]* width="360"/);
});
