// The plugin for markdown-it, and so for VitePress and Marp.

import type { MarkdownIt } from "markdown-it";

import { metaOf } from "../../publish/note/syntax.ts";
import { toFigure } from "./figure.ts";
import { checkNames } from "./options.ts";
import type { PluginOptions } from "./types.ts";

export interface Options extends PluginOptions {
  /** The URL of `figure.js`, to add a script tag to pages with figures. For Marp; Vue allows no scripts in a page. */
  script?: string;
}

/** Where VitePress and Eleventy put the path of the file. */
interface Environment {
  realPath?: string;
  path?: string;
  page?: { inputPath?: string };
}

/** Also escapes braces, for template languages that process the HTML afterwards. */
function toHtml(attributes: Record<string, string>): string {
  const escape = (value: string) => value.replace(/[&<>"'{}$\n]/g, (character) => `&#${character.charCodeAt(0)};`);
  return Object.entries(attributes).map(([name, value]) => `${name}="${escape(value)}"`).join(" ");
}

/**
 * Replaces each `hw` block with a figure and its poster. A wrong scenario throws a `ScenarioError`.
 * `md` is typed loosely, since generators ship different versions of markdown-it's types.
 */
export default function markdownItHighwater(md: { renderer: object }, options: Options = {}): void {
  checkNames(options, ["lang", "theme", "script"]);
  const { core, renderer: { rules } } = md as MarkdownIt;
  const renderCode = rules.fence;
  const pagesWithScript = new WeakSet<object>();

  // markdown-it keeps a byte order mark, which would hide a fence in the first line.
  core.ruler.after("normalize", "highwater_bom", (state) => {
    state.src = state.src.replace(/^\ufeff/, "");
  });

  rules.fence = (tokens, index, parserOptions, env, renderer) => {
    const token = tokens[index];
    const meta = metaOf(token.info);
    // VitePress's `<<< file` is a fence with `src` and no content yet. It stays a listing.
    if (meta === undefined || "src" in token) return renderCode(tokens, index, parserOptions, env, renderer);

    const { realPath, path, page } = (env ?? {}) as Environment;
    const block = { text: token.content, meta, line: (token.map?.[0] ?? 0) + 1 };
    const { element, poster } = toFigure(block, realPath ?? path ?? page?.inputPath, options);
    const script = options.script && !pagesWithScript.has(tokens) ? `<script ${toHtml({ src: options.script })} defer></script>` : "";
    pagesWithScript.add(tokens);
    // Without v-pre, Vue would look for a component with the element's name.
    return `<div class="highwater" v-pre><highwater-figure ${toHtml(element)}><img ${toHtml(poster)}></highwater-figure>${script}</div>\n`;
  };
}
