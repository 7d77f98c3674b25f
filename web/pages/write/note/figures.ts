// Checks and draws the `hw` blocks of a note.

import type * as wasm from "wasm:editor";

import { figureWithPoster, type Poster } from "../../../publish/export/html.ts";
import { escapeHtml, tag } from "../../../publish/export/markup.ts";
import { usePlayer } from "../../../elements/figure/open.ts";
import { checkLinks, picturesOf, type Targets, targetsOf } from "../../../publish/note/figure-links.ts";
import { type FigureSource, resolveReference, textNamedBy } from "../../../publish/note/library.ts";
import type { NoteProblem } from "../../../publish/note/problems.ts";
import type { Note } from "../../../publish/note/render.ts";
import { parseAttributes, toRenderOptions } from "../../../npm/src/attributes.ts";
import type { Block } from "../../../npm/src/blocks.ts";
import { format } from "../../../publish/share/text.ts";
import { fetchCatalog } from "../../worker/assets.ts";
import { forNote } from "./library-text.ts";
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
  /** The text of the library figure that it names. */
  libraryText?: string;
  /** The lines that were played, with their scenes. */
  sides?: wasm.Report["sides"];
  /** Set once a link needs them. */
  targets?: Targets;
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
  private readonly editableTexts = new Map<string, string>();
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

  /** The side of the switch that plays as the figure does with its attributes, from 0. Undefined if it needs settings. */
  ownSide({ text, attributes }: FigureSource): number | undefined {
    const [side, settings] = this.withPlayer({ text, attributes }, lang, (player) => [player.outline().side, player.settings()] as const);
    const own = this.withPlayer({ text, attributes: { side: String(side + 1) } }, lang, (player) => player.settings());
    return attributes.before === undefined && settings === own ? side : undefined;
  }

  /** The text of a library figure that the form writes into a note of this language. */
  editable(libraryText: string, language: string): string {
    const key = `${language}\n${libraryText}`;
    const text = this.editableTexts.get(key) ?? forNote(libraryText, language, (text) => this.withPlayer({ text, attributes: {} }, lang, picturesOf));
    this.editableTexts.set(key, text);
    return text;
  }

  /** The problems of the links that drive these blocks. */
  checkLinks(note: Note, checked: CheckedBlock[]): NoteProblem[] {
    return checkLinks(note.figureLinks, (index) => {
      const block = checked[index];
      return block.figure && (block.targets ??= this.withPlayer(block.figure, lang, targetsOf));
    });
  }

  private checkBlock({ text, meta }: Block): CheckedBlock {
    try {
      const options = parseAttributes(meta);
      const libraryText = textNamedBy(text, this.library);
      const figure = resolveReference(text, options, libraryText);
      const { diagnostics: problems, sides } = this.engine.check(text, lang, libraryText, options.settings, options.controls);
      if (problems.some(({ severity }) => severity === "error")) return { problems };
      // Drawing the poster validates the options.
      if (meta) this.poster(figure, lang);
      // The lines of a library figure are not those of its block.
      return { problems, figure, libraryText, sides: libraryText ? undefined : sides };
    } catch (error) {
      return { problems: [], optionsError: format(messages.badOptions, { reason: reasonOf(error) }) };
    }
  }

  private poster(figure: FigureSource, language: string): Poster {
    const { scene, moment, theme = "auto" } = toRenderOptions(figure.attributes);
    return this.withPlayer(figure, language, (player) => {
      const { opening, scenes } = player.outline();
      const drawn = moment ?? scene ?? opening + 1;
      return { svg: player.still(drawn - 1, theme), captions: scenes.map(({ lead, rest }) => lead + rest), scene: drawn };
    });
  }

  private withPlayer<Result>({ text, attributes }: FigureSource, language: string, use: (player: wasm.Player) => Result): Result {
    return usePlayer(this.engine.Player, text, attributes, language, use);
  }
}
