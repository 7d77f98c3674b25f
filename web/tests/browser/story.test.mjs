// The story: a figure in each chapter, its words and its lecture.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";
import { atLeast, inTurn } from "../support/found.mjs";

const { open } = useBrowser();

const STORIES = { ko: "learn.html", en: "en/learn.html" };
const PARTS = [
  ["partitions", "disk", "replicas", "in-sync", "acknowledgements", "minimum", "unclean", "what-to-set"],
  ["late", "vanish", "epoch", "last", "today", "settings"],
  ["groups", "commits", "lag", "rebalances", "expiry", "restarts"],
];
const CHAPTERS = PARTS.flat();

/** The story in a language. */
async function read(t, lang, options = {}) {
  const { page } = await open(t, { path: STORIES[lang], started: false, width: 1366, height: 768, ...options });
  return page;
}

/** The figure of a chapter, once it is there. */
async function figureOf(page, chapter) {
  const figure = page.locator(`#${chapter} > highwater-figure`);
  // Any part forwards an anchor to the part that has it.
  if (await page.locator(`#${chapter}`).count() === 0) await page.evaluate((id) => (location.hash = id), chapter);
  await figure.waitFor();
  await figure.scrollIntoViewIfNeeded();
  await figure.locator(".go").waitFor();
  return figure;
}

const state = (figure) => figure.evaluate((element) => element.state);

for (const lang of ["ko", "en"]) {
  test(`the first screen has a question and a whole figure: ${lang}`, async (t) => {
    const page = await read(t, lang);
    const button = page.locator("highwater-figure .go").first();
    await button.waitFor();
    assert.match(await page.locator("h1").innerText(), /\?$/);
    const { bottom } = await page.locator("highwater-figure").first().evaluate((figure) => figure.getBoundingClientRect().toJSON());
    assert.ok(bottom <= 768, `the figure ends at ${bottom}`);
    await page.locator("kbd a[href='#scene-next']").click();
    assert.equal((await state(page.locator("highwater-figure").first())).scene, 3);
  });

  test(`what a chapter asks to be pressed is there: ${lang}`, async (t) => {
    const page = await read(t, lang);
    atLeast(1, await page.locator(CHAPTERS.map((chapter) => `#${chapter} kbd`).join()).all());
    for (const chapter of CHAPTERS) {
      const figure = await figureOf(page, chapter);
      for (const link of await page.locator(`#${chapter} kbd a:not([href="#scene-next"])`).all()) {
        const button = figure.getByRole("button", { name: await link.innerText(), exact: true });
        assert.equal(await button.getAttribute("aria-pressed"), "false", chapter);
        await link.click();
        await button.and(page.locator("[aria-pressed=true]")).waitFor();
      }
    }
  });

  // The languages have the same markup, so each takes one theme.
  const theme = { ko: "dark", en: "light" }[lang];
  test(`axe finds nothing in any part: ${lang}, ${theme}`, async (t) => {
    const page = await read(t, lang, { theme });
    for (const [index, part] of PARTS.entries()) {
      for (const chapter of part) await figureOf(page, chapter);
      if (index === 1) await page.locator(".term").first().click();
      await assertAccessible(page, `part ${index + 1}, ${lang}, ${theme}`);
    }
  });

  test(`nothing scrolls sideways at 320 px: ${lang}`, async (t) => {
    const page = await read(t, lang, { width: 320, height: 640 });
    for (const chapter of CHAPTERS) {
      const figure = await figureOf(page, chapter);
      const [page_, button] = await figure.evaluate((element) => {
        const edge = element.getBoundingClientRect().right;
        return [document.documentElement.scrollWidth, element.shadowRoot.querySelector(".go").getBoundingClientRect().right <= edge];
      });
      assert.deepEqual([page_, button], [320, true], chapter);
    }
  });
}

for (const [how, lang, turn, options, press] of [
  ["by keyboard", "en", 0, {}, (button) => button.press("Enter")],
  ["by touch", "ko", 1, { touch: true, width: 390, height: 780 }, (button) => button.tap()],
]) {
  test(`every other chapter can be gone through ${how}: ${lang}`, async (t) => {
    const page = await read(t, lang, options);
    for (const chapter of inTurn(turn, 2, CHAPTERS)) {
      const figure = await figureOf(page, chapter);
      // A locator would search the whole story for each press.
      const [element, button] = await Promise.all([figure, figure.locator(".go")].map((it) => it.elementHandle()));
      const { scenes } = await state(element);
      // A question takes a press of its own.
      for (let presses = 0; (await state(element)).scene < scenes; presses += 1) {
        assert.ok(presses < 3 * scenes, `${chapter} goes on`);
        await press(button);
      }
    }
  });
}

test("the loss that the story tells is the figure's own, and so is the rescue", async (t) => {
  const page = await read(t, "en");
  for (const chapter of ["vanish", "last"]) {
    const figure = await figureOf(page, chapter);
    const lost = () => figure.evaluate((element) => element.shadowRoot.querySelector(".dots .loss") !== null);
    await figure.evaluate((element) => element.go(99));
    assert.equal(await lost(), true, `${chapter}: lost`);
    // The text says what to press, and that can be pressed as well.
    await page.locator(`#${chapter} kbd a`).click();
    assert.equal(await lost(), false, `${chapter}: kept`);
  }
});

test("the dots don't give away an answer, and Continue goes on after a wrong one", async (t) => {
  const figure = await figureOf(await read(t, "en"), "acknowledgements");
  // The first side has acks=1, which loses a record.
  await figure.evaluate((element) => element.choose(0));
  await figure.evaluate((element) => element.go(3));
  await figure.locator(".go").click();
  assert.equal(await figure.locator(".dots .loss").count(), 0);
  await figure.locator(".choices button").last().click();
  await figure.locator(".say .wrong").waitFor();
  assert.equal(await figure.locator(".dots .loss").count(), 1);
  await figure.locator(".go").click();
  assert.equal((await state(figure)).scene, 5);
});

test("a figure plays a release, and passes it on to the playground", async (t) => {
  const figure = await figureOf(await read(t, "en"), "minimum");
  await figure.locator(".more").click();
  assert.match(await figure.locator(".panel a").first().getAttribute("href"), /kafka=4\.4/);
});

test("a chapter's slider shows two runs and the cause of their difference", async (t) => {
  const figure = await figureOf(await read(t, "en"), "minimum");
  await figure.getByRole("slider").fill("2");
  assert.equal(await figure.locator("[data-run]").count(), 2);
  await figure.getByRole("button", { name: "Why?" }).click();
  assert.match(await figure.locator(".cause p").innerText(), /minimum was 2.*rejected m3/);
});

async function goToChapter(page, chapter) {
  await page.locator(".course-bar summary").click();
  await page.locator(`.chapters [href="#${chapter}"]`).click();
  assert.ok(await page.locator(".chapters").isHidden());
  await figureOf(page, chapter);
}

test("the next visit offers the chapter where the reader stopped, in either language", async (t) => {
  const page = await read(t, "en", { pool: null });
  const offer = page.locator(".resume");
  assert.ok(await offer.isHidden());
  await goToChapter(page, "unclean");
  await page.waitForFunction(() => localStorage.getItem("highwater.chapter") === "unclean");
  // The first of these visits stays at the top of the page, which must not replace the chapter.
  for (const path of ["../learn.html?lang=ko", "en/learn.html"]) {
    await page.goto(new URL(path, page.url()).href);
    await figureOf(page, "partitions");
    assert.equal(await offer.getAttribute("href"), "#unclean");
  }
  assert.equal(await offer.innerText(), "Continue reading: What if the whole ISR is down?");
  await offer.click();
  await offer.waitFor({ state: "hidden" });
});

test("the page works when storage is blocked", async (t) => {
  const prepare = (page) => page.addInitScript(() => {
    Object.defineProperty(window, "localStorage", { get() { throw new DOMException("blocked", "SecurityError"); } });
  });
  const page = await read(t, "en", { pool: null, prepare });
  await goToChapter(page, "unclean");
  assert.ok(await page.locator(".resume").isHidden());
});

test("a word explains itself, by key and by pointer", async (t) => {
  const page = await read(t, "ko", { path: "learn-failures.html" });
  const word = page.locator(".term[data-term=isr]").first();
  const note = page.locator(".note");
  await word.press("Enter");
  assert.match(await note.innerText(), /in-sync replicas/);
  assert.equal(await word.getAttribute("aria-expanded"), "true");
  await page.keyboard.press("Escape");
  assert.equal(await note.count(), 0);
  assert.ok(await word.evaluate((element) => element === document.activeElement));
  await word.click();
  await page.locator(".term[data-term=hw]").first().click();
  assert.equal(await note.count(), 1);
  assert.match(await note.innerText(), /high watermark/);
  await page.locator("h2").nth(1).click();
  assert.equal(await note.count(), 0);
});

test("a lecture fills the screen with one figure after the other", async (t) => {
  const page = await read(t, "ko", { query: { lecture: "" }, hash: "vanish", width: 1920, height: 1080 });
  const figure = page.locator("highwater-figure");
  const isReady = () => figure.locator(".go").waitFor();
  await isReady();
  assert.equal(await figure.count(), 1);
  assert.ok(await page.locator("h1").isHidden());
  const { width, height } = await figure.evaluate((element) => element.getBoundingClientRect().toJSON());
  assert.ok(1900 < width && width <= 1920 && 1060 < height && height <= 1080, `${width} × ${height}`);

  const place = async () => [new URL(page.url()).hash, (await state(figure)).scene];
  for (const [key, scene] of [["ArrowRight", 2], ["Space", 3], ["PageDown", 4], ["PageUp", 3], ["ArrowLeft", 2], ["Enter", 3]]) {
    await page.keyboard.press(key);
    assert.deepEqual(await place(), ["#vanish", scene], key);
  }
  // A presenter who has clicked something goes on as before.
  await figure.locator(".sides button").nth(1).click();
  await page.keyboard.press("Space");
  assert.deepEqual(await place(), ["#vanish", 4]);
  assert.equal((await state(figure)).side, 1);

  await figure.evaluate((element) => element.go(99));
  await page.keyboard.press("ArrowRight");
  await isReady();
  assert.deepEqual(await place(), ["#epoch", 1]);
  await page.keyboard.press("ArrowLeft");
  await isReady();
  assert.deepEqual(await place(), ["#vanish", 7]);

  await page.keyboard.press("Escape");
  await page.locator("h1").waitFor();
  assert.match(page.url(), /learn-failures\.html\?lang=ko#vanish$/);
  assert.ok(await page.locator("#vanish h2").evaluate((title) => 0 <= title.getBoundingClientRect().top && title.getBoundingClientRect().top < 200));
  // The story is whole again, with its own keys.
  await (await figureOf(page, "vanish")).locator(".go").press("Enter");
  assert.equal((await state(page.locator("#vanish > highwater-figure"))).scene, 2);
});

test("a reader finds the story in a language they know, and can choose the other", async (t) => {
  const prepare = (page) => page.addInitScript(() => {
    addEventListener("pagehide", () => sessionStorage.setItem("unseen", document.documentElement.hidden));
  });
  const { page } = await open(t, { path: "learn.html", locale: "de-DE", started: false, expectProblems: true, prepare });
  await page.waitForURL("**/en/learn.html");
  assert.equal(await page.evaluate(() => sessionStorage.getItem("unseen")), "true", "nobody sees the other language first");
  await page.getByRole("link", { name: "한국어" }).click();
  await page.waitForURL("**/learn.html?lang=ko");
  assert.equal(await page.locator("html").getAttribute("lang"), "ko");
  await page.getByRole("link", { name: "English" }).click();
  await page.waitForURL("**/en/learn.html");
  await page.getByRole("link", { name: "한국어" }).click();
  await page.waitForURL("**/learn.html?lang=ko");
  // What was chosen holds for the other pages, and for the next visit.
  await page.goto(new URL("before.html", page.url()).href);
  assert.equal(await page.locator("html").getAttribute("lang"), "ko");
  await page.getByRole("button", { name: "English" }).click();
  await page.goto(new URL("learn.html", page.url()).href);
  await page.waitForURL("**/en/learn.html");
});

test("a strict policy is no obstacle to the story", async (t) => {
  const policy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'";
  const prepare = (page) =>
    page.route("**/learn*.html", async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, headers: { ...response.headers(), "content-security-policy": policy } });
    });
  const page = await read(t, "en", { prepare });
  await figureOf(page, "late");
  await page.locator(".term").first().click();
  assert.equal(await page.locator(".note").count(), 1);
});

test("the card at the end knows how brokers die, and leads to the page for one's own topic", async (t) => {
  const page = await read(t, "en", { hash: "settings" });
  const lost = page.locator(".card .rf-3 tr", { hasText: "start here" }).locator("td").last();
  assert.equal(await lost.innerText(), "2");
  await page.getByLabel("a process crashes").check();
  assert.equal(await lost.innerText(), "not with 3");
  await page.getByLabel("a machine loses power").check();
  assert.equal(await lost.innerText(), "2");
  const own = page.getByRole("link", { name: "Check your own topic" });
  assert.equal(await own.getAttribute("href"), "../before.html?lang=en");
});
