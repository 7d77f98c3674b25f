// The entry point of worker.js. The query names the service: `worker.js?explorer`.
// The first message is the service's module, compiled by the page, so that nothing is downloaded or compiled again.
// Every request gets one response, a Rust `Result` in serde's representation. Reports of progress can precede it.

import { load } from "./services.ts";

onmessage = ({ data: module }: MessageEvent<WebAssembly.Module>) => {
  const service = load(location.search.slice(1), module);
  // A failed load is reported in the response to each request.
  service.catch(() => undefined);

  onmessage = async ({ data }: MessageEvent<unknown>) => {
    try {
      postMessage({ Ok: await (await service).handle(data, (progress) => postMessage({ Ok: progress })) });
    } catch (error) {
      postMessage({ Err: String(error) });
    }
  };
};
