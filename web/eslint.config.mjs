// Lints every script of the repository. Paths are relative to its top: `npm run lint`.

import js from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

/** Files that predate the linter. Add nothing to this list. */
const UNLINTED = [
  "web/boot.js",
  "web/src/light.js",
  "web/src/port.js",
  "web/story/story.js",
  "web/tests-e2e/answers.test.mjs",
  "web/tests-e2e/axe.mjs",
  "web/tests-e2e/boot.test.mjs",
  "web/tests-e2e/branches.test.mjs",
  "web/tests-e2e/breaking.test.mjs",
  "web/tests-e2e/browser.mjs",
  "web/tests-e2e/budget.test.mjs",
  "web/tests-e2e/colour.test.mjs",
  "web/tests-e2e/figure.test.mjs",
  "web/tests-e2e/finding.test.mjs",
  "web/tests-e2e/hands.test.mjs",
  "web/tests-e2e/helpers.test.mjs",
  "web/tests-e2e/library.test.mjs",
  "web/tests-e2e/matrix.test.mjs",
  "web/tests-e2e/narrow.test.mjs",
  "web/tests-e2e/page.test.mjs",
  "web/tests-e2e/poster.test.mjs",
  "web/tests-e2e/predict.test.mjs",
  "web/tests-e2e/random.test.mjs",
  "web/tests-e2e/reader.mjs",
  "web/tests-e2e/scenarios.test.mjs",
  "web/tests-e2e/screenshots.mjs",
  "web/tests-e2e/serve.mjs",
  "web/tests-e2e/stage.test.mjs",
  "web/tests-e2e/story.test.mjs",
  "web/tests-e2e/time.test.mjs",
];

export default defineConfig(
  globalIgnores(["dist/", "**/target/", "target-*/", ...UNLINTED]),
  js.configs.recommended,
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  {
    files: ["**/*.ts"],
    extends: [typescript.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
  },
);
