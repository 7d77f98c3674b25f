// The native command, whose results the page and the package are compared with.

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

/** `cargo xtask test` builds it. */
export const NATIVE = process.env.HIGHWATER_CLI ?? fileURLToPath(new URL("../../../target/debug/highwater", import.meta.url));

/** What it prints with `--json`. */
export async function nativeJson(...args) {
  const { stdout } = await promisify(execFile)(NATIVE, [...args, "--json"]);
  return JSON.parse(stdout);
}
