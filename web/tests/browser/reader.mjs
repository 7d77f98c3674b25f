// What a reader does with the page, in a few words: for tests of several subjects.

import assert from "node:assert/strict";

/** Skips the moments that are playing. */
export async function toResult(page) {
  await page.getByTestId("to-result").click();
  await page.getByTestId("result").waitFor();
}

/** Crashes the leader of the first screen, and skips to the result. */
export async function toFirstResult(page) {
  await page.getByTestId("crash-leader").click();
  await toResult(page);
}

/** Where the film stands. */
export const position = async (page) => Number(await page.getByTestId("scrubber").inputValue());

/** How long the film is. */
export const length = async (page) => Number(await page.getByTestId("scrubber").getAttribute("max"));

/** What the picture shows, and the news under it; without what only follows pointer and focus. */
export async function shown(page) {
  let last = await look(page);
  // The picture is fitted to its frame a moment after the caption has changed that frame's height.
  for (let tries = 0; tries < 5; tries += 1) {
    await page.waitForTimeout(30);
    const [before, now] = [last, await look(page)];
    last = now;
    if (before[0] === now[0]) break;
  }
  return last;
}

/** The same after the next rendering step, which a held clock does not delay. */
const look = (page) =>
  page.evaluate(async () => {
    const stage = document.querySelector("[data-testid=stage]");
    await new Promise((resolve) => {
      const observer = new ResizeObserver(() => resolve(observer.disconnect()));
      observer.observe(stage);
    });
    const picture = stage.cloneNode(true);
    for (const element of picture.querySelectorAll("[data-mark]")) {
      element.classList.remove("lit");
      if (!element.classList.length) element.removeAttribute("class");
    }
    return [picture.innerHTML, document.querySelector("[data-testid=now]").innerText];
  });

/** Moves the film to a position by the line to drag. */
export async function seek(page, to) {
  await page.getByTestId("scrubber").fill(String(to));
}

/** Moves a live run to a simulated second. A step at the end of the timeline records more of it. */
export async function toSecond(page, second) {
  for (let steps = 0; (await length(page)) < second * 4; steps += 1) {
    assert.ok(steps < 30, `the run ends before ${second} s`);
    await seek(page, await length(page));
    await page.getByTestId("step").dispatchEvent("click");
  }
  await seek(page, second * 4);
}

/** Sets sliders and presses buttons of the cluster's menu: `{ partitions: 3, "sites-two": true }`. */
export async function shape(page, controls) {
  if (await page.getByTestId("cluster").isHidden()) await page.getByTestId("more").click();
  await page.getByTestId("cluster").click();
  for (const [id, value] of Object.entries(controls)) {
    await (value === true ? page.getByTestId(id).click() : page.getByTestId(id).fill(String(value)));
  }
  await page.keyboard.press("Escape");
}

/** Moves the timeline to its end, or to its start. */
export const toEnd = async (page) => seek(page, await length(page));
export const toStart = (page) => seek(page, 0);

/** Waits until `holds` says so, as long as a busy machine may need; says whether it came to that. */
export async function comes(page, holds) {
  for (let tries = 0; tries < 400; tries += 1) {
    if (await holds()) return true;
    await page.waitForTimeout(50);
  }
  return false;
}

/** Steps forward until `found` says so; fails at the end of the film. */
export async function stepUntil(page, found, what) {
  const end = await length(page);
  while (!(await found())) {
    assert.ok((await position(page)) < end, `the end was reached before ${what}`);
    await page.getByTestId("step").click();
  }
}

/** Waits for the answer whose heading has this text, and returns the place where it stands. */
export async function answered(page, heading) {
  const answer = page.getByTestId("answer");
  await answer.locator("h2").filter({ hasText: heading }).waitFor();
  return answer;
}

/** The panels that stand beside the picture one at a time, and what stands in them. */
const PANELS = {
  settings: /^(lag|reset-settings|difference|verdict)$/,
  answers: /^ask-/,
  breaking: /^(search|produce$|consume$|branch)/,
  scenario: /^(script|about)/,
};

/** A control that stands in a panel or the cluster's menu, with that open. */
export async function control(page, id) {
  if (id === "brokers" && (await page.getByTestId(id).isHidden())) await page.getByTestId("cluster").click();
  const [panel] = Object.entries(PANELS).find(([, ids]) => ids.test(id)) ?? [];
  if (!panel) return page.getByTestId(id);
  if ((await page.getByTestId("show-more").inputValue()) !== panel) await show(page, panel);
  return page.getByTestId(id);
}

/** Opens a panel from the menu beside the tabs. */
export const show = (page, panel) => page.getByTestId("show-more").selectOption(panel);

/** Plays a failure from the menu. */
export const fail = (page, name) => page.getByTestId("scenario-picker").selectOption(name);

/** Opens a library scenario in the same page, by its address. */
export const visit = (page, slug) => page.evaluate((hash) => (location.hash = hash), slug);

/** Presses a control that stands in a panel. */
export const press = async (page, id) => (await control(page, id)).click();

/** Plays under another release of Kafka. */
export const under = (page, generation) => page.getByTestId("generation").selectOption(generation);

/** Asks by a button of its own and waits for the answer. */
export async function ask(page, id, heading) {
  await press(page, id);
  return answered(page, heading);
}

/** Crashes a broker by its menu; what follows from it plays. */
export async function crash(page, id) {
  await page.getByTestId(`menu-${id}`).press("Enter");
  await page.getByTestId("broker-crash").click();
}

/** A place of the picture. */
export const place = (page, mark) => page.locator(`[data-testid=stage] .target[data-mark="${mark}"]`);

/** Fails when the page is wider than the screen, or an answer than its place. */
export async function assertNotSideways(page, state) {
  const wide = await page.evaluate(() =>
    ["html", "[data-testid=answer]"].flatMap((selector) => {
      const { scrollWidth, clientWidth } = document.querySelector(selector);
      return scrollWidth > clientWidth ? [`${selector} has ${scrollWidth} px of content in ${clientWidth}`] : [];
    }),
  );
  assert.deepEqual(wide, [], state);
}

/** Where the focus is: a test's name for the element, or what it is. */
export function focused(page) {
  return page.evaluate(() => {
    const { activeElement: element } = document;
    return element?.dataset?.testid ?? element?.tagName;
  });
}

/** Presses Tab until the focus is on the element with this name; fails after a whole round. */
export async function tabTo(page, id) {
  for (let count = 0; count < 200; count += 1) {
    if ((await focused(page)) === id) return;
    await page.keyboard.press("Tab");
  }
  assert.fail(`Tab does not come to ${id}`);
}

/** Whether a reader can see where the focus is, as soon as the page has moved it. */
export function hasVisibleFocus(page) {
  const isSeen = () => {
    const { activeElement: element } = document;
    if (!element || element === document.body) return false;
    const style = getComputedStyle(element);
    return style.outlineStyle !== "none" && Number.parseFloat(style.outlineWidth) >= 2;
  };
  return comes(page, () => page.evaluate(isSeen));
}

/** Fails unless these and the settings are wholly on the screen, and no frame cuts them. */
export async function assertInView(page, ids, state, { withSettings = true } = {}) {
  await shown(page);
  // A library scenario has its title in the place of the folded sliders.
  const settings = (await page.getByTestId("unfold-settings").count()) ? "shown-title" : "rf";
  for (const id of withSettings ? [settings, ...ids] : ids) {
    const share = await page.getByTestId(id).evaluate((element) => new Promise((resolve) => {
      new IntersectionObserver(([entry]) => resolve(entry.intersectionRatio)).observe(element);
    }));
    assert.ok(share > 0.99, `${state}: ${share} of ${id}`);
  }
}
