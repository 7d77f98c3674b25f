import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { type Browser, chromium } from "playwright-core";

/** Starts the Chromium in $CHROME, or else Debian's, with the fonts of the tests. */
export function launch(): Promise<Browser> {
  const executablePath = process.env.CHROME || ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync);
  const fonts = fileURLToPath(new URL("../../tests/browser/fonts.conf", import.meta.url));
  return chromium.launch({ executablePath, args: ["--disable-gpu"], env: { ...process.env, FONTCONFIG_FILE: fonts } });
}
