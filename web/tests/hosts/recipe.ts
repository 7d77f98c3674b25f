// Reads a generator's recipe from the manual, so that what is checked is what readers are told.

import { readFileSync } from "node:fs";

import { marked, type MarkedToken } from "marked";

const PLUGIN_LINE = /^.*(?:\/\/|#) plugin$\n?/gm;

export interface Recipe {
  /** Lines to add, by file. */
  files: [path: string, text: string][];
  commands: string[];
}

export function readRecipe(heading: string): Recipe {
  const recipe: Recipe = { files: [], commands: [] };
  let section = "";
  let path: string | undefined;
  for (const token of marked.lexer(readFileSync(new URL("../../../docs/hosts.md", import.meta.url), "utf8")) as MarkedToken[]) {
    if (token.type === "heading") section = token.text;
    if (token.type === "paragraph") path = /^In `(.+)`:$/.exec(token.text)?.[1];
    if (token.type !== "code" || section !== heading) continue;
    if (token.lang === "sh") recipe.commands.push(...token.text.split("\n"));
    else if (path) recipe.files.push([path, token.text]);
    else throw new Error(`docs/hosts.md: a code block under "${heading}" names no file`);
  }
  if (recipe.commands.length === 0) throw new Error(`docs/hosts.md has no recipe under "${heading}"`);
  return recipe;
}

export const hasPlugin = ({ files }: Recipe): boolean => files.some(([, text]) => text.match(PLUGIN_LINE));

export function withoutPlugin({ files, commands }: Recipe): Recipe {
  return { files: files.map(([path, text]) => [path, text.replace(PLUGIN_LINE, "")]), commands: commands.filter((command) => !command.match(PLUGIN_LINE)) };
}
