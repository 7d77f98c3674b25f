/** wasm-bindgen's output for `web/wasm/src/bin/exports/player.rs`, which documents each item. */
declare module "wasm:player" {
  export interface Outline {
    title: string;
    sides: string[];
    side: number;
    scenes: Scene[];
    /** The scene on which the figure opens, counted from 0. */
    opening: number;
    /** What the first scene says, for a reader who has not seen it. */
    start: string;
    /** The attribute that names one of these scenes. */
    counter: "scene" | "moment";
    settings: string;
    before?: string;
    controls: ControlValue[];
    result?: { scene: number; lines: { tone: string; lead: string; text: string }[]; cause?: Cause; example?: { label: string; fragment: string } };
  }

  export interface Cause {
    sentence: string;
    /** The labels of the buttons that show the cause and close it. */
    open: string;
    close: string;
  }

  export interface ControlValue {
    /** The setting's key in a link. */
    name: string;
    label: string;
    /** The values that are played. A script can have several. */
    values: string[];
    /** Its values from left to right. */
    positions: string[];
    /** The text of a button for each value. A number has none, and gets a slider. */
    buttons?: string[];
    /** Whether it changes the setting of the switch, which is then left out. */
    replacesSwitch: boolean;
  }

  export interface Scene {
    label: string;
    lead: string;
    rest: string;
    position: number;
    steps: number;
    lost: boolean;
    warning?: string;
  }

  export interface Question {
    /** What is done before the answer is revealed. */
    premise?: string;
    text: string;
    choices: string[];
  }

  export interface Feedback {
    correct: boolean;
    text: string;
  }

  export interface OpenError {
    title: string;
    mistakes: { place: string; message: string }[];
  }

  export type Theme = "light" | "dark";

  export interface Frame {
    svg: string;
    durationMs: number;
    overlay: boolean;
  }

  export interface StepLimit {
    steps: number;
    limit: number;
  }

  export class Player {
    /** @throws {OpenError} */
    static open(text: string, settings: string, controls: string | null, lang: string, byEvents: boolean): Player;
    free(): void;
    outline(): Outline;
    reconfigure(setting: string): string | undefined;
    /** @throws {OpenError} */
    compare(before: string | null | undefined): void;
    withBothSides(): Player | undefined;
    sideName(): string | undefined;
    link(scene: number, slug: string | undefined, text: string): string;
    choose(side: number): void;
    toggleReplicas(): void;
    picture(scene: number, step: number, width: number, height: number, compared: boolean): string;
    movements(scene: number, step: number, width: number, height: number): { svg: string; x: number; y: number }[];
    explain(scene: number, mark: string, isBefore: boolean): { sentences: string[]; rule: string } | undefined;
    causeDiagrams(width: number): { heading?: string; svg: string }[];
    question(scene: number): Question | undefined;
    judge(scene: number, choice: number): Feedback | undefined;
    sequence(): string;
    table(scene: number): string;
    settings(): string;
    withControls(text: string, names: string): string;
    /** A text that opens on the side that is shown. */
    onShownSide(text: string): string;
    still(scene: number, theme: Theme | "auto", narrow?: boolean): string;
    animated(theme: Theme | "auto", narrow?: boolean): string;
    frames(theme: Theme, narrow?: boolean): Frame[] | StepLimit;
  }

  export function compressText(text: string): string;
  /** @throws {OpenError} */
  export function expandText(value: string, lang: string): string;
  export function installCatalog(lang: string, catalog: string): void;
  export default function init(options: { module_or_path: Response | URL | BufferSource }): Promise<unknown>;
}
