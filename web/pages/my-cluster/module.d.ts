/** wasm-bindgen's output for `web/wasm/src/bin/cluster.rs`. */
declare module "wasm:cluster" {
  export { installCatalog } from "wasm:player";
  export function mount(lang: string, text: string, wantsExample: boolean): void;
  export class ClusterService {
    missingCatalog(request: unknown): string | undefined;
    handle(request: unknown, onProgress?: (progress: unknown) => void): unknown;
    free(): void;
  }
  export default function init(options: { module_or_path: string | WebAssembly.Module }): Promise<unknown>;
}
