// What a reader does with a list that is attached to the scenes of `hw-timeline-100`.

import assert from "node:assert/strict";

export const LIST = ["1. The leader writes X, and its LEO moves.", "2. The follower fetches the record.", "3. The next fetch moves the HW of the leader."];

/** No request for the module is answered in the page's context. */
export const withholdModule = (page) => page.context().route(/player_bg|figure\/engine/, () => undefined);

/** Presses each item, also with the keyboard, and points at the first broker and at the record. */
export async function followList(post, broker) {
  const items = post.locator("li[data-highwater-item]");
  const reach = async (index) => {
    await post.locator(`.dots[aria-label^="Scene ${index + 2} "]`).waitFor();
    assert.deepEqual(await items.evaluateAll((all) => all.map((item) => item.ariaCurrent)), LIST.map((_, other) => (other === index ? "step" : null)));
  };
  for (const index of [2, 0]) {
    await items.nth(index).click({ position: { x: 2, y: 8 } });
    await reach(index);
  }
  await items.nth(1).locator("a[href^='#scene']").press("Enter");
  await reach(1);
  await post.locator("highwater-figure").evaluate((figure) => figure.next());
  await reach(2);
  await post.locator(`a[href="#broker-${broker}"]`).focus();
  assert.match(await post.locator(".pointed").textContent(), new RegExp(`^Broker ${broker}`));
  await post.locator("a[href^='#record']").focus();
  assert.equal(await post.locator(".c.pointed").count(), 2);
  assert.equal(new URL(post.url()).hash, "");
}
