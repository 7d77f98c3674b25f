// `cargo xtask cards`: adds the link previews to a site that was built without them.

import { existsSync } from "node:fs";

import { writeCards } from "../build/cards.ts";

const [dist] = process.argv.slice(2);
if (!dist) throw new Error("usage: cards.ts DIST");
if (!existsSync(dist)) {
  console.error(`error: there is no site in ${dist}: run \`cargo xtask build\``);
  process.exit(1);
}

console.log(`${(await writeCards(dist)).total} cards`);
