// The digests of native runs, which `cargo xtask generate` pins.

import { readFileSync } from "node:fs";

function read(path, settingsOf) {
  const lines = readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8").trim().split("\n");
  return lines.map((line) => line.split(" ")).map(([slug, version, state, events]) => ({ slug, settings: settingsOf(version), state, events }));
}

export const GENERATION_RUNS = read("scenarios/digests.txt", (generation) => `gen=${generation}`);
export const RELEASE_RUNS = read("crates/scenario/tests/release-digests.txt", (settings) => settings);
