import { type Browser, chromium } from "playwright-core";

/** Starts the Chromium in $CHROME, or else Debian's. */
export function launch(): Promise<Browser> {
  return chromium.launch({ executablePath: process.env.CHROME || "/usr/bin/chromium", args: ["--disable-gpu"] });
}
