// Runs the Firefox part of tests/browser/engines.test.mjs with a given site and binary.
//
//   npm --prefix web run firefox -- DIST FIREFOX_BINARY [SCREENSHOT.png]

import { spawnSync } from "node:child_process";
import { resolve } from "node:path";

const [dist, firefox, screenshot] = process.argv.slice(2).map((path) => resolve(process.env.INIT_CWD ?? ".", path));
if (!firefox) throw new Error("usage: firefox.ts DIST FIREFOX_BINARY [SCREENSHOT.png]");

const args = ["--test", "--test-reporter=spec", "--test-name-pattern=Firefox", "tests/browser/engines.test.mjs"];
const env = { ...process.env, HIGHWATER_DIST: dist, FIREFOX: firefox, HIGHWATER_SCREENSHOT: screenshot };
process.exitCode = spawnSync(process.execPath, args, { env, stdio: "inherit" }).status ?? 1;
