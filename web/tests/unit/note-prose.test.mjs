// The text that belongs to a figure of a note.

import assert from "node:assert/strict";
import { test } from "node:test";

import { tsImport } from "tsx/esm/api";

globalThis.document = { documentElement: { lang: "en" } };
const { lastStepLine, withNameLinks } = await tsImport("../../pages/write/note/prose.ts", import.meta.url);
const { withLinksFollowing } = await tsImport("../../pages/write/note/links.ts", import.meta.url);
const { renderNote } = await tsImport("../../publish/note/render.ts", import.meta.url);

test("a figure goes after the last of the steps at the cursor", () => {
  for (const [text, last] of [
    ["Steps:\n① One\n   more\n② Two\n\n③ Other", "② Two"],
    ["1. One\n[Part two]\n2. Two\nProse\n1. Other", "2. Two"],
    ["- One\n- Two\n# Title\n3. Other", "- Two"],
    ["Prose\nMore prose", "Prose"],
  ]) {
    const lines = text.split("\n");
    assert.equal(lines[lastStepLine(lines, 0)], last);
  }
});

test("a record of one letter is linked before Korean, and not before English", () => {
  const link = (text) => withNameLinks([text, "```hw", "scenario s", "```"], { line: 2, text: "scenario s" }, { brokers: [], records: ["a", "a1"] })[0];
  assert.equal(link("a 를 쓰고 a가 남습니다"), "[a](#record-a) 를 쓰고 [a](#record-a)가 남습니다");
  assert.equal(link("a leader has a1"), "a leader has [a1](#record-a1)");
});

test("links of every form follow their names and scenes", () => {
  const change = { addedScene: 3, renamed: { from: { brokers: ["A", "B", "0"], records: ["m", "a.b"] }, to: { brokers: ["B", "A", "서울"], records: ["pay", "c1"] } } };
  for (const [text, expected] of [
    ["[Broker A](#broker-A), [B](#broker-B-above) and [the leader](#broker-A)", "[Broker B](#broker-B), [A](#broker-A-above) and [the leader](#broker-B)"],
    ["[브로커 0](#broker-0)으로 [a.b](#record-a.b)를 [0](#broker-0)이다 [m3](#record-m3)", "[브로커 서울](#broker-서울)로 [c1](#record-c1)을 [서울](#broker-서울)이다 [pay3](#record-pay3)"],
    ['<a href="#broker-A">x</a> [y][z]\n\n[z]: #record-m', '<a href="#broker-B">x</a> [y][z]\n\n[z]: #record-pay'],
    ["[(scene 2)](#scene-2) [(scene 3)](#scene-3) [on](#scene-next)\n\n`[A](#broker-A)`", "[(scene 2)](#scene-2) [(scene 4)](#scene-4) [on](#scene-next)\n\n`[A](#broker-A)`"],
  ]) {
    const { figureLinks } = renderNote(`${text}\n\n\`\`\`hw\nscenario s\n\`\`\``, { name: "note" });
    assert.equal(withLinksFollowing(text.split("\n"), figureLinks, change).join("\n"), expected);
  }
});
