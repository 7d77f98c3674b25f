// The package holds each module as gzip in base64.

import { fromBase64 } from "@exodus/bytes/base64.js";

export function expand(base64: string): Promise<ArrayBuffer> {
  return new Response(new Blob([fromBase64(base64)]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
}
