// A local gzip host for measurements. It limits bandwidth itself, because DevTools' throttling of a page need not
// cover its workers.

import { once } from "node:events";
import { readFileSync, statSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";

const TYPES: Record<string, string> = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};

/** Concurrent responses share the link in slices of this length. */
const SLICE_MS = 8;

/** The path of a page that embeds a figure from another origin. */
export const EMBEDDING_PAGE = "embedding.html";

export interface Link {
  megabits: number;
  latencyMs: number;
}

export class Host {
  /** Unlimited if undefined. */
  link?: Link;
  /** Every response so far, with its size on the wire. */
  readonly log: { path: string; bytes: number }[] = [];
  /** What has passed the limited link so far. */
  sentBytes = 0;
  private readonly bodies = new Map<string, Buffer>();
  private readonly server = createServer((request, response) => {
    void this.respond(new URL(request.url ?? "/", this.url).pathname.slice(1), response);
  });
  private linkFreeAt = 0;

  private constructor(private readonly dist: string) {}

  static async start(dist: string): Promise<Host> {
    const host = new Host(dist);
    if (!host.body("workbench.html")) throw new Error(`${dist} is not a built site: run \`cargo xtask build\``);
    await once(host.server.listen(0, "127.0.0.1"), "listening");
    host.addPage(EMBEDDING_PAGE, `<!doctype html><html lang="ko"><link rel="icon" href="data:,">
      <highwater-figure scenario="two-crashes"></highwater-figure>
      <script src="${host.url.replace("127.0.0.1", "localhost")}figure.js" defer></script>`);
    return host;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
  }

  addPage(path: string, html: string): void {
    this.bodies.set(path, gzipSync(html));
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private body(path: string): Buffer | undefined {
    const file = join(this.dist, path);
    if (!this.bodies.has(path) && statSync(file, { throwIfNoEntry: false })?.isFile()) {
      this.bodies.set(path, gzipSync(readFileSync(file), { level: 9 }));
    }
    return this.bodies.get(path);
  }

  private async respond(path: string, response: ServerResponse): Promise<void> {
    const body = this.body(path);
    if (!body) return void response.writeHead(404).end();
    this.log.push({ path, bytes: body.length });
    response.writeHead(200, {
      "cache-control": "max-age=600",
      "content-encoding": "gzip",
      "content-length": body.length,
      "content-type": TYPES[extname(path)] ?? "text/plain; charset=utf-8",
    });
    if (!this.link) return void response.end(body);
    const bytesPerMs = this.link.megabits * 125;
    await sleep(this.link.latencyMs);
    this.linkFreeAt = Math.max(this.linkFreeAt, performance.now());
    for (let sent = 0; sent < body.length && !response.destroyed; ) {
      const slice = body.subarray(sent, sent + bytesPerMs * SLICE_MS);
      this.linkFreeAt += slice.length / bytesPerMs;
      await sleep(Math.max(0, this.linkFreeAt - performance.now()));
      response.write(slice);
      this.sentBytes += slice.length;
      sent += slice.length;
    }
    response.end();
  }
}
