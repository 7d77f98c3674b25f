// The manual's Markdown, for the tests of its examples.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import MarkdownIt from "markdown-it";

export const REPOSITORY = fileURLToPath(new URL("../../..", import.meta.url));

export const read = (path) => readFileSync(join(REPOSITORY, path), "utf8");
export const pagesIn = (folder) => readdirSync(join(REPOSITORY, folder)).filter((name) => name.endsWith(".md")).map((name) => `${folder}/${name}`);
export const tokensOf = (path) => new MarkdownIt({ html: true }).parse(read(path), {});

export function examplesOf(path) {
  const blocks = tokensOf(path).filter(({ type }) => type === "fence" || type === "code_block");
  return blocks.map(({ info, content, map }) => ({ path, language: info, text: content, place: `${path}:${map[0] + 1}` }));
}
