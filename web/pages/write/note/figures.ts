// Checks and draws the `hw` blocks of a note.

import type * as wasm from "wasm:editor";

import { figureWithPoster, type Poster } from "../../../publish/export/html.ts";
import { escapeHtml, tag } from "../../../publish/export/markup.ts";
import { openPlayer } from "../../../elements/figure/open.ts";
import { type FigureSource, resolveBlock } from "../../../publish/note/library.ts";
import { parseAttributes, toRenderOptions } from "../../../npm/src/attributes.ts";
import type { Block } from "../../../npm/src/blocks.ts";
import { format } from "../../../publish/share/text.ts";
import { fetchCatalog } from "../../worker/assets.ts";
import { lang, messages } from "./messages.ts";

/** The page's instance of the module. An import would give this bundle a second one. */
export type Engine = Pick<typeof wasm, "check" | "complete" | "installCatalog" | "Player" | "tokens">;

export interface CheckedBlock {
  /** Their offsets are in the block's text. */
  problems: wasm.Problem[];
  /** What is wrong in the opening fence. */
  optionsError?: string;
  /** Undefined for a block with errors. */
  figure?: FigureSource;
  /** The lines that were played, with their scenes. */
  sides?: wasm.Report["sides"];
}

function reasonOf(error: unknown): string {
  if (error instanceof Error) return error.message;
  const { title, mistakes } = error as wasm.OpenError;
  return [title, ...mistakes.map(({ message }) => message)].join(" ");
}

export function previewHtml({ figure }: CheckedBlock): string {
  if (!figure) return tag("p", { class: "broken-figure" }, escapeHtml(messages.brokenFigure));
  return tag("highwater-figure", { ...figure.attributes, "data-source": encodeURIComponent(figure.text) });
}

export class Figures {
  /** The results of the latest check, so that only an edited block is played again. */
  private results = new Map<string, CheckedBlock>();
  private readonly catalogs = new Set<string>([lang]);

  constructor(private readonly engine: Engine, private readonly library: Record<string, string>) {}

  check(blocks: Block[]): CheckedBlock[] {
    const previous = this.results;
    this.results = new Map();
    return blocks.map((block) => {
      const key = `${block.meta}\n${block.text}`;
      const result = previous.get(key) ?? this.checkBlock(block);
      this.results.set(key, result);
      return result;
    });
  }

  /** The figure with its language, whose catalog is then installed. */
  async inLanguage({ text, attributes }: FigureSource, noteLanguage: string): Promise<FigureSource> {
    const language = (attributes.lang ?? noteLanguage).startsWith("ko") ? "ko" : "en";
    if (!this.catalogs.has(language)) this.engine.installCatalog(language, await fetchCatalog(language));
    this.catalogs.add(language);
    return { text, attributes: { ...attributes, lang: language } };
  }

  withPoster(figure: FigureSource): string {
    return figureWithPoster(figure.text, figure.attributes, this.poster(figure, figure.attributes.lang ?? lang));
  }

  /** The block for a library figure, with those of the controls that would get no warning. */
  blockFor(name: string, controls: string): string {
    const text = `scenario ${name}`;
    const usable = controls.split(",").filter((control) => control && this.engine.check(text, lang, this.library[name], "", control).diagnostics.length === 0);
    return ["```hw", text, ...(usable.length > 0 ? [`controls ${usable.join()}`] : []), "```"].join("\n");
  }

  private checkBlock({ text, meta }: Block): CheckedBlock {
    try {
      const options = parseAttributes(meta);
      const figure = resolveBlock(text, options, this.library);
      const { diagnostics: problems, sides } = this.engine.check(text, lang, figure.text === text ? undefined : figure.text, options.settings, options.controls);
      if (problems.some(({ severity }) => severity === "error")) return { problems };
      // Drawing the poster validates the options.
      if (meta) this.poster(figure, lang);
      // The lines of a library figure are not those of its block.
      return { problems, figure, sides: figure.text === text ? sides : undefined };
    } catch (error) {
      return { problems: [], optionsError: format(messages.badOptions, { reason: reasonOf(error) }) };
    }
  }

  private poster({ text, attributes }: FigureSource, language: string): Poster {
    const { scene, moment, theme = "auto" } = toRenderOptions(attributes);
    const player = openPlayer(this.engine.Player, text, attributes, language);
    try {
      const { opening, scenes } = player.outline();
      const drawn = moment ?? scene ?? opening + 1;
      return { svg: player.still(drawn - 1, theme), captions: scenes.map(({ lead, rest }) => lead + rest), scene: drawn };
    } finally {
      player.free();
    }
  }
}
