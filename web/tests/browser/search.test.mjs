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
  const name = address.replace(/(^|\/)(en|ko)\//, "$1").replace(/\.html(\?lang=ko)?/, "").replace(/^learn-\w+/, "learn").replace(/#word-.*/, "#words");
  return kind === "manual" ? name.split("#")[0] : name;
}

const found = (lang, query) => indexes[lang].search(query).map(nameOf);

// The fitting results in these files are model-labelled.
for (const { file, count, koreanCount, required } of [
  { file: "queries", count: 40, koreanCount: 20, required: 38 },
  { file: "questions", count: 80, koreanCount: 53, required: 72 },
  { file: "tasks", count: 20, koreanCount: 4, required: 19 },
]) {
  test(`at least ${required} of the ${count} ${file} have a fitting result among the first three`, (t) => {
    const queries = JSON.parse(readFileSync(new URL(`search/${file}.json`, import.meta.url), "utf8"));
    assert.deepEqual([queries.length, queries.filter(([lang]) => lang === "ko").length], [count, koreanCount]);
    const misses = queries.filter(([lang, query, fitting]) => !found(lang, query).slice(0, 3).some((name) => fitting.split(" ").includes(name)));
    const report = misses.map(([lang, query]) => `${query}: ${found(lang, query).slice(0, 3)}`).join("\n");
    t.diagnostic(`${count - misses.length} of ${count}\n${report}`);
    assert.ok(count - misses.length >= required, report);
  });
}

test("an untranslated page and a page for contributors rank below an equal page", async () => {
  const entries = JSON.parse(readFileSync(join(DIST, "search/ko.json"), "utf8"));
  const equalPages = ["lab", "cli", "tutorial"].map((name) => (
    { ...entries.find(({ address }) => address === `docs/ko/${name}.html`), title: "KRaft", text: "", keywords: "", isGuide: false }
  ));
  const index = await loadIndex(`data:application/json,${encodeURIComponent(JSON.stringify(equalPages))}`);
  assert.deepEqual(index.search("KRaft").map(nameOf), ["docs/tutorial", "docs/cli", "docs/lab"]);
});

test("a question for a task finds its guide first, and sections with one title are told apart", () => {
  for (const [query, guide] of [
    ["can I restart a broker safely", "docs/check-restart"],
    ["is it safe to restart a broker", "docs/check-restart"],
    ["spring boot lose messages", "docs/my-application"],
  ]) {
    assert.equal(found("en", query)[0], guide, query);
  }
  for (const lang of ["en", "ko"]) {
    const sections = JSON.parse(readFileSync(join(DIST, `search/${lang}.json`), "utf8")).filter(({ page }) => page);
    const shared = [...Map.groupBy(sections, ({ title }) => title).values()].filter((group) => group.length > 1).flat();
    assert.ok(shared.length > 10 && shared.every(({ hasSharedTitle }) => hasSharedTitle), lang);
  }
});

test("a value with an underscore and a related word are found", () => {
  assert.equal(found("en", "read_committed")[0], "read-bounds");
  assert.ok(found("en", "pull").includes("follower-fetch"));
});

test("a beginner's question finds its answer first", () => {
  for (const [query, first] of [
    ["hight watermak", "committed-records"],
    ["what happens if the leader dies", "leader-down"],
    ["why is my producer timing out", "ack-lost"],
  ]) {
    assert.equal(found("en", query)[0], first, query);
  }
});

test("a symptom, a goal or an unknown error finds its answer without the page's term", () => {
  for (const [lang, query, title] of [
    ["ko", "서버 증설했는데 새 브로커만 놀고 있어요", "파티션 재할당"],
    ["en", "offload old segments to s3", "tiered storage"],
  ]) {
    assert.ok(indexes[lang].search(query).slice(0, 3).some(({ entry }) => entry.title === title), query);
  }
  assert.equal(found("ko", "컨슈머 재시작하면 같은 메세지 또 읽는 이유")[0], "effect-and-commit");
  assert.equal(found("en", "RecordDeserializationException")[0], "poison-record");
});

test("a question for a term has its definition among the first two results", () => {
  for (const [lang, query] of [["en", "what is a controller"], ["en", "what is MirrorMaker"], ["ko", "컴팩션이 뭐예요"]]) {
    assert.ok(found(lang, query).slice(0, 2).includes("learn#words"), query);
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
    ["ko", "리밸런스", "리밸", "카프카에서 리밸런스란 무엇인가요?", "rebalance는 왜 하는 건가요"],
    ["ko", "결제", "결제에서는", "결제했는데요", "결제하려면"],
    ["ko", "컨슈머 멈춤", "컨슈머가 멈췄어요", "consumer가 왜 멈춥니까"],
    ["ko", "브로커 3대 중 2대", "서버 세 대 중에 두 대가", "broker 3개 중 둘"],
    ["en", "2 of 3 brokers", "two of my three servers"],
    ["en", "acks=all", "acks=-1", "acks all"],
  ]) {
    const [first, ...others] = spellings.map((query) => found(lang, query));
    assert.ok(first.length > 0, spellings[0]);
    others.forEach((results, index) => assert.deepEqual(results, first, spellings[index + 1]));
  }
});

test("it finds a caption, a term, a chapter and a section of the manual", () => {
  const kinds = (query) => indexes.en.search(query).slice(0, 3).map(({ entry }) => entry.kind);
  assert.ok(found("en", "followers briefly lose their connection").slice(0, 3).includes("acks-and-a-crash"));
  assert.ok(kinds("ELR").includes("term"));
  assert.ok(kinds("Can another broker take over?").includes("chapter"));
  assert.equal(indexes.en.search("exit codes")[0].entry.address, "docs/cli.html#exit-codes");
});

test("nothing, signs and a long paste are answered", () => {
  for (const query of ["", "(*[\\", "the", "ㄹ", "<b>constructor"]) assert.deepEqual(found("en", query), [], query);
  assert.ok(found("en", "rebalance ".repeat(100_000)).length > 0);
});

test("four plain questions find their answers first, in both languages", () => {
  for (const [english, korean, address] of [
    ["is it safe to restart during a reassignment", "재할당 중에 재시작해도 안전한가요", /second-partition/],
    ["why did I lose messages", "메시지가 왜 유실됐나요", /#lost-messages$/],
    ["what is kafka", "카프카가 뭐예요", /#word-kafka$/],
    ["is my data uploaded", "내 데이터가 업로드되나요", /playground\.html#.*(uploaded|업로드)/],
  ]) {
    assert.match(indexes.en.search(english)[0].entry.address, address);
    assert.match(indexes.ko.search(korean)[0].entry.address, address);
  }
});

test("a paragraph of a post finds its figure among the first four suggestions", async () => {
  const index = await loadIndex(dataUrl("note-search/en.json", "application/json"));
  for (const [figure, paragraph] of [
    ["too-many-consumers", "We had a topic with six partitions and scaled the service to ten pods. Four pods did nothing, because a partition goes to only one consumer of a group."],
    ["ack-lost", "The broker stored the batch, but its response never reached the producer. The producer timed out and retried, so the order appeared twice."],
    ["last-replica-standing", "The last replica in the ISR lost committed data in a power failure. It was elected again after its restart, and the followers truncated the last copies."],
    ["polled-too-late", "Processing a batch took longer than max.poll.interval.ms, so the consumer was kicked out of the group and its commit failed."],
  ]) {
    assert.ok(index.related(paragraph).slice(0, 4).some((entry) => nameOf({ entry }) === figure), figure);
  }
});

test("the word that a paragraph repeats decides between two figures", async () => {
  const entries = ["epoch", "quorum"].map((text) => ({ kind: "scenario", address: text, title: "", summary: "", keywords: "", text }));
  const index = await loadIndex(`data:application/json,${encodeURIComponent(JSON.stringify(entries))}`);
  assert.equal(index.related("epoch quorum quorum")[0].address, "quorum");
  assert.equal(index.related("epoch epoch quorum")[0].address, "epoch");
});
