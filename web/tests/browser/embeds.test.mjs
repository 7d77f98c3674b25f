// Embeds where things go wrong: a blocked or newer module, a narrow column, a policy, a sandbox, a link that was cut.

import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { test } from "node:test";

import { copy, publish, SETUP, WRITE, write } from "./author.mjs";
import { DIST, useBrowser } from "./browser.mjs";

const { open } = useBrowser(WRITE);

const TEXT = `${SETUP}controls rf,min\ncontrast acks=all,1\nsay "First."\nproduce m\nuntil acked m\nsay "Second."\nstop follower crash\nuntil isr-settled\nsay "Third."\n`;
const BLOCK = `<pre><code class="language-hw">${TEXT}</code></pre>`;

const shows = (root, selector, hasText) => root.locator(selector, { hasText }).first().waitFor();
const script = (page) => `<script src="${new URL("figure.js", page.url())}"></script>`;

async function shared(t, destination, alternative) {
  const { page } = await open(t);
  await write(page, TEXT);
  await page.getByTestId("share").click();
  return { page, snippet: await copy(page, destination, alternative) };
}

test("a figure whose module is blocked keeps its text or poster, and one retry starts all", async (t) => {
  const { page } = await open(t, { path: "before.html" });
  await page.context().route(/player_bg|figure\/engine/, (route) => route.abort());
  const poster = `<highwater-figure lang="ko" scenario="two-crashes" settings="rf=4"><img src="${new URL("ko/two-crashes-1.svg", page.url())}" alt="포스터"></highwater-figure>`;
  const post = await publish(t, page, `${script(page)}<div lang="en">${BLOCK}</div>${poster}`);
  await shows(post, ".unavailable", "could not be loaded");
  await shows(post, ".unavailable", "불러오지 못했습니다");
  assert.match(await post.locator(".source").first().textContent(), /until acked m/);
  assert.ok(await post.getByAltText("포스터").isVisible());
  await page.context().unrouteAll();
  await post.getByRole("button", { name: "Try again" }).click();
  await shows(post, ".say", "First.");
  await post.locator(".go").nth(1).waitFor();
});

test("a policy that forbids WebAssembly leaves the text, with a message in the page's language", async (t) => {
  const { page } = await open(t, { path: "before.html" });
  const policy = { "content-security-policy": `script-src ${new URL(page.url()).origin}` };
  const post = await publish(t, page, `${script(page)}<div lang="ko">${BLOCK}</div>`, policy);
  await shows(post, ".unavailable", "불러오지 못했습니다");
  assert.match(await post.locator(".source").textContent(), /until acked m/);
});

test("a cached script that meets a newer deployment says so, and its button replaces it", async (t) => {
  const read = (path) => readFileSync(join(DIST, path), "latin1");
  const [, build] = /"build", "(\w+)"/.exec(read("figure/build.js"));
  const [imported] = /__wbg_\w+_[\da-f]{16}/.exec(read("player_bg.wasm"));
  let isDeployed = false;
  const server = createServer(({ url }, response) => {
    const [path] = url.split("?");
    if (!existsSync(join(DIST, path))) return response.end(`<!doctype html><html lang="en"><script src="/figure.js"></script>${path === "/post" ? BLOCK : ""}`);
    const content = isDeployed ? read(path).replaceAll(imported, imported.replace("wbg", "new")).replaceAll(build, "0".repeat(12)) : read(path);
    const type = path.endsWith(".wasm") ? "application/wasm" : "text/javascript";
    response.writeHead(200, { "cache-control": "max-age=600", "content-type": type }).end(content, "latin1");
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  t.after(() => server.close().closeAllConnections());
  const post = await (await open(t, { path: "before.html" })).page.context().newPage();
  await post.goto(`http://127.0.0.1:${server.address().port}/without-figure`);
  isDeployed = true;
  await post.goto(`http://127.0.0.1:${server.address().port}/post`);
  await shows(post, ".unavailable", "was updated");
  assert.match(await post.locator(".source").textContent(), /until acked m/);
  await post.getByRole("button", { name: "Reload" }).click();
  await shows(post, ".say", "First.");
});

test("a frame shows its controls in any column, also without its styles and at the released height", async (t) => {
  const { page, snippet } = await shared(t, "Tistory", "iframe");
  const released = snippet.replace(/ style="[^"]*"/g, "").replace('height="560"', 'height="430"');
  const strict = { "content-security-policy": `default-src 'self'; frame-src ${new URL(page.url()).origin}` };
  for (const [html, window, height, headers] of [
    [`<div style="width:480px">${snippet}</div>`, 800, 560],
    [`<div style="width:700px">${snippet}</div>`, 800, 430],
    [snippet, 375, 560, strict],
    [released, 375, 430],
  ]) {
    const post = await publish(t, page, html, headers);
    await post.setViewportSize({ width: window, height: 800 });
    const frame = post.frameLocator("iframe");
    await shows(frame, height === 560 || window < 520 ? ".narrow .say" : ".say", "First.");
    const outer = await post.locator("iframe").boundingBox();
    assert.ok(Math.abs(outer.height - height) <= 4 && outer.x + outer.width <= window, JSON.stringify(outer));
    for (const control of [".go", "[name=min]"]) {
      const { x, y, width, height } = await frame.locator(control).boundingBox();
      assert.ok(x + width <= outer.x + outer.width && y + height <= outer.y + outer.height, `${control} at ${window} px`);
    }
    await post.close();
  }
});

test("a link that was cut says that it is incomplete, and a whole one does not", async (t) => {
  const { page, snippet } = await shared(t, "Link");
  assert.doesNotMatch(snippet, /scene=/);
  const released = snippet.replace(/#.*/, `#length=${`langentext${TEXT}`.length}&${new URLSearchParams({ lang: "en", text: TEXT })}`);
  const whole = [snippet, released, released.replaceAll("+", "%20")].map((link) => [link, 0]);
  const cut = [snippet.slice(0, -60), snippet.slice(0, -2), released.split("%0Astop")[0]].map((link) => [link, 1]);
  for (const [link, warnings] of [...whole, ...cut]) {
    const reader = await page.context().newPage();
    await reader.goto(link);
    await reader.locator(".say, .mistakes").waitFor();
    assert.equal(await reader.getByText("This link is incomplete").count(), warnings, link);
    await reader.close();
  }
});

test("figure.html is in the reader's language unless its address names one", async (t) => {
  for (const [locale, extra, next] of [["ko-KR", "", "계속"], ["en-US", "", "Continue"], ["ko-KR", "&lang=en", "Continue"]]) {
    const { page, close } = await open(t, { path: "figure.html", lang: undefined, locale, hash: `scenario=two-crashes${extra}` });
    await shows(page, ".go", next);
    await close();
  }
});

test("a sandbox without popups offers the address, and one without scripts says what is missing", async (t) => {
  const { page, snippet } = await shared(t, "Tistory", "iframe");
  const sandboxed = async (allowed) => (await publish(t, page, snippet.replace("<iframe", `<iframe sandbox="${allowed}"`))).frameLocator("iframe");
  const frame = await sandboxed("allow-scripts");
  await frame.locator(".more").click();
  await frame.locator(".panel a").first().click();
  assert.match(await frame.getByLabel("Address").inputValue(), /workbench\.html.*own-text/);

  const allowed = await sandboxed("allow-scripts allow-popups allow-popups-to-escape-sandbox");
  await allowed.locator(".more").click();
  const [tab] = await Promise.all([page.context().waitForEvent("page"), allowed.locator(".panel a").first().click()]);
  await tab.getByTestId("stage").waitFor();

  const line = (await sandboxed("")).locator("noscript p");
  assert.ok((await line.boundingBox()).height > 0);
  assert.match(await line.textContent(), /needs JavaScript/);
});

test("a slider's focus outline stays below its label", async (t) => {
  const { page } = await open(t, { path: "figure.html", hash: `text=${encodeURIComponent(TEXT)}` });
  await page.locator("[name=rf]").press("ArrowRight");
  const reach = await page.locator("[name=rf]").evaluate((input) => {
    const { outlineOffset, outlineWidth } = getComputedStyle(input);
    return input.previousElementSibling.getBoundingClientRect().bottom - (input.getBoundingClientRect().top - parseFloat(outlineOffset) - parseFloat(outlineWidth));
  });
  assert.ok(reach <= 0, `${reach} px into the label`);
});

test("the editor's errors show a whole valid line, and link to the reference", async (t) => {
  const { page } = await open(t);
  await write(page, `${SETUP}consume c1\nproduce m1\nuntil consumed m1\nuntil hw = 2`);
  await shows(page, ".problems li", "until hw 1 = 2");
  const examples = await page.locator(".problems li span").evaluateAll((all) => all.map((span) => span.querySelector("code:last-of-type").textContent));
  assert.deepEqual(examples, ["consume from earliest", "until consumed = 5", "until hw 1 = 2"]);
  assert.equal(await page.getByRole("link", { name: "Language reference" }).getAttribute("href"), "docs/scenario-language.html");
});

test("drafts of one name and minute have different labels", async (t) => {
  const prepare = (page) => page.addInitScript((text) => {
    for (const id of ["a", "b"]) localStorage.setItem(`highwater.draft.${id}`, JSON.stringify({ version: 1, text: `${text}# ${id}`, updated: 1e12 }));
  }, SETUP);
  const { page } = await open(t, { prepare });
  await page.getByTestId("editor").waitFor();
  assert.equal(new Set(await page.getByLabel("Drafts").locator("option").allTextContents()).size, 2);
});

test("a low window shows three brokers, and the menu of scenarios has no title twice", async (t) => {
  for (const width of [1000, 1024]) {
    const { page, close } = await open(t, { path: "workbench.html", started: true, width, height: 640 });
    await page.locator("[data-testid=stage] .d-row").nth(2).waitFor();
    const titles = await page.getByTestId("scenario-picker").locator("option").allTextContents();
    assert.deepEqual(titles.filter((title, index) => titles.indexOf(title) !== index), []);
    await close();
  }
});

test("a pasted Markdown block loses its fence, and Share warns of a failure on the other side", async (t) => {
  const { page } = await open(t);
  await write(page, "x");
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.press("Delete");
  await page.context().grantPermissions(["clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), `\`\`\`hw\n${SETUP}contrast acks=all,1\nproduce m\nuntil acked m\nexpect has 1 m\n\`\`\`\n\n<script></script>`);
  await page.keyboard.press("ControlOrMeta+V");
  await shows(page, ".problems li", "acks=1");
  await page.getByTestId("share").click();
  await shows(page, "dialog .warning", "Readers will see this warning");
});
