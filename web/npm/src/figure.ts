// The element that the plugins put in place of a block.

import { gzipSync } from "node:zlib";

import { buildId } from "package:data";
import { Player } from "wasm:api";

import { statementsOf } from "../../elements/figure/statements.ts";
import { scenesAttribute } from "../../elements/figure/stored/format.ts";
import { recordScenes } from "../../elements/figure/stored/record.ts";
import { normalizeLines } from "../../publish/note/encoding.ts";
import { isMarkdown } from "../../publish/note/syntax.ts";
import type { Attributes } from "./attributes.ts";
import { type Block, findBlocks, locate } from "./blocks.ts";
import { compile } from "./compile.ts";
import { ScenarioError } from "./error.ts";
import { readText } from "./files.ts";
import type { PluginOptions, Problem } from "./types.ts";

/** The attributes of `<highwater-figure>` and of the `<img>` in it. */
export interface Figure {
  element: Record<string, string>;
  poster: Record<string, string>;
}

/** Throws a `ScenarioError` with the place in the Markdown file. */
export function toFigure(block: Block, path: string | undefined, { lang, theme }: PluginOptions): Figure {
  const text = normalizeLines(block.text).trimEnd();
  const result = compile({ ...block, text }, { defaults: { ...(lang && { lang }), ...(theme && { theme }) } });
  if ("problems" in result) throw errorIn({ ...block, text }, path, result.problems);
  const { picture, attributes: { controls, ...attributes } } = result;
  const source = statementsOf(result.text);
  return {
    element: {
      // Percent-encoding protects the text from template languages and minifiers.
      "data-source": encodeURIComponent(source),
      // Frameworks take `controls` for the boolean attribute of <video>, and drop its value.
      ...(controls !== undefined && { "data-controls": controls }),
      ...attributes,
      ...storedScenes(source, attributes),
    },
    poster: {
      src: `data:image/svg+xml;base64,${Buffer.from(picture.svg).toString("base64")}`,
      alt: picture.captions[picture.scene - 1],
      width: "768",
      height: "430",
    },
  };
}

/** A figure without `lang` takes the language of its page, which a plugin doesn't know. Two runs are not stored. */
function storedScenes(text: string, { lang, settings = "", before }: Attributes): Record<string, string> {
  if (before !== undefined) return {};
  return Object.fromEntries((lang ? [lang] : ["ko", "en"]).map((language) => {
    const scenes = recordScenes(Player, buildId, { text, lang: language, settings: [settings] });
    return [scenesAttribute(language), gzipSync(JSON.stringify(scenes), { level: 9 }).toString("base64")];
  }));
}

/** Generators remove front matter and expand includes before parsing, so the block's line is looked up in the file. */
function errorIn(block: Block, path: string | undefined, problems: Problem[]): ScenarioError {
  // Marp passes no path to plugins, but has it on its command line.
  for (const file of path ? [path] : process.argv.filter(isMarkdown)) {
    const equal = savedBlocks(file).filter(({ text }) => text.trimEnd() === block.text);
    const saved = equal.find(({ meta }) => meta === block.meta) ?? equal.at(0);
    if (saved) return new ScenarioError(locate(problems, saved), file);
  }
  return new ScenarioError(locate(problems, block), path ?? "<markdown>");
}

function savedBlocks(path: string): Block[] {
  try {
    return findBlocks(readText(path), path);
  } catch {
    // A generated page has a path but no file.
    return [];
  }
}
