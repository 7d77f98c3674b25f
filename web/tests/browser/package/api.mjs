import assert from "node:assert/strict";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { importInstalled, native, project, spawn, version, web, write } from "./project.mjs";
import { FAILING, GOOD, MISSPELLED } from "./samples.mjs";

const api = await importInstalled("highwater");
const library = await api.library();
const nativeOutput = (line) => native(...line.split(" ")).stdout;

test("run, sweep and render give the native command's results", async () => {
  assert.equal(api.version, version);
  for (const [name, settings, flags] of [
    ["two-crashes", {}, ""],
    ["two-crashes", { generation: "elr", acks: -1 }, " --generation elr --acks all"],
    ["unclean-election", { rf: 4, minIsr: 1, unclean: false, brokers: 5 }, " --rf 4 --min-isr 1 --unclean false --brokers 5"],
    ["ghost-member", "acks=1", " --acks 1"],
    ["leader-crash", { acks: 0 }, " --acks 0"],
  ]) {
    assert.deepEqual(await api.run(library[name], settings), JSON.parse(nativeOutput(`run ${name} --json${flags}`)));
    const { svg } = await api.render(library[name], { settings, scene: 2, lang: "ko", theme: "dark" });
    assert.equal(svg, nativeOutput(`svg ${name} --scene 2 --lang ko --theme dark${flags}`));
  }
  const text = library["two-crashes"];
  assert.deepEqual(await api.sweep(text, { acks: 1 }), JSON.parse(nativeOutput("sweep two-crashes --json --acks 1")));
  assert.equal((await api.render(text, { animated: true })).svg, nativeOutput("svg two-crashes --animated --lang en"));
});

test("failures and stress give the native command's results", async () => {
  assert.deepEqual(await api.failures({ rf: 2, acks: 1 }), JSON.parse(nativeOutput("failures --json --rf 2 --acks 1")));
  const options = { seed: 9, incidents: 3, mix: { lag: 7 }, maxFaults: 4, acks: 1 };
  assert.deepEqual(await api.stress(options), JSON.parse(nativeOutput("stress --json --seed 9 --incidents 3 --mix lag=7 --max-faults 4 --acks 1")));
  await assert.rejects(api.stress({ incidents: 0 }), /invalid incidents `0`/);
  await assert.rejects(api.stress({ mix: { disk: 1 } }), /unknown option `disk`/);
});

test("app gives the native command's result", async () => {
  const text = "spring.kafka.producer.acks=${ACKS}\nspring.kafka.consumer.group-id=g\n";
  write("application.properties", text);
  const report = await api.app({ name: "application.properties", text }, { rf: 2, set: { ACKS: "1" }, failedRecord: "stop", lang: "ko" });
  assert.deepEqual(report, JSON.parse(nativeOutput("app application.properties --json --rf 2 --set ACKS=1 --failed-record stop --lang ko")));
  assert.deepEqual([report.outcomes.lost.possible, (await api.app(text)).outcomes.lost.possible], [true, null]);
  await assert.rejects(api.app("acks=1\nenable.idempotence=true"), /would not start/);
});

test("parse describes a scenario, or rejects it with the place of the error", async () => {
  assert.deepEqual((await api.parse(GOOD)).topics, [{ name: "orders", partitions: 1, rf: 3, minIsr: 2 }]);
  const error = await api.parse(MISSPELLED).catch((error) => error);
  assert.ok(error instanceof api.ScenarioError);
  assert.match(error.message, /^6:1: .*did you mean `produce`/);
  assert.deepEqual(error.problems, await api.check(MISSPELLED));
});

test("check covers both sides of a contrast, and other settings don't hide a failure", async () => {
  assert.deepEqual(await api.check(GOOD), []);
  assert.deepEqual(await api.check(FAILING, { rf: 2 }), [{ line: 9, message: "expected leader = 1, found leader = 0 (strict)" }]);
  const contrast = GOOD.replace("\n\n", "\ncontrast min.insync.replicas=2,3\nstop 2 clean\nwait 30s\n");
  assert.deepEqual(await api.check(contrast), [{ line: 9, message: "acked m never holds (min=3)" }]);
});

test("wrong options are errors", async () => {
  await assert.rejects(api.run(GOOD, { minISR: 1 }), /unknown option `minISR`/);
  await assert.rejects(api.run(GOOD, { rf: 0 }), /invalid setting `rf=0`/);
  await assert.rejects(api.run(GOOD, { rf: 4, brokers: 3 }), /needs 4 brokers/);
  await assert.rejects(api.run(Buffer.from(GOOD)), /as a string/);
  await assert.rejects(api.sweep(GOOD, { rf: 2 }), /unknown option `rf`/);
  await assert.rejects(api.render(GOOD, { scene: 3 }), /no scene 3; there are 1 to 2/);
  await assert.rejects(api.render(GOOD, { side: 2 }), /no side 2/);
  await assert.rejects(api.render(GOOD, { lang: "fr" }), /invalid lang `fr`/);
});

test("a consumer type-checks, and real results match the types", async () => {
  const text = library["two-crashes"];
  const runs = await Promise.all([text, library["ghost-member"], library["unclean-election"], FAILING].map((text) => api.run(text)));
  symlinkSync(join(web, "node_modules/unified"), join(project, "node_modules/unified"));
  write("consumer.ts", `
    import { run, type FailuresReport, type Picture, type StressReport, type RunReport, type Scenario, type SweepReport } from "highwater";
    import { copyAssets } from "highwater/assets";
    import { defineElements } from "highwater/elements";
    import markdownItHighwater from "highwater/markdown-it";
    import remarkHighwater from "highwater/remark";
    import MarkdownIt from "markdown-it";
    import { unified } from "unified";

    const runs: RunReport[] = ${JSON.stringify(runs)};
    const sweep: SweepReport = ${JSON.stringify(await api.sweep(text))};
    const failures: FailuresReport = ${JSON.stringify(await api.failures({ rf: 1 }))};
    const stress: StressReport = ${JSON.stringify(await api.stress({ incidents: 2 }))};
    const scenario: Scenario = ${JSON.stringify(await api.parse(text))};
    const picture: Picture = ${JSON.stringify(await api.render(text))};

    const lost: number = (await run("", { rf: 3 })).outcome.lost;
    // @ts-expect-error
    await run("", { generation: "4.0" });
    // @ts-expect-error
    remarkHighwater({ lang: "fr" });
    new MarkdownIt().use(markdownItHighwater, { lang: "ko" });
    unified().use(remarkHighwater, { theme: "dark" });
    copyAssets("public/highwater");
    await defineElements({ base: "/blog/highwater" });
    document.querySelector("highwater-figure")?.addEventListener("highwater-scene", ({ detail }) => detail.scene + 1);
    document.querySelector("highwater-figure")?.go(2);
  `);
  const flags = "--strict --noEmit --skipDefaultLibCheck --module nodenext --target es2022 consumer.ts";
  assert.deepEqual(spawn(join(web, "node_modules/.bin/tsc"), ...flags.split(" ")), { status: 0, stdout: "", stderr: "" });
});
