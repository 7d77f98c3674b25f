// Packs a built site into the npm package and the two archives. `cargo xtask package` runs it.

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";

import { writeEmbed, writeSite } from "./folders.ts";
import { packNpm } from "./npm.ts";

if (process.argv.length !== 5) throw new Error("usage: main.ts DIST OUTPUT VERSION");
const [dist, output] = process.argv.slice(2, 4).map((path) => resolve(path));
const version = process.argv[4];

mkdirSync(output, { recursive: true });
const scratch = mkdtempSync(join(output, "scratch-"));
try {
  writeSite(dist, join(scratch, "site/highwater"));
  writeEmbed(dist, join(scratch, "embed/highwater"), version);
  for (const name of ["site", "embed"]) {
    execFileSync("tar", ["-czf", `../highwater-${name}-${version}.tar.gz`, "-C", name, "highwater"], { cwd: scratch });
  }
  await packNpm({ dist, assets: join(scratch, "embed/highwater"), folder: join(scratch, "npm"), output, version });
} finally {
  rmSync(scratch, { recursive: true });
}
