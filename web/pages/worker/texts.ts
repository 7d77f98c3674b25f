// Imported by `web/wasm/src/texts.rs`.

export const catalogVersion = (): string => CATALOG_VERSION;

export const failureText = (name: string): string => FAILURE_TEXTS[name];
