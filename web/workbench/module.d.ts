/** wasm-bindgen's output for `web/src/main.rs`. */
declare module "wasm:web" {
  export default function init(options: { module_or_path: URL }): Promise<unknown>;
}
