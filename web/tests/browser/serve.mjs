// A static file server that, like a plain host, never guesses a file's name.

import { once } from "node:events";
import { createServer } from "node:http";

import sirv from "sirv";

/** Serves `folder` on a free port until `close` is called. `prefix` begins and ends with a slash. */
export async function serve(folder, { prefix = "/", headers = {} } = {}) {
  const files = sirv(folder, { dev: true, extensions: [] });
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    if (!pathname.startsWith(prefix)) return response.writeHead(404).end();
    request.url = pathname.slice(prefix.length - 1).replace(/\/$/, "/index.html");
    files(request, response.setHeaders(new Headers(headers)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const close = () => new Promise((resolve) => server.close(resolve).closeAllConnections());
  return { url: `http://127.0.0.1:${server.address().port}${prefix}`, close };
}
