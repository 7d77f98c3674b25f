// What an author does on the Write page and in the Share dialog.

import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";

export const WRITE = { defaults: { path: "write.html", hash: "figure", lang: "en", started: false } };

export const SETUP = "scenario mine\ncluster brokers=3 generation=elr\ntopic orders rf=3\n";

export async function write(page, text) {
  await page.getByTestId("editor").focus();
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.insertText(text);
}

/** The editor's text, which has to be short enough to be drawn completely. */
export async function written(page) {
  await page.getByTestId("editor").waitFor();
  return (await page.locator(".cm-line").allTextContents()).join("\n");
}

export async function template(page, name) {
  await page.locator(".templates summary").click();
  await page.getByRole("button", { name }).click();
}

/** The tests' readers are on this machine. */
export async function allowLocalLinks(page) {
  if (!(await page.locator(".address input").inputValue())) await page.locator(".address button").click();
}

/** Copies the first snippet for a destination, or the one folded under `alternative`. */
export async function copy(page, destination, alternative) {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.bringToFront();
  await page.getByRole("radio", { name: destination }).check();
  await allowLocalLinks(page);
  const step = alternative ? page.locator("dialog details", { has: page.getByText(alternative, { exact: true }) }) : page.locator("dialog .steps > section");
  if (alternative && !(await step.evaluate(({ open }) => open))) await step.locator("summary").click();
  await step.locator(".actions button").click();
  await step.getByRole("status").getByText("✓").waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

export async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download", { timeout: 120_000 }), page.getByRole("button", { name }).click()]);
  return { name: file.suggestedFilename(), content: await readFile(await file.path()) };
}

/** Opens `html` as a page of another origin. */
export async function publish(t, page, html, headers = {}) {
  const server = createServer((_, response) => response.writeHead(200, { "content-type": "text/html; charset=utf-8", ...headers }).end(`<!doctype html><body>${html}`));
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  t.after(() => server.close().closeAllConnections());
  const post = await page.context().newPage();
  await post.goto(`http://127.0.0.1:${server.address().port}/`);
  return post;
}

export async function savedNote(page, destination, name) {
  await page.getByTestId("publish").click();
  await page.getByRole("radio", { name: destination }).check();
  return download(page, name);
}

async function listen(t, respond) {
  const server = createServer(respond);
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}/`;
}

/** An imitation of Tistory: the skin's uploads are in one flat folder on another origin, and `./images/` leads there. */
export async function openBlog(t, page, file, snippet) {
  const requests = [];
  const uploads = await listen(t, ({ url }, response) => {
    requests.push(url);
    response.writeHead(url === `/skin/images/${file.name}` ? 200 : 404, { "content-type": "text/javascript" }).end(file.content);
  });
  const head = snippet.replaceAll('"./images/', `"${uploads}skin/images/`);
  const visit = (post) => publish(t, page, `<html lang="en"><head>${head}</head><article>${post}</article>`);
  return { visit, requests };
}
