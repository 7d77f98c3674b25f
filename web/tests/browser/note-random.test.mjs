// A property of the note editor: after random actions, a reload and each export show what the preview has shown.

import assert from "node:assert/strict";
import { test } from "node:test";

import { unzipSync } from "fflate";

import { download, openBlog, publish, savedNote, WRITE, write } from "./author.mjs";
import { useBrowser } from "./browser.mjs";
import { generator } from "../support/seeded.mjs";

const { open } = useBrowser(WRITE);

const BLOCKS = ["scenario kip101-loss", "scenario one-beat-late\ncontrols acks", "scenario two-crashes\ncontrols min", "scenario acks-min-isr\ncontrols min,acks"];
const ACTIONS_PER_SEED = 7;

/** `NOTE_SEEDS=40` tries more. */
const SEEDS = Number(process.env.NOTE_SEEDS ?? BLOCKS.length);

/** The caption and the picture of each scene, and the scene of each item. It returns to the scene that was shown. */
async function observe(root) {
  const figure = root.locator("highwater-figure");
  await figure.scrollIntoViewIfNeeded();
  await figure.locator(".go").waitFor();
  return figure.evaluate((figure) => {
    figure.style.width = "600px";
    const { scene: shown, scenes: count, side } = figure.state;
    const seen = () => [figure.state.text, ...[...figure.shadowRoot.querySelectorAll(".picture text")].map((text) => text.textContent)].join("|");
    const scenes = Array.from({ length: count }, (_, index) => figure.go(index + 1) ?? seen());
    const items = [...document.querySelectorAll("a[href^='#scene-']")].map((link) => link.click() ?? seen());
    figure.go(shown);
    return { side, scenes, items };
  });
}

/** Resolves once the page and its preview have each handled the other's messages, and the figure has opened. */
async function settled(page) {
  const echo = (root) => root.locator("html").evaluate(() => new Promise((resolve) => setTimeout(resolve, 30)));
  for (const root of [page, page.frameLocator("iframe"), page]) await echo(root);
  await page.frameLocator("iframe").locator(".go").waitFor();
}

/** Each action returns false if the figure has nothing to do it with. */
function actionsOf(page, pick) {
  const preview = page.frameLocator("iframe");
  const one = async (locator) => pick(await locator.all());
  const bar = page.getByTestId("trial");
  const tryControl = async () => {
    const control = await one(preview.locator(".controls :is(input, button[aria-pressed=false])"));
    if (!control) return false;
    const isSlider = await control.getAttribute("type") === "range";
    await control.press(isSlider ? (await control.inputValue() === "1" ? "ArrowRight" : "ArrowLeft") : "Enter");
    await bar.getByText("You are trying").waitFor();
  };
  const goBack = async () => {
    await bar.getByRole("button", { name: "Go back" }).click();
    await bar.getByText("You are trying").waitFor({ state: "hidden" });
  };
  const selectAny = async (select) => void await select.selectOption({ index: pick([...(await select.locator("option").all()).keys()].slice(1)) });
  let names = 0;
  return {
    tryControl,
    actions: {
      async side() {
        const other = preview.locator(".sides [aria-pressed=false]");
        if (await other.count() === 0) return false;
        await other.click();
      },
      keepControl: async () => await tryControl() ?? bar.getByRole("button", { name: "Keep these settings" }).click(),
      dropControl: async () => await tryControl() ?? goBack(),
      async rename() {
        await (await one(page.locator(".names:visible [role=group] input"))).fill(`N${"abcdefgh"[names++]}`);
        await page.keyboard.press("Tab");
      },
      attach: async () => selectAny(await one(page.locator(".items select"))),
      linkNames: () => page.getByRole("button", { name: "Link the names" }).click(),
      async addScene() {
        const events = page.locator("[name=event]:visible");
        return await events.locator("option").count() > 1 && selectAny(events);
      },
    },
  };
}

for (let seed = 1; seed <= SEEDS; seed += 1) {
  test(`a reload and each export show the figure of the preview, with seed ${seed}`, async (t) => {
    const random = generator(seed);
    const pick = (items) => items[Math.floor(random() * items.length)];
    const { page } = await open(t, { hash: "", height: 1000 });
    const preview = page.frameLocator("iframe");
    await page.getByTestId("start-post").click();
    await write(page, `# Post\n\nBroker 0 and broker 1 get m2.\n\n1. One [(scene 2)](#scene-2)\n2. Two\n3. Three\n\n\`\`\`hw\n${BLOCKS[seed % BLOCKS.length]}\n\`\`\``);
    for (const section of ["Scenes", "Connect to the text"]) await page.locator("summary:visible", { hasText: section }).click();
    const { actions, tryControl } = actionsOf(page, pick);
    const done = [];
    while (done.length < ACTIONS_PER_SEED) {
      await settled(page);
      const name = pick([...Object.keys(actions), "side", "keepControl"]);
      if (await actions[name]() !== false) done.push(name);
    }
    t.diagnostic(done.join(" "));
    await settled(page);
    const expected = await observe(preview);
    assert.ok(expected.scenes.length > 2 && expected.items.length > 0);
    const check = async (where, root) => assert.deepEqual(await observe(root), expected, `${where} after ${done.join(", ")}`);

    await page.reload();
    await check("a reload", preview);

    // A control that is only tried changes no export.
    await tryControl();
    const [file, archive] = [await savedNote(page, "Link or file", "Save HTML"), await savedNote(page, "velog", "Save with pictures")];
    await check("the preview after Publish", preview);
    await page.getByTestId("publish").click();
    await page.getByRole("radio", { name: "Tistory" }).check();
    const [post, snippet] = await page.locator("dialog textarea").evaluateAll((fields) => fields.map(({ value }) => value));
    const blog = await openBlog(t, page, await download(page, "highwater-en.js"), snippet);
    await page.keyboard.press("Escape");
    await check("the HTML file", await publish(t, page, file.content.toString()));
    await check("Tistory", await blog.visit(post));

    const markdown = Buffer.from(unzipSync(archive.content)["Post.md"]).toString();
    const pictures = [...markdown.matchAll(/!\[(.*?)\]\(images/g)].map(([, alt]) => alt.replaceAll("\\", ""));
    assert.equal(pictures.length, 1);
    for (const scene of expected.scenes) assert.ok(pictures[0].includes(scene.split("|")[0].replace(/\s+/g, " ").trim()), `the GIF lacks ${scene}`);
    assert.doesNotMatch(markdown, /\]\(#/);
    await page.bringToFront();
    await page.locator("[type=file]").first().setInputFiles({ name: archive.name, mimeType: "application/zip", buffer: archive.content });
    await page.getByLabel("Drafts").locator("option:checked", { hasText: "Post (2)" }).waitFor({ state: "attached" });
    await check("the opened archive", preview);
  });
}
