// Every code block of the manual is checked by its language, and each translation against its English page.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join } from "node:path";
import { after, test } from "node:test";

import { examplesOf, pagesIn, read, REPOSITORY, tokensOf } from "../support/manual.mjs";
import { NATIVE } from "../support/native.mjs";
import { atLeast } from "../support/found.mjs";

const PAGES = [...pagesIn("docs"), "README.md", "README.ko.md", "CONTRIBUTING.md"];
const EXAMPLES = PAGES.flatMap(examplesOf);
assert.ok(PAGES.length > 25 && EXAMPLES.length > 50, `${PAGES.length} pages, ${EXAMPLES.length} examples`);
const PACKAGES = JSON.parse(execFileSync("cargo", ["metadata", "--no-deps", "--format-version=1"], { cwd: REPOSITORY })).packages;

/** Blocks that are checked where what they need is at hand: page, languages, and the test that reads them. */
const CHECKED_ELSEWHERE = [
  [/hosts/, /./, "web/tests/hosts/recipe.ts"],
  [/embedding/, /html|js|json|markdown|text/, "web/tests/browser/manual.test.mjs"],
  [/package/, /sh|js|markdown|text/, "web/tests/browser/package/command.mjs"],
  [/scenario-language|machines|consumers/, /hw|text/, "crates/scenario/tests/docs.rs"],
  [/before/, /text/, "crates/cli/tests/before.rs"],
  [/snapshot/, /properties/, "crates/cli/tests/snapshot/security.rs"],
  [/vectors/, /text/, "crates/protocol/tests/vectors.rs"],
  [/deployment/, /nginx/, "web/tests/browser/policy.test.mjs"],
];

const folder = mkdtempSync(join(tmpdir(), "highwater-manual-"));
after(() => rmSync(folder, { recursive: true }));
mkdirSync(join(folder, "bin"));
symlinkSync(NATIVE, join(folder, "bin/highwater"));

/** A stored snapshot, as if it had been taken some seconds ago. */
const taken = (seconds, name) => JSON.stringify({ ...JSON.parse(read(`crates/cluster-check/tests/${name}`)), takenAt: new Date(Date.now() - 1000 * seconds).toISOString().replace(/\.\d+/, "") });

/** The user's files that the examples name. */
const FILES = {
  "application.yml": "spring.kafka.producer.acks: all\n",
  "topics.txt": read("crates/cluster-check/tests/cases/with-offsets.txt"),
  "quorum.txt": `NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n${["1 7 0 9000 9000 Leader", "2 7 0 9000 9000 Follower", "3 7 0 9000 9000 Follower"].join("\n")}\n`,
  "plan.json": '{"version":1,"partitions":[{"topic":"parcels","partition":0,"replicas":[2,1,3]}]}',
  "compose.yaml": read("crates/cluster-check/src/files/examples/compose.yaml"),
  "kafka-1/leader-epoch-checkpoint": "0\n2\n0 0\n1 120\n",
  "kafka-2/leader-epoch-checkpoint": "0\n3\n0 0\n1 120\n2 185\n",
  "cluster.json": taken(0, "under-load/later.json"),
  "earlier.json": taken(21, "under-load/earlier.json"),
  "later.json": taken(0, "under-load/later.json"),
  "move.json": '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,3,4]}]}',
  "server.log": read("crates/cluster-check/src/files/examples/log.txt"),
  "mine.hw": read("web/tests/hosts/post.hw"),
};
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

function shell(command, input) {
  const env = { ...process.env, LC_ALL: "C", PATH: join(folder, "bin") + delimiter + process.env.PATH };
  return spawnSync("bash", ["-c", command], { cwd: folder, env, input, encoding: "utf8", maxBuffer: 1e8 });
}

function checkScenario({ text, place }) {
  writeFileSync(join(folder, "example.hw"), text);
  const { status, stdout, stderr } = shell("highwater check example.hw");
  assert.equal(status, 0, `${place}: ${stdout}${stderr}`);
}

/** The packages, targets and tasks that a development command names exist. */
function checkDevelopmentCommand(line, place) {
  const exists = (path) => assert.ok(existsSync(join(REPOSITORY, path)), `${place}: ${path} of \`${line}\` does not exist`);
  const crate = /-p (highwater-\S+)/.exec(line)?.[1];
  const targets = PACKAGES.filter(({ name }) => !crate || name === crate).flatMap((it) => it.targets);
  assert.ok(targets.length > 0, `${place}: no package ${crate}`);
  for (const [, kind, name] of line.matchAll(/--(test|bench|example|bin) (\S+)/g)) {
    assert.ok(targets.some((it) => it.name === name && it.kind.includes(kind)), `${place}: no ${kind} ${name}`);
    // Cargo passes if a filter matches no test.
    const module = / (\w+)::/.exec(line)?.[1];
    if (module) assert.ok(read(`crates/${name}/tests/main.rs`).includes(`mod ${module};`), `${place}: no module ${module}`);
  }
  for (const [path] of line.matchAll(/(?<= )crates\/[\w./-]+/g)) exists(path);
  for (const [, target] of line.matchAll(/fuzz run (\S+)/g)) assert.match(read("fuzz/Cargo.toml"), new RegExp(`name = "${target}"`), place);
  for (const [, script] of line.matchAll(/npm --prefix web run (\S+)/g)) assert.ok(script in JSON.parse(read("web/package.json")).scripts, `${place}: ${script}`);
  for (const [, task] of line.matchAll(/cargo xtask (\S+)/g)) {
    const sources = readdirSync(join(REPOSITORY, "crates/xtask/src")).filter((name) => name.endsWith(".rs"));
    assert.ok(sources.some((name) => read(`crates/xtask/src/${name}`).includes(`"${task}"`)), `${place}: no task ${task}`);
  }
}

/** Runs Highwater's commands. Kafka's need a cluster, so only their syntax is checked. Returns the last output. */
function checkCommands({ text, place }) {
  assert.equal(shell("bash -n", text).status, 0, place);
  let output;
  for (const line of text.split("\n").map((line) => line.replace(/\s+#.*/, "").replace("docker compose config", "cat compose.yaml"))) {
    checkDevelopmentCommand(line, place);
    if (!/^(cat \S+ \| )?highwater /.test(line)) continue;
    if (line.includes("--bootstrap-server")) {
      // Without its --command-config file, the command ends after reading its arguments and before it connects.
      const { status, stderr } = shell(`${line.split(/ [|&;>]/)[0]} --command-config absent.properties`);
      assert.deepEqual([status, stderr.split(":")[0]], [2, "absent.properties"], `${place}: ${line}\n${stderr}`);
      continue;
    }
    // A search to its end takes minutes in a debug build.
    const { status, stdout, stderr } = shell(line.replace(/highwater explore(?=.*--faults 3)/, "$& --states 20000"));
    // A question exits with 1 if its answer is no. The manual must then show that answer.
    const verdict = stdout.split("\n")[0];
    const showsNo = verdict.startsWith("Do not restart") && read(place.split(":")[0]).includes(verdict);
    assert.equal(status, showsNo ? 1 : 0, `${place}: ${line}\n${stderr}`);
    output = stdout;
  }
  return output;
}

function checkOutput({ text, place }, output) {
  assert.ok(output, `${place}: no command precedes this output`);
  for (const part of text.split(/^…\n/m)) assert.ok(output.includes(part), `${place}: the output is\n${output}`);
}

for (const path of PAGES) {
  test(`the examples of ${path} hold`, () => {
    let output;
    for (const example of EXAMPLES.filter((example) => example.path === path)) {
      const { language, text, place } = example;
      const elsewhere = CHECKED_ELSEWHERE.find(([page, languages]) => page.test(path) && languages.test(language));
      if (language === "hw" && /^scenario /m.test(text)) checkScenario(example);
      else if (language === "sh") output = checkCommands(example);
      else if (elsewhere) assert.ok(read(elsewhere[2]).includes(basename(path)), `${place}: ${elsewhere[2]} does not read this page`);
      else if (language === "text") checkOutput(example, output);
      else assert.fail(`${place}: nothing checks a block in \`${language}\``);
    }
  });
}

test("every link to a file of the repository leads to one", () => {
  for (const path of [...PAGES, ...pagesIn("docs/ko"), "ARCHITECTURE.md", "CHANGELOG.md"]) {
    const links = tokensOf(path).flatMap(({ children }) => children ?? []).flatMap((token) => token.attrGet("href") ?? token.attrGet("src") ?? []);
    for (const link of links.filter((link) => !/^(#|https:)/.test(link))) {
      assert.ok(existsSync(join(REPOSITORY, dirname(path), link.split("#")[0])), `${path}: ${link}`);
    }
  }
});

test("examples name a release, except those of the explorer", () => {
  const lines = EXAMPLES.filter(({ path }) => path !== "CONTRIBUTING.md").flatMap(({ text, place }) => text.split("\n").map((line) => `${place}: ${line}`));
  atLeast(15, lines.filter((line) => line.includes("kafka=")));
  assert.deepEqual(lines.filter((line) => /--generation|\bgen(eration)?[=:]/.test(line) && !line.includes("highwater explore")), []);
});

test("both indexes list every page", () => {
  for (const index of ["docs/README.md", "docs/ko/README.md"]) {
    const unlisted = pagesIn("docs").map((path) => basename(path)).filter((name) => name !== "README.md" && !new RegExp(`^- \\[.*[(/]${name}\\)`, "m").test(read(index)));
    assert.deepEqual(unlisted, [], index);
  }
});

/** What a translation must not change. It may translate a scenario's texts, a command's comments, and the answer that `crates/cli/tests/before.rs` checks. */
function untranslatable(path) {
  const tokens = tokensOf(path);
  const mask = ({ language, text }) => (language === "hw" ? text.replace(/"[^"\n]*"/g, '""') : language === "sh" ? text.replace(/(^|\s)# .*/g, "$1#") : text);
  const inEnglish = ({ language, text }) => ({ language, text: language === "text" && path.endsWith("/my-cluster.md") ? "" : text.replace("--kafka 3.9 --lang ko", "--kafka 3.9") });
  const spans = tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === "code_inline");
  return {
    headings: tokens.filter(({ type }) => type === "heading_open").map(({ tag }) => tag),
    examples: examplesOf(path).map((example) => [example.language, mask(inEnglish(example))]),
    code: [...new Set(spans.map(({ content }) => content))].sort(),
    rows: tokens.filter(({ type }) => type === "tr_open").length,
  };
}

for (const path of atLeast(6, pagesIn("docs/ko"))) {
  test(`${path} has the headings, commands and examples of the English page`, () => {
    assert.deepEqual(untranslatable(path), untranslatable(path.replace("/ko", "")));
    examplesOf(path).filter(({ language }) => language === "hw").forEach(checkScenario);
  });
}
