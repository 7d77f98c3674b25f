// What the Share dialog is opened with. Types only, so that its callers don't bundle it.

import type { Player } from "wasm:player";

export type Lang = "ko" | "en";

interface Common {
  lang: Lang;
  title: string;
  /** As in a link: `rf=3&min=1`. */
  settings: string;
  /** Those of a second run, which is shown as "Before". */
  before?: string;
  /** Opens it on the Write page, if there is one and it has a text. */
  editorUrl?: string;
}

/** A figure, in a page or beside the editor. */
export interface SharedFigure extends Common {
  kind: "figure";
  text: string;
  /** Set for a scenario of the library. */
  slug?: string;
  player: Player;
  /** Counted from 0. */
  scene: number;
  /** Counted from 0. */
  side: number;
  controls: string;
  /** The text as the value of a link's `z`. */
  compressed: string;
}

/** A run of the playground. Written by `web/wasm/src/app/share.rs`. */
export interface SharedRun extends Common {
  kind: "run";
  /** The run with the user's actions, unless they can't be written as text. */
  text?: string;
  position: number;
  /** The result can have the same position as a moment. */
  isAtResult: boolean;
  /** Whether the user has opened the one row of each partition into its replicas, or closed them into one. */
  hasToggledReplicas: boolean;
  /** The diagrams of Why? for Mermaid, if the run has a result. */
  sequence?: string;
  /** What its link adds to the query, such as `&details=1`. */
  query: string;
  /** The part of its link after `#`. */
  fragment: string;
  /** The same without the position. */
  startFragment: string;
  /** Downloads the figure's module unless the page has it, and shows the progress in `status`. */
  loadPlayer: (status: HTMLElement, lang: Lang) => Promise<typeof Player>;
}

export type Subject = SharedFigure | SharedRun;

export interface Page {
  /** The address of the Highwater site, with a trailing slash. A page that is one file may have none. */
  base?: string;
  dark: boolean;
}

declare global {
  interface Window {
    /** Defined by share.js. */
    highwaterShare?: (subject: Subject, page: Page) => void;
  }
}
