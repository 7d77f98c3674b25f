// What the commands replace, and what they keep out of their files.

import assert from "node:assert/strict";
import { chmodSync, existsSync, linkSync, lstatSync, readdirSync, readFileSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { unzipSync } from "fflate";
import MarkdownIt from "markdown-it";

import { embeddedImages, PHOTO_NOTE, PHOTOS } from "../../support/photos.mjs";
import { command, importInstalled, project, spawn, write } from "./project.mjs";
import { fence, GOOD } from "./samples.mjs";

const path = (name) => join(project, name);
const read = (name) => readFileSync(path(name), "utf8");

test("a name that the user did not give replaces only a file that Highwater wrote, unless it is forced", () => {
  write("own/index.md", `# Home\n\n${fence(GOOD)}\n\n${fence(GOOD)}`);
  command("assets", "own/assets");
  for (const [args, output] of [
    [["html", "own/index.md"], "own/index.html"],
    [["render", "own/index.md", "--out-dir", "own"], "own/index-2.svg"],
    [["assets", "own/assets"], "own/assets/index.html"],
  ]) {
    const mine = { svg: '<svg xmlns="http://www.w3.org/2000/svg"/>', html: "<!doctype html><title>My page on Highwater</title>" }[output.split(".")[1]];
    write(output, mine);
    const { status, stdout, stderr } = command(...args);
    assert.deepEqual([status, stdout, read(output)], [3, "", mine]);
    assert.ok(stderr.startsWith(`${output}: not written`) && stderr.includes("--force"), stderr);
    assert.equal(existsSync(path("own/index-1.svg")), args[0] === "assets", "a refusal writes none of the files");
    assert.deepEqual([command(...args, "--force").status, read(output) === mine, command(...args).status], [0, false, 0]);
  }
  write("own/assets/site.css", "p { color: red }");
  assert.deepEqual([command("assets", "own/assets").status, read("own/assets/site.css")], [3, "p { color: red }"]);
});

test("a file that the user names is replaced through its link, and keeps its permissions", () => {
  chmodSync(write("named/real.svg", "earlier"), 0o600);
  symlinkSync("real.svg", path("named/link.svg"));
  assert.equal(command("render", "two-crashes", "-o", "named/link.svg").status, 0);
  assert.deepEqual([read("named/real.svg").slice(0, 4), lstatSync(path("named/link.svg")).isSymbolicLink(), statSync(path("named/real.svg")).mode & 0o777], ["<svg", true, 0o600]);
});

test("no command replaces its input, under any name", () => {
  const inputs = { "source/a.hw": GOOD, "source/b.svg": GOOD, "source/note.md": `![](images/note-1.svg)\n\n${fence(GOOD)}`, "source/images/note-1.svg": "<svg><!-- mine --></svg>" };
  for (const [name, text] of Object.entries(inputs)) write(name, text);
  symlinkSync("a.hw", path("source/soft.svg"));
  linkSync(path("source/a.hw"), path("source/a.html"));
  symlinkSync("note.md", path("source/note.zip"));
  symlinkSync("images/note-1.svg", path("source/image.html"));
  symlinkSync(".", path("source/same"));
  write("source/other/note.md", "![](../images/note-1.svg)");
  for (const call of [
    "render source/b.svg -o source/images/../b.svg", "render source/a.hw -o source/soft.svg", "html source/a.hw", "html source/note.md -o source/image.html",
    "markdown source/note.md -o source/same", "markdown source/note.md -o source/note.zip", "markdown source/other/note.md -o source", "assets node_modules/highwater/assets",
  ]) {
    const { status, stderr } = command(...call.split(" "), "--force");
    assert.deepEqual([status, stderr.includes("is an input of this command")], [2, true], `${call}: ${stderr}`);
  }
  for (const [name, text] of Object.entries(inputs)) assert.equal(read(name), text);
});

test("a write that fails keeps the earlier file, and leaves nothing behind", () => {
  write("full/pic.svg", "earlier");
  write("full/note.md", `![](a.svg)\n\n${fence(GOOD, "moment=1")}`);
  write("full/a.svg", "<svg/>");
  for (const call of ["render two-crashes --animated -o full/pic.svg", "markdown full/note.md", "html full/note.md", "blog-script --lang en -o full", "assets full/new/assets"]) {
    // A limit on the size of files fails a write as a full disk does.
    const { status, stderr } = spawn("/bin/sh", "-c", `trap "" XFSZ; ulimit -f 4; exec node_modules/.bin/highwater ${call}`);
    assert.deepEqual([status, /^full\/.*: not written: EFBIG/.test(stderr)], [3, true], `${call}: ${stderr}`);
    assert.deepEqual([readdirSync(path("full")).sort(), read("full/pic.svg")], [["a.svg", "note.md", "pic.svg"], "earlier"]);
  }
});

test("an unclear comment stops both exports, and a draft needs --unpublished", () => {
  write("stop/unclear.md", "# Note\n\nIt took an hour. <!-- PRIVATE");
  write("stop/draft.md", "---\ndraft: true\n---\nText.");
  for (const format of ["html", "markdown"]) {
    const [unclear, draft] = [command(format, "stop/unclear.md", "--force"), command(format, "stop/draft.md", "--force")];
    assert.deepEqual([unclear.status, draft.status, readdirSync(path("stop")).sort()], [2, 2, ["draft.md", "unclear.md"]]);
    assert.match(unclear.stderr, /^stop\/unclear.md:3: `<!--` is never closed/);
    assert.match(draft.stderr, /draft.md:2: .*\n.*--unpublished/);
  }
  for (const format of ["html", "markdown"]) assert.equal(command(format, "stop/draft.md", "--unpublished").status, 0);
});

test("a block within a comment is neither drawn nor checked", () => {
  write("hidden/note.md", `%%\n${fence("nonsense")}\n%%\n\n${fence(GOOD)}\n\n{% comment %}\n${fence(GOOD)}\n{% endcomment %}`);
  assert.equal(command("check", "hidden/note.md").stdout, "1 passed, 0 failed\n");
  assert.equal(command("render", "hidden/note.md", "--out-dir", "hidden/out").status, 0);
  write("hidden/unclear.md", `%%\n\n${fence(GOOD)}`);
  const { status, stderr } = command("render", "hidden/unclear.md", "--out-dir", "hidden/out");
  assert.deepEqual([status, stderr.startsWith("hidden/unclear.md:1: "), readdirSync(path("hidden/out"))], [2, true, ["note-1.svg"]], stderr);
  assert.equal(command("check", "hidden/unclear.md").stdout, "1 passed, 0 failed\n");
});

test("an unpacked embed archive is updated, unless it has a page of the user's", () => {
  command("assets", "unpacked");
  write("unpacked/highwater-version.txt", "0.1.0\n");
  assert.equal(command("assets", "unpacked").status, 0);
  write("unpacked/highwater-version.txt", "0.1.0\n");
  write("unpacked/index.html", "<h1>My blog</h1>");
  assert.deepEqual([command("assets", "unpacked").status, read("unpacked/index.html")], [3, "<h1>My blog</h1>"]);
});

test("the comments of a scenario are in no output", async () => {
  const scenario = `# PRIVATE\n${GOOD} # PRIVATE`;
  write("comments/a.hw", scenario);
  write("comments/note.md", fence(scenario, "moment=1"));
  for (const call of ["html comments/a.hw", "html comments/note.md", "markdown comments/note.md", "render comments/a.hw -o comments/a.svg"]) assert.equal(command(...call.split(" ")).status, 0, call);
  const { default: plugin } = await importInstalled("highwater/markdown-it");
  const outputs = ["a.html", "note.html", "note-with-pictures/note.md", "a.svg"].map((name) => read(`comments/${name}`));
  for (const output of outputs) assert.deepEqual([output.includes("PRIVATE"), output.includes("one-write")], [false, true]);
  const [withComments, without] = [scenario, GOOD].map((text) => new MarkdownIt().use(plugin).render(fence(text)));
  assert.ok(withComments === without);
});

test("both exports remove the metadata of photos, and name a damaged one", () => {
  for (const [name, content] of Object.entries(PHOTOS)) write(`photos/${name}`, content);
  write("photos/note.md", PHOTO_NOTE);
  assert.deepEqual([command("html", "photos/note.md").status, command("markdown", "photos/note.md", "-o", "photos/note.zip").status], [0, 0]);
  const { "note.md": markdown, ...files } = unzipSync(readFileSync(path("photos/note.zip")));
  const images = [...embeddedImages(read("photos/note.html")), ...embeddedImages(Buffer.from(markdown).toString()), ...Object.values(files)];
  assert.deepEqual(images.map((image) => Buffer.from(image).includes("PRIVATE")), new Array(14).fill(false));
  write("photos/photo.jpg", PHOTOS["photo.jpg"].subarray(0, 100));
  assert.match(command("html", "photos/note.md").stderr, /^photos\/note.md:3: image photo.jpg: Invalid JPEG/);
});

test("markdown joins the lines of a paragraph, unless the note keeps its line breaks", () => {
  write("wrapped/plain.md", "one\ntwo");
  write("wrapped/vault/.obsidian/app.json", "{}");
  write("wrapped/vault/plain.md", "one\ntwo");
  for (const [args, expected] of [[["plain.md"], "one two\n"], [["plain.md", "--breaks"], "one  \ntwo\n"], [["vault/plain.md"], "# plain\n\none  \ntwo\n"]]) {
    command("markdown", `wrapped/${args[0]}`, ...args.slice(1), "-o", "wrapped/out", "--force");
    assert.equal(read("wrapped/out/plain.md"), expected);
  }
});
