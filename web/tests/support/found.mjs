import assert from "node:assert/strict";

/** Returns the cases that a test has discovered. A loop over too few of them would pass without checking anything. */
export function atLeast(count, cases) {
  assert.ok(cases.length >= count, `expected at least ${count} cases, found ${cases.length}`);
  return cases;
}

/** One of so many shares of the cases. Successive turns get the other shares. */
export const inTurn = (turn, shares, cases) => cases.filter((_, index) => index % shares === turn % shares);
