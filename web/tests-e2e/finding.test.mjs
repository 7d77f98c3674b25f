// What a reader finds who comes with an error, a symptom or something that they have heard.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { useBrowser } from "./browser.mjs";

const { open } = useBrowser();

const LOG_LINE = "org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required.";

for (const [lang, path] of [["ko", "library.html"], ["en", "en/library.html"]]) {
  test(`the library is found by errors, KIPs and symptoms: ${lang}`, async (t) => {
    const { page } = await open(t, { path, started: false });
    const field = page.getByRole("searchbox");
    const found = () => page.locator(".library li:visible a").evaluateAll((links) => links.map((link) => link.pathname.split("/").at(-1)));
    const all = await found();
    for (const [words, slug] of [
      ["NOT_ENOUGH_REPLICAS", "acks-min-isr"],
      [LOG_LINE, "acks-min-isr"],
      ["kip-966", "last-replica-standing"],
      ["leader none", "wait-or-lose"],
      ["리더 없음", "wait-or-lose"],
    ]) {
      await field.fill(words);
      const some = await found();
      assert.ok(some.includes(`${slug}.html`) && some.length < all.length / 2, `${words}: ${some}`);
    }
    await field.fill("zookeeper pineapple");
    assert.deepEqual(await found(), []);
    assert.notEqual(await page.locator(".find [role=status]").innerText(), "");
    assert.equal(await page.locator(".library h2:visible").count(), 0);
    await field.fill("");
    assert.deepEqual(await found(), all);

    await field.fill("KIP-279");
    await field.press("Enter");
    await page.waitForURL(`**/${lang}/kip279-hole.html`);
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
