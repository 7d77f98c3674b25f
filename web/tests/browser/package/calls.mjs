// The exports, calls and commands of the npm package that the manual shows.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { unzipSync } from "fflate";
import { parse } from "node-html-parser";

import { keysOf, missing, released, releasedBytes } from "../../support/released.mjs";
import { command, importInstalled, project, spawn, web, write } from "./project.mjs";

const calls = JSON.parse(released("calls", "npm.json"));
const api = await importInstalled("highwater");

/** The items or entries that are listed under a key. */
function listed(key) {
  const items = Array.isArray(calls[key]) ? calls[key] : Object.entries(calls[key]);
  assert.ok((key === "types" ? items.flatMap(([, names]) => names) : items).length >= 5, key);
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
  for (const { name, file, options, rejects, keys } of listed("calls")) {
    const call = `${name} ${file} ${JSON.stringify(options)}`;
    const result = await api[name](...(file ? [released(".", file)] : []), options).catch((error) => error);
    assert.equal(result instanceof Error ? result.name : undefined, rejects, `${call}: ${result.message}`);
    if (keys) assert.deepEqual(missing(keys.split(" "), keysOf(result)), [], call);
  }
});

test("released plugins accept their options", async () => {
  const { default: MarkdownIt } = await import("markdown-it");
  const value = released("588ab220", "scenarios/template-failover.hw");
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
  for (const file of ["stuck.hw", "note.md"]) write(`released/${file}`, released("calls", file));
  write("released/scenarios/template-contrast.hw", released("588ab220", "scenarios/template-contrast.hw"));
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
