import { existsSync } from "node:fs";

import { type Browser, chromium } from "playwright-core";

/** Starts the Chromium in $CHROME, or else Debian's. */
export function launch(): Promise<Browser> {
  const executablePath = process.env.CHROME || ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync);
  return chromium.launch({ executablePath, args: ["--disable-gpu"] });
}
