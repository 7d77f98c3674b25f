// The plugin for remark and MDX.

import { metaOf } from "../../publish/note/syntax.ts";
import { type Figure, toFigure } from "./figure.ts";
import { checkNames } from "./options.ts";
import type { PluginOptions } from "./types.ts";

export type Options = PluginOptions;

/** The part of an mdast node that is used here. */
interface Node {
  type: string;
  lang?: string | null;
  meta?: string | null;
  value?: string;
  children?: Node[];
  position?: { start: { line: number } };
  data?: object;
}

/** A node that becomes elements without raw HTML, which MDX rejects and remark-rehype drops by default. */
function toNode({ element, poster }: Figure): Node {
  const image = { type: "element", tagName: "img", properties: poster, children: [] };
  const figure = { type: "element", tagName: "highwater-figure", properties: element, children: [image] };
  return { type: "highwaterFigure", children: [], data: { hName: "div", hProperties: { className: ["highwater"] }, hChildren: [figure] } };
}

/** Replaces each `hw` block with a figure and its poster. A wrong scenario throws a `ScenarioError`. */
export default function remarkHighwater(options: Options = {}): (tree: { type: string }, file: { path?: string }) => undefined {
  checkNames(options, ["lang", "theme"]);
  return function transform(parent: Node, file) {
    parent.children?.forEach((node, index, siblings) => {
      const meta = node.type === "code" ? metaOf(`${node.lang ?? ""} ${node.meta ?? ""}`) : undefined;
      if (meta === undefined) return transform(node, file);
      const block = { text: node.value ?? "", meta, line: node.position?.start.line ?? 0 };
      siblings[index] = { ...toNode(toFigure(block, file.path, options)), position: node.position };
    });
  };
}
