// The npm package as it was released. 588ab220 is the first release that has one, and later ones list what they added.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { unzipSync } from "fflate";
import { parse } from "node-html-parser";

import { keysOf, missing, released, releasedBytes, RELEASES } from "../../support/released.mjs";
import { command, importInstalled, project, spawn, web, write } from "./project.mjs";

const RELEASE = "588ab220";
const releases = RELEASES.slice(RELEASES.indexOf(RELEASE)).map((release) => JSON.parse(released(release, "npm.json")));
const api = await importInstalled("highwater");

/** The digests of the calls that play a corrected run. compat/README.md has the reason for each. */
const CORRECTED_DIGESTS = { 'run ../e6668579/scenarios/manual-rebuild.hw {"kafka":"4.4"}': "b868670fe2a14d3c" };

/** The items or entries that all releases list under a key. */
function listed(key) {
  const items = releases.flatMap(({ [key]: value = [] }) => (Array.isArray(value) ? value : Object.entries(value)));
  assert.ok(items.length >= 5, key);
  return items;
}

test("released exports and the names in the library stay", async () => {
  for (const [entry, exports] of listed("exports")) {
    const module = await importInstalled(entry);
    assert.deepEqual(Object.fromEntries(Object.keys(exports).map((name) => [name, typeof module[name]])), exports, entry);
  }
  assert.deepEqual(missing(listed("library"), Object.keys(await api.library())), []);
});

test("released types can be imported", () => {
  const imports = listed("types").map(([entry, names], index) => {
    return `import type { ${names.map((name) => `${name} as ${name}${index}`).join(", ")} } from "${entry}";\n`;
  });
  const flags = ["--noEmit", "--skipLibCheck", "--module", "nodenext"];
  const { status, stdout } = spawn(`${web}node_modules/.bin/tsc`, ...flags, write("released.ts", imports.join("")));
  assert.equal(status, 0, stdout);
});

test("released calls accept their options and keep the keys of their results", async () => {
  for (const { name, file, options, rejects, digest, keys } of listed("calls")) {
    const call = `${name} ${file} ${JSON.stringify(options)}`;
    const result = await api[name](...(file ? [released(RELEASE, file)] : []), options).catch((error) => error);
    assert.equal(result instanceof Error ? result.name : undefined, rejects, `${call}: ${result.message}`);
    assert.equal(result.digest, CORRECTED_DIGESTS[call] ?? digest, call);
    if (keys) assert.deepEqual(missing(keys.split(" "), keysOf(result)), [], call);
  }
});

test("released plugins accept their options", async () => {
  const { default: MarkdownIt } = await import("markdown-it");
  const value = released(RELEASE, "scenarios/template-failover.hw");
  const options = { lang: "ko", theme: "dark" };
  const markdownIt = (await importInstalled("highwater/markdown-it")).default;
  const html = new MarkdownIt().use(markdownIt, { ...options, script: "/figure.js" }).render(`\`\`\`hw\n${value}\n\`\`\``);
  for (const part of ["<highwater-figure ", 'lang="ko"', 'theme="dark"', '<script src="/figure.js"']) assert.ok(html.includes(part), part);

  const tree = { type: "root", children: [{ type: "code", lang: "hw", value }] };
  (await importInstalled("highwater/remark")).default(options)(tree, {});
  const [{ tagName, properties }] = tree.children[0].data.hChildren;
  assert.deepEqual([tagName, properties.lang, properties.theme], ["highwater-figure", "ko", "dark"]);
});

test("released commands keep their exit codes", () => {
  for (const file of ["stuck.hw", "scenarios/template-contrast.hw"]) write(`released/${file}`, released(RELEASE, file));
  write("released/note.md", released("d00cf315", "note.md"));
  for (const [call, code] of listed("commands")) assert.equal(command(...call.split(" ")).status, code, call);
});

test("released Markdown with pictures becomes a page with its figures and its image", () => {
  const files = unzipSync(releasedBytes("ede79da1", "with-pictures.zip"));
  for (const [name, content] of Object.entries(files)) write(`released/exported/${name}`, content);
  assert.equal(command("html", "released/exported/복제.md").status, 0);
  const page = parse(readFileSync(`${project}/released/exported/복제.html`, "utf8"));
  const figures = page.querySelectorAll("highwater-figure").map(({ attributes }) => attributes);
  assert.deepEqual(figures.map(({ scene, side, settings }) => [scene, side, settings].join()), [",,", "2,1,", ",,rf=2"]);
  assert.match(decodeURIComponent(figures[0]["data-source"]), /scenario one-write\n.*\n.*\n\nproduce m acks=all\nuntil acked m\nsay "A --> B & C"/);
  assert.deepEqual(page.querySelectorAll("p > img").map(({ attributes }) => attributes.src), [`data:image/png;base64,${Buffer.from(files["images/그림.png"]).toString("base64")}`]);
});
