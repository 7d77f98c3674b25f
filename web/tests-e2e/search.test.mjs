// The ranking of the built search, without a browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { DIST } from "./browser.mjs";

const dataUrl = (path, type) => `data:${type};base64,${readFileSync(join(DIST, path)).toString("base64")}`;
const { loadIndex } = await import(dataUrl("search.js", "text/javascript"));
const indexes = { en: await loadIndex(dataUrl("search/en.json", "application/json")), ko: await loadIndex(dataUrl("search/ko.json", "application/json")) };

/** As in queries.json: `two-crashes`, `docs/hosts` or `learn#words`. */
function nameOf({ entry: { kind, address } }) {
  const name = address.replace(/(^|\/)(en|ko)\//, "$1").replace(/\.html(\?lang=ko)?/, "");
  return kind === "manual" ? name.split("#")[0] : name;
}

const found = (lang, query) => indexes[lang].search(query).map(nameOf);

test("at least 38 of the 40 queries have a fitting result among the first three", (t) => {
  const queries = JSON.parse(readFileSync(new URL("search/queries.json", import.meta.url), "utf8"));
  assert.deepEqual([queries.length, queries.filter(([lang]) => lang === "ko").length], [40, 20]);
  const misses = queries.filter(([lang, query, fitting]) => !found(lang, query).slice(0, 3).some((name) => fitting.split(" ").includes(name)));
  const report = misses.map(([lang, query]) => `${query}: ${found(lang, query).slice(0, 3)}`).join("\n");
  t.diagnostic(`${40 - misses.length} of 40\n${report}`);
  assert.ok(misses.length <= 2, report);
});

test("a beginner's question finds its answer first", () => {
  for (const [query, first] of [
    ["hight watermak", "isr-and-high-watermark"],
    ["what happens if the leader dies", "replicas-and-failover"],
    ["why is my producer timing out", "ack-lost"],
  ]) {
    assert.equal(found("en", query)[0], first, query);
  }
});

test("spellings of one thing find the same", () => {
  for (const [lang, ...spellings] of [
    ["en", "NOT_ENOUGH_REPLICAS", "NotEnoughReplicasException", "not_enough_replicas", "notenoughreplicasexception"],
    ["en", "high watermark", "hight watermak"],
    ["en", "replication factor", "replication facter"],
    ["en", "message loss", "mesage loss"],
    ["ko", "리밸런스", "리벨런싱", "리밸런스가", "rebalancing", "리밸런스".normalize("NFD")],
    ["ko", "하이 워터마크", "하이워터마크", "High Watermark", "HW"],
  ]) {
    const [first, ...others] = spellings.map((query) => found(lang, query));
    assert.ok(first.length > 0, spellings[0]);
    others.forEach((results, index) => assert.deepEqual(results, first, spellings[index + 1]));
  }
});

test("it finds a caption, a term, a chapter and a section of the manual", () => {
  const kinds = (query) => indexes.en.search(query).slice(0, 3).map(({ entry }) => entry.kind);
  assert.ok(found("en", "followers briefly lose their connection").slice(0, 3).includes("choosing-acks"));
  assert.ok(kinds("ELR").includes("term"));
  assert.ok(kinds("Can another broker take over?").includes("chapter"));
  assert.equal(indexes.en.search("exit codes")[0].entry.address, "docs/cli.html#exit-codes");
});

test("nothing, signs and a long paste are answered", () => {
  for (const query of ["", "(*[\\", "the", "ㄹ", "<b>constructor"]) assert.deepEqual(found("en", query), [], query);
  assert.ok(found("en", "rebalance ".repeat(100_000)).length > 0);
});
