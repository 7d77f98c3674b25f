// Two recipes of docs/hosts.md with the real generators. `npm run hosts` checks all of them with the packed package.

import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { register } from "tsx/esm/api";

import { DIST, launch } from "./browser.mjs";
import { serve } from "./serve.mjs";

register();
const { CHECKS, openSite } = await import("../hosts/checks.ts");
const { GENERATORS } = await import("../hosts/generators.ts");
const { readRecipe, withoutPlugin } = await import("../hosts/recipe.ts");
const { run, writeSite } = await import("../hosts/site.ts");

for (const id of ["vitepress", "reveal"]) {
  const generator = GENERATORS.find((candidate) => candidate.id === id);
  test(`${generator.name} with the plain script`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "highwater-host-"));
    t.after(() => rmSync(folder, { recursive: true }));
    symlinkSync(new URL("../../node_modules", import.meta.url), join(folder, "node_modules"));
    const recipe = withoutPlugin(readRecipe(generator.name));
    writeSite(generator, recipe, folder);
    for (const command of recipe.commands) {
      const assets = /^npx highwater assets (.+)/.exec(command)?.[1];
      if (assets) cpSync(DIST, join(folder, assets), { recursive: true, filter: (path) => !/\.(br|gz)$/.test(path) });
      else run(command, folder);
    }
    const [browser, server] = await Promise.all([launch({ screenshots: false }), serve(join(folder, generator.output), { prefix: "/notes/" })]);
    t.after(() => Promise.all([browser.close(), server.close()]));
    const visit = await openSite(browser, generator, server.url);
    for (const [name, check] of Object.entries(CHECKS)) await t.test(name, () => check(visit));
  });
}
