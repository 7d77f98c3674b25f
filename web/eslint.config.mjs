// Lints every script of the repository. Paths are relative to its top: `npm run lint`.

import js from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

/** Files that predate the linter. Add nothing to this list. */
const UNLINTED = [
  "web/pages/boot.js",
  "web/wasm/src/light.js",
  "web/wasm/src/port.js",
  "web/pages/learn/story.js",
  "web/tests/browser/answers.test.mjs",
  "web/tests/browser/axe.mjs",
  "web/tests/browser/boot.test.mjs",
  "web/tests/browser/branches.test.mjs",
  "web/tests/browser/breaking.test.mjs",
  "web/tests/browser/browser.mjs",
  "web/tests/browser/budget.test.mjs",
  "web/tests/browser/colour.test.mjs",
  "web/tests/browser/figure.test.mjs",
  "web/tests/browser/finding.test.mjs",
  "web/tests/browser/hands.test.mjs",
  "web/tests/browser/helpers.test.mjs",
  "web/tests/browser/library.test.mjs",
  "web/tests/browser/matrix.test.mjs",
  "web/tests/browser/narrow.test.mjs",
  "web/tests/browser/page.test.mjs",
  "web/tests/browser/poster.test.mjs",
  "web/tests/browser/predict.test.mjs",
  "web/tests/browser/random.test.mjs",
  "web/tests/browser/reader.mjs",
  "web/tests/browser/scenarios.test.mjs",
  "web/tests/browser/screenshots.mjs",
  "web/tests/browser/stage.test.mjs",
  "web/tests/browser/story.test.mjs",
  "web/tests/browser/time.test.mjs",
];

export default defineConfig(
  globalIgnores(["dist/", "dist.part/", "**/target/", "target-*/", ...UNLINTED]),
  js.configs.recommended,
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  {
    files: ["**/*.ts"],
    extends: [typescript.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
  },
);
