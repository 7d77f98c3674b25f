// The files of a note as Markdown with pictures, for the Write page and for `highwater markdown`. The caller draws the pictures.

import type { Player } from "wasm:player";

import { escapeMarkdown } from "../export/markup.ts";
import { openPlayer } from "../../elements/figure/open.ts";
import { withoutMetadata } from "./image-metadata.ts";
import type { FigureSource } from "./library.ts";
import type { Note } from "./render.ts";
import { toMarkdown } from "./to-markdown.ts";

export interface Painter {
  /** Undefined if the figure has too many steps for a GIF. */
  gif: (player: Player) => Promise<Uint8Array | undefined>;
  png: (player: Player, scene: number) => Promise<Uint8Array>;
}

/** Whether the block names a side or a second run, or the text counts the scenes of one side and never leads to the other. */
function isAboutOneSide({ figureLinks }: Note, index: number, { text, attributes: { side, before } }: FigureSource): boolean {
  const hasLink = (wanted: string) => figureLinks.some(({ figure, kind }) => figure === index && kind === wanted);
  return (side ?? before) !== undefined || (!hasLink("side") && (hasLink("scene") || /^[ \t]*show[ \t][^#\n]*-side/m.test(text)));
}

export class NoteWithPictures {
  /** The content of each file, by its path. */
  readonly files = new Map<string, Uint8Array>();
  private readonly images = new Map<string, string>();

  /** `name` is that of the Markdown file, without its extension. */
  constructor(private readonly name: string, private readonly module: typeof Player, private readonly painter: Painter) {}

  /** Adds an image of the author once, without its metadata, and returns its new address. */
  addImage(path: string, content: Uint8Array): string {
    const address = this.images.get(path) ?? this.addFile(path.split("/").at(-1) ?? path, withoutMetadata(content));
    this.images.set(path, address);
    return address;
  }

  /** `figures` are those of the note's blocks, and `lang` is the language of those that name none. */
  async addNote(note: Note, figures: FigureSource[], lang: string): Promise<void> {
    const pictures = [];
    for (const [index, { text, attributes }] of figures.entries()) {
      const player = openPlayer(this.module, text, { ...attributes, controls: "" }, attributes.lang ?? lang);
      try {
        pictures.push(await this.addFigure(player, attributes, isAboutOneSide(note, index, { text, attributes }), `${this.name}-${index + 1}`));
      } finally {
        player.free();
      }
    }
    this.files.set(`${this.name}.md`, new TextEncoder().encode(toMarkdown(note, pictures)));
  }

  /** A name that needs no escaping in Markdown, and that no file has on a system that ignores case. */
  private addFile(name: string, content: Uint8Array): string {
    const plain = `images/${name.normalize().replace(/[^\p{L}\d._-]+/gu, "-")}`;
    const taken = new Set([...this.files.keys()].map((path) => path.toLowerCase()));
    let path = plain;
    for (let number = 2; taken.has(path.toLowerCase()); number += 1) path = plain.replace(/(\.\w+)?$/, `-${number}$&`);
    this.files.set(path, content);
    return path;
  }

  /** A picture has no switch, so each side gets one, unless the note is about one side. */
  private async addFigure(player: Player, { scene, moment }: FigureSource["attributes"], hasOneSide: boolean, stem: string): Promise<string> {
    const names = hasOneSide ? [] : player.outline().sides;
    const pictures = [];
    for (let index = 0; index < Math.max(names.length, 1); index += 1) {
      if (names.length > 0) player.choose(index);
      const { title, scenes } = player.outline();
      const chosen = moment ?? scene;
      const gif = chosen === undefined ? await this.painter.gif(player) : undefined;
      const still = Math.min(Number(chosen ?? scenes.length), scenes.length) - 1;
      const name = names.length > 0 ? `${stem}-${index + 1}` : stem;
      const path = gif ? this.addFile(`${name}.gif`, gif) : this.addFile(`${name}.png`, await this.painter.png(player, still));
      const captions = (gif ? scenes : [scenes[still]]).map(({ lead, rest }) => lead + rest);
      const heading = [title, player.sideName()].filter(Boolean).join(" · ");
      pictures.push(`![${escapeMarkdown(`${heading}: ${captions.join(" ")}`)}](${path})`);
    }
    return pictures.join(" ");
  }
}
