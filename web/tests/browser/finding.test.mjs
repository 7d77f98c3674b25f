// What a reader finds who comes with an error, a symptom or something that they have heard.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";

const { open } = useBrowser();

const LOG_LINE = "org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required.";

for (const [lang, path] of [["ko", "library.html"], ["en", "en/library.html"]]) {
  test(`the search replaces the library with its results, and Back returns to them: ${lang}`, async (t) => {
    const { page } = await open(t, { path, started: false });
    const field = page.getByRole("searchbox");
    const result = (name) => page.locator(`.results a[href$="${name}"]`);
    for (const [words, slug] of [
      [LOG_LINE, "acks-min-isr"],
      ["kip-966", "last-replica-standing"],
      ["leader none", "wait-or-lose"],
      ["리더 없음", "wait-or-lose"],
    ]) {
      await field.fill(words);
      await page.waitForURL((url) => url.searchParams.get("q") === words);
      assert.equal(await result(`${lang}/${slug}.html`).count(), 1, words);
    }
    await assertAccessible(page, `results, ${lang}`);
    await field.fill("<b>pineapple");
    await page.locator(".results li").first().waitFor({ state: "detached" });
    assert.notEqual(await page.locator(".find [role=status]").innerText(), "");
    assert.equal(await page.locator(".library h2:visible").count(), 0);
    await field.fill("");
    await page.locator(".library h2").first().waitFor();

    await field.fill("KIP-279");
    await field.press("Enter");
    await page.locator(".results a:focus").waitFor();
    await result("kip279-hole.html").click();
    await page.locator(".go").waitFor();
    await page.goBack();
    await result("kip279-hole.html").waitFor();
  });

  test(`a misunderstanding is played where it is explained: ${lang}`, async (t) => {
    const { page } = await open(t, { path: `${lang}/myths.html`, started: false });
    await page.locator("summary").first().click();
    const figure = page.locator("highwater-figure").first();
    await figure.locator(".go").waitFor();
    // It begins with the scene that shows it.
    assert.ok(1 < (await figure.evaluate((element) => element.state.scene)));
    await assertAccessible(page, `misunderstandings, ${lang}`);
  });
}

test("without a script there is no search, and the whole library", async (t) => {
  const { page } = await open(t, { path: "en/library.html", started: false, javaScript: false });
  assert.ok(await page.locator(".find").isHidden());
  assert.ok(40 < (await page.locator(".library li:visible").count()));
});

test("a search that can't be loaded says so, and tries again", async (t) => {
  const { page } = await open(t, { path: "docs/index.html", started: false, expectProblems: true });
  await page.route("**/search.js*", (route) => route.abort());
  await page.getByRole("searchbox").fill("hugo");
  await page.getByText("could not be loaded").waitFor();
  await page.unrouteAll();
  await page.getByRole("searchbox").fill("hexo");
  await page.locator(".results a").first().click();
  await page.waitForURL("**/docs/hosts.html#hexo");
});
