/** wasm-bindgen's output for `web/wasm/src/bin/web.rs`. Rust defines and validates the messages; the scripts only pass them on. */
declare module "wasm:web" {
  export function mount(): void;
  export function sweep(requests: unknown): unknown;
  export function playIncidents(request: unknown): unknown;
  export default function init(options: { module_or_path: URL | WebAssembly.Module }): Promise<unknown>;
}

/** The same for `web/wasm/src/bin/analysis.rs`. */
declare module "wasm:analysis" {
  export { installCatalog, Player } from "wasm:player";
  export class AnswerService {
    missingCatalog(request: unknown): string | undefined;
    handle(request: unknown): unknown;
    free(): void;
  }
  export class SearchService {
    handle(request: unknown): unknown;
    free(): void;
  }
  export { default } from "wasm:web";
}
