// Packs the built site, and installs the tarball in an empty project outside the checkout, with no Rust on PATH.

import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

import { DIST } from "../browser.mjs";
import { NATIVE } from "../../support/native.mjs";

export const web = fileURLToPath(new URL("../../..", import.meta.url));

export const project = realpathSync(mkdtempSync(join(tmpdir(), "highwater 글 ")));
process.on("exit", () => rmSync(project, { recursive: true }));

const env = { ...process.env, PATH: join(project, ".bin") };
const options = { cwd: project, env, encoding: "utf8", maxBuffer: 1e8 };

/** Runs a program in the project. */
export function spawn(program, ...args) {
  const { error, status, stdout, stderr } = spawnSync(program, args, options);
  if (error) throw error;
  return { status, stdout, stderr };
}

export const native = (...args) => spawn(NATIVE, ...args);
export const command = (...args) => spawn(join(project, "node_modules/.bin/highwater"), ...args);
export const importInstalled = (name) => import(pathToFileURL(createRequire(join(project, "index.js")).resolve(name)));

export function write(name, content) {
  const path = join(project, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

export const version = native("--version").stdout.trim().split(" ")[1];

execFileSync(join(web, "node_modules/.bin/tsx"), [join(web, "npm/build/main.ts"), DIST, project, version]);
mkdirSync(env.PATH);
symlinkSync(process.execPath, join(env.PATH, "node"));
write("package.json", '{ "type": "module" }');
const npm = execFileSync("npm", ["exec", "--call", "node -p process.env.npm_execpath"], { encoding: "utf8" }).trim();
execFileSync("node", [npm, "install", "--prefer-offline", "--no-audit", "--no-fund", `./highwater-${version}.tgz`], options);
