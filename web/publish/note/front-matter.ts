// Reads a note's front matter. Only its title and its language are published.

import { parse as parseToml } from "smol-toml";
import { parse as parseYaml } from "yaml";

import { withoutComments } from "./comments.ts";
import { countLineBreaks, type Reporter } from "./problems.ts";
import type { Rule } from "./rewrite.ts";

/** Themes show these fields to readers, so their author would miss them. */
const DISPLAYED_FIELDS = ["subtitle", "description", "summary", "excerpt", "image", "cover", "thumbnail", "header", "featured_image", "author", "date", "tags", "category", "categories"];

/** A mark counts also in front matter that can't be parsed. */
const UNPUBLISHED = /^[ \t"']*(?:(?:draft|private)[ "']*[:=][ "']*(?:true|yes|on)|publish(?:ed)?[ "']*[:=][ "']*(?:false|no|off))\b/im;

function parseFields(frontMatter: string): Record<string, unknown> | undefined {
  const content = frontMatter.startsWith("{") ? frontMatter : frontMatter.slice(3, -3);
  try {
    // The failsafe schema keeps a title such as `3.10` as it is written.
    const fields: unknown = frontMatter.startsWith("+") ? parseToml(content) : parseYaml(content, { schema: "failsafe", uniqueKeys: false, logLevel: "error" });
    return typeof fields === "object" && !Array.isArray(fields) ? { ...fields } : undefined;
  } catch {
    return undefined;
  }
}

export function readFrontMatter(frontMatter: string, comments: Rule[], warn: Reporter): { title?: string; lang?: string; imageFolder?: string } {
  const mark = UNPUBLISHED.exec(frontMatter);
  if (mark) warn(countLineBreaks(frontMatter.slice(0, mark.index)) + 1, "draft");
  const fields = parseFields(frontMatter.trim());
  if (!fields) {
    warn(1, "frontMatter");
    return {};
  }
  const lineOf = (name: string) => Math.max(1, frontMatter.split("\n").findIndex((line) => new RegExp(`^\\W*${name}\\b`, "i").test(line)) + 1);
  const text = (name: string) => {
    const value = fields[name];
    if (typeof value === "string") return withoutComments(value, lineOf(name), comments) || undefined;
    if (value) warn(lineOf(name), "field", name);
  };
  const omitted = Object.keys(fields).filter((name) => DISPLAYED_FIELDS.includes(name) && fields[name]);
  if (omitted.length > 0) warn(lineOf(omitted[0]), "field", omitted.join("`, `"));
  return { title: text("title") ?? text("Title"), lang: text("lang"), imageFolder: text("media_subpath") ?? text("img_path") };
}
