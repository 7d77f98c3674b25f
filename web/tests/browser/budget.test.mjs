// What a reader may ask of the page: a run that would be too much ends with words, and if the memory gives
// out nevertheless, the page says so instead of standing still.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible } from "./axe.mjs";
import { DETAILED, useBrowser } from "./browser.mjs";
import * as reader from "./reader.mjs";

const { open } = useBrowser(DETAILED);

const LARGE = `scenario large
cluster brokers=32 generation=strict fast.forward=off
topic t rf=10 partitions=64
wait 60min
`;

async function play(page, text) {
  await page.evaluate((text) => new Promise((resolve) => {
    addEventListener("hashchange", () => setTimeout(resolve), { once: true });
    location.hash = `own-text?text=${encodeURIComponent(text)}`;
  }), text);
}

/** Keeps the memory of the page's program where a test finds it. */
const watchMemory = (page) =>
  page.addInitScript(() => {
    const start = WebAssembly.instantiateStreaming;
    WebAssembly.instantiateStreaming = async (...all) => {
      const made = await start.apply(WebAssembly, all);
      const isMemory = (value) => value instanceof WebAssembly.Memory;
      globalThis.programMemory = Object.values(made.instance.exports).find(isMemory);
      return made;
    };
  });

const megabytes = (page) => page.evaluate(() => globalThis.programMemory.buffer.byteLength / 1e6);

test("a text that asks for an hour of a large cluster ends with its line, and can be looked at", async (t) => {
  const { page } = await open(t, { lang: "en", prepare: watchMemory });
  await play(page, LARGE);
  await reader.toEnd(page);
  await page.getByTestId("unfinished").filter({ hasText: /too long.*line 4/ }).waitFor();
  assert.ok((await reader.length(page)) > 5_000);
  assert.ok((await megabytes(page)) < 150);

  await reader.toEnd(page);
  await reader.press(page, "produce");
  await page.getByTestId("notice").filter({ hasText: /size limit/ }).waitFor();
  await reader.toStart(page);
  await reader.press(page, "produce");
  await page.getByTestId("notice").waitFor({ state: "hidden" });
});

test("hundreds of quick writes take little memory", async (t) => {
  const { page } = await open(t, { lang: "en", hash: "free-play", prepare: watchMemory });
  const writes = Number(process.env.HIGHWATER_WRITES ?? 200);
  await page.evaluate(async (writes) => {
    for (let write = 0; write < writes; write += 1) {
      document.querySelector("[data-testid=produce]").click();
      if (write % 8 === 0) await new Promise(requestAnimationFrame);
    }
  }, writes);
  const taken = await megabytes(page);
  t.diagnostic(`${writes} writes: ${taken} MB`);
  assert.ok(taken < 100 && (await page.getByTestId("crash").count()) === 0, `${taken} MB`);
});

/** Lets a page's programs have so many pages of memory at most, beside those that they begin with. */
function limitMemory(more) {
  const limited = (module) => {
    const number = (at) => {
      let [value, shift] = [0, 0];
      for (; ; at += 1, shift += 7) {
        value |= (module[at] & 127) << shift;
        if (module[at] < 128) return [value, at + 1];
      }
    };
    const bytes = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...bytes(value >> 7)]);
    for (let at = 8; at < module.length; ) {
      const [size, body] = number(at + 1);
      if (module[at] === 5) {
        // One memory, without a limit, and how many pages it begins with.
        if (module[body] !== 1 || module[body + 1] !== 0) throw new Error("the memory has a limit");
        const [first] = number(body + 2);
        const limits = [1, 1, ...bytes(first), ...bytes(first + more)];
        return new Uint8Array([...module.subarray(0, at), 5, limits.length, ...limits, ...module.subarray(body + size)]);
      }
      at = body + size;
    }
    throw new Error("the module has no memory");
  };
  WebAssembly.instantiateStreaming = async (response, imports) =>
    WebAssembly.instantiate(limited(new Uint8Array(await response.arrayBuffer())), imports);
}

test("a program without memory is replaced by the card that says so", async (t) => {
  const prepare = (page) => page.addInitScript(limitMemory, 64);
  const { page } = await open(t, { lang: "en", prepare, expectProblems: true });
  await play(page, LARGE);
  const card = page.getByTestId("crash");
  await card.waitFor();
  assert.equal(await card.getAttribute("role"), "alert");
  assert.match(await card.innerText(), /the page stopped[^]*Reload/);
  assert.match(await card.locator("code").innerText(), /RuntimeError/);
  await assertAccessible(page, "the card of a program without memory");
  // The same link would run out of memory again.
  await page.evaluate(() => history.replaceState(null, "", location.pathname + location.search));
  await card.getByRole("button").click();
  await page.getByTestId("stage").waitFor();
});
