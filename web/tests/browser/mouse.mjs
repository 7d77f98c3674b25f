import assert from "node:assert/strict";

/** Drags a slider's thumb to a value with the mouse. */
export async function drag(slider, to) {
  await slider.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await slider.boundingBox();
  const [min, max, from] = await slider.evaluate(({ min, max, value }) => [min, max, value].map(Number));
  const margin = 9;
  const point = (value) => [x + margin + ((width - 2 * margin) * (value - min)) / (max - min), y + height / 2];
  const { mouse } = slider.page();
  await mouse.move(...point(from));
  await mouse.down();
  await mouse.move(...point(to), { steps: 8 });
  await mouse.up();
  assert.equal(Number(await slider.inputValue()), to);
}
