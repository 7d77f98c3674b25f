// The server of `cargo xtask serve`: main.ts PORT PARENT_PID PREVIEW_FOLDER. Each line of stdin updates its `State`, as JSON.
// It forwards connections to trunk. Until trunk listens, it serves the preview's files, and the progress in place of any other.

import { createServer as createHttpServer } from "node:http";
import { connect, createServer } from "node:net";
import { createInterface } from "node:readline";
import { pipeline } from "node:stream";

import sirv from "sirv";

import { progressPage, type Step } from "./progress.ts";

interface State {
  step: Step;
  hasPreview: boolean;
  trunkPort?: number;
}

const HOST = "127.0.0.1";
const [port, parent, folder] = process.argv.slice(2);
const state: State = { step: "playground", hasPreview: false };
createInterface(process.stdin).on("line", (line) => void Object.assign(state, JSON.parse(line)));

const files = sirv(folder, { dev: true });
const preview = createHttpServer((request, response) => {
  // The next request may be for trunk.
  response.setHeader("connection", "close");
  response.setHeader("highwater-preview", "true");
  const showProgress = () => {
    response.writeHead(503, { "content-type": "text/html; charset=utf-8", "cache-control": "no-store" });
    response.end(progressPage(request, state.step, state.hasPreview));
  };
  if (state.hasPreview) files(request, response, showProgress);
  else showProgress();
});

createServer({ noDelay: true }, (client) => {
  const usePreview = () => void preview.emit("connection", client);
  client.on("error", () => client.destroy());
  if (!state.trunkPort) return usePreview();
  const trunk = connect({ port: state.trunkPort, host: HOST, noDelay: true }).once("error", usePreview);
  trunk.once("connect", () => pipeline(client, trunk.off("error", usePreview), client, () => trunk.destroy()));
}).listen(Number(port), HOST);

// Trunk prints its own port, which changes with each start.
const announcement = setInterval(() => {
  if (!state.trunkPort) return;
  const probe = connect(state.trunkPort, HOST, () => {
    probe.end();
    clearInterval(announcement);
    console.error(`→ http://${HOST}:${port}/ now serves the whole site from trunk`);
  });
  probe.on("error", () => probe.destroy());
}, 1000);

// Stdin closes when xtask becomes trunk, so it does not tell when that has ended.
setInterval(() => {
  try {
    process.kill(Number(parent), 0);
  } catch {
    process.exit();
  }
}, 250);
