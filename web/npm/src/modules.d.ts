// What build/npm.ts provides to the package's code.

declare const PACKAGE_VERSION: string;

/** `web/wasm/src/bin/exports/api.rs`. */
declare module "wasm:api" {
  export default function init(options: { module_or_path: BufferSource }): Promise<unknown>;
  export function initSync(options: { module: BufferSource }): unknown;
  export function installCatalog(lang: string, catalog: string): void;
  export function playgroundScenarios(): [name: string, text: string][];
  export function compareFailures(settings: string): string;
  export function stress(settings: string, options: { seed: number; incidents: number; mix: [string, number][]; maxFaults?: number }): string;
  export const Player: typeof import("wasm:player").Player;
  export function cleanText(text: string): string;
  export function checkControls(names: string): void;

  export class ParsedScenario {
    static parse(text: string): ParsedScenario;
    summary(): import("./types.ts").Scenario;
    run(settings: string): string;
    sweep(settings: string): string;
    check(settings: string): import("./types.ts").Problem[];
    render(
      settings: string,
      options: { lang: string; theme: string; animated: boolean; narrow: boolean; scene?: number; byEvents: boolean; side?: number; before?: string },
    ): import("./types.ts").Picture;
    warnings(block: string, settings: string, controls?: string): import("./types.ts").Problem[];
    releaseSettings(): string;
    relevantControls(settings: string): string;
    free(): void;
  }
}

/** `web/wasm/src/bin/exports/application.rs`. */
declare module "wasm:application" {
  export default function init(options: { module_or_path: BufferSource }): Promise<unknown>;
  export function installCatalog(lang: string, catalog: string): void;
  export function checkApplication(files: [name: string, text: string][], settings: string, values: [name: string, value: string][], typed: [name: string, value: string][], lang: string): string;
}

declare module "package:application" {
  export const wasm: string;
  export const catalogs: Record<string, string>;
}

declare module "package:data" {
  /** Gzip in base64. Every bundler can handle a string, while each has its own way to load a `.wasm` file. */
  export const wasm: string;
  /** The build of the package's assets. */
  export const buildId: string;
  export const catalogs: Record<string, string>;
  export const scenarios: Record<string, string>;
}
