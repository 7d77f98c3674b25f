// wasm-bindgen's output for the worker modules. Rust defines and validates the messages; the scripts only pass them on.

declare module "wasm:answers" {
  export function answer(request: unknown): unknown;
  export function explore(request: unknown): unknown;
  export function cancelSearch(): void;
  export function sweep(requests: unknown): unknown;
  export function playIncidents(request: unknown): unknown;
  export function missingCatalog(request: unknown): string | undefined;
  export function installCatalog(lang: string, catalog: string): void;
  export default function init(options: { module_or_path: URL }): Promise<unknown>;
}

declare module "wasm:foresee" {
  export function assess(request: unknown, onProgress?: (progress: unknown) => void): unknown;
  export function missingCatalog(request: unknown): string | undefined;
  export function installCatalog(lang: string, catalog: string): void;
  export default function init(options: { module_or_path: URL }): Promise<unknown>;
}
