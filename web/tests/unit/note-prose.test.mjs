// The text that belongs to a figure of a note.

import assert from "node:assert/strict";
import { test } from "node:test";

import { tsImport } from "tsx/esm/api";

globalThis.document = { documentElement: { lang: "en" } };
const { lastStepLine, withNameLinks } = await tsImport("../../pages/write/note/prose.ts", import.meta.url);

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
