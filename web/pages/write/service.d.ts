/** wasm-bindgen's output for `web/wasm/src/bin/exports/editor.rs`. `crates/editor` documents the types. */
declare module "wasm:editor" {
  export * from "wasm:player";
  export { default } from "wasm:player";

  export interface TextRange {
    from: number;
    to: number;
  }

  export interface Problem extends TextRange {
    severity: "error" | "warning";
    message: string;
    side?: string;
    fix?: string;
    example?: { key: string; prefix: string };
  }

  export interface Report {
    summary: string;
    diagnostics: Problem[];
    sides: [line: number, scene: number][][];
  }

  export interface Completions extends TextRange {
    required: boolean;
    options: { label: string; help: string[] }[];
  }

  export interface AppliedSettings {
    text: string;
    isRewritten: boolean;
    lacksComparison: boolean;
  }

  /** Sides and scenes count from 0. */
  export type FigureEdit =
    | { title: string }
    | { controls: string }
    | { caption: { side: number; scene: number; text: string } }
    | { hide: { side: number; scene: number } }
    | { add: { side: number; time: number } }
    | { request: { side: number; time: number } }
    | { open: { side: number; scene: number } };

  export interface Names {
    brokers: string[];
    records: string[];
    topic: string;
    firstOffset?: number;
    epoch?: number;
  }

  export interface Form {
    title: string;
    names: Names;
    controls: string[];
    side: number;
    scenes: string[];
    hasResult: boolean;
    opening: number;
    hasExtraEpochs: boolean;
    events: { scene: number; time: number; isRequest: boolean; label: string }[];
  }

  export function tokens(text: string): (TextRange & { category: string })[];
  export function complete(text: string, offset: number): Completions | undefined;
  export function check(text: string, lang: string, libraryText?: string, settings?: string, controls?: string): Report;
  export function applySettings(text: string, settings: string, before: string | null, controls: string | null): AppliedSettings | undefined;
  export function asFigure(text: string): string | undefined;
  export function editFigure(text: string, libraryText: string | undefined, edit: FigureEdit, lang: string): string | undefined;
  export function figureForm(text: string, libraryText: string | undefined, side: number | undefined, hasEvents: boolean, lang: string): Form | undefined;
  export function rename(text: string, libraryText: string | undefined, names: Names, lang: string): { Ok: string } | { Err: string };
  export function cleanFile(text: string): { Ok: string } | { Err: number };
}

declare module "*.hw" {
  const text: string;
  export default text;
}
