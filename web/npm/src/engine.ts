// Synchronous calls into the module. `load` or `loadSync` must have run first.

import { fromBase64 } from "@exodus/bytes/base64.js";
import { catalogs, scenarios, wasm } from "package:data";
import init, { compareFailures, initSync, installCatalog, ParsedScenario, playgroundScenarios, stress as runStress } from "wasm:api";

import { ScenarioError } from "./error.ts";
import { expand } from "./expand.ts";
import { checkNames, ordinal, toQuery, wholeNumber } from "./options.ts";
import { IN_LINK } from "./settings.ts";
import type { FailuresReport, RunReport, StressReport, SweepReport } from "./report.ts";
import type { Picture, Problem, RenderOptions, Scenario, Settings, StressOptions, SweepSettings } from "./types.ts";

/** The texts that a block can name. A site has no figures of the playground's failures. */
export { scenarios as libraryFigures };
export { checkControls, cleanText } from "wasm:api";

let isLoaded = false;

function installCatalogs(): void {
  for (const [lang, catalog] of Object.entries(catalogs)) installCatalog(lang, catalog);
  isLoaded = true;
}

export async function load(): Promise<void> {
  if (isLoaded) return;
  await init({ module_or_path: await expand(wasm) });
  installCatalogs();
}

/** For markdown-it, which can't wait. The caller passes Node's function, so that browser bundles don't import it. */
export function loadSync(gunzip: (bytes: Uint8Array) => BufferSource): void {
  if (isLoaded) return;
  initSync({ module: gunzip(fromBase64(wasm)) });
  installCatalogs();
}

function withScenario<Result>(text: string, use: (scenario: ParsedScenario) => Result): Result {
  if (typeof text !== "string") throw new TypeError("expected the text of a scenario as a string");
  let scenario: ParsedScenario;
  try {
    scenario = ParsedScenario.parse(text);
  } catch (error) {
    throw Array.isArray(error) ? new ScenarioError(error as Problem[]) : error;
  }
  try {
    return use(scenario);
  } finally {
    scenario.free();
  }
}

export function library(): Record<string, string> {
  return { ...scenarios, ...Object.fromEntries(playgroundScenarios()) };
}

export function parse(text: string): Scenario {
  return withScenario(text, (scenario) => scenario.summary());
}

export function check(text: string, settings?: Settings | string): Problem[] {
  try {
    return withScenario(text, (scenario) => scenario.check(toQuery(settings)));
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems;
    throw error;
  }
}

/** `block` is the text as its author wrote it, which can be a reference to the library. */
export function warnings(text: string, block: string, settings = "", controls?: string): Problem[] {
  return withScenario(text, (scenario) => scenario.warnings(block, settings, controls));
}

export function run(text: string, settings?: Settings | string): RunReport {
  return JSON.parse(withScenario(text, (scenario) => scenario.run(toQuery(settings)))) as RunReport;
}

export function sweep(text: string, settings: SweepSettings = {}): SweepReport {
  checkNames(settings, Object.keys(IN_LINK).filter((name) => !["rf", "minIsr", "unclean"].includes(name)));
  return JSON.parse(withScenario(text, (scenario) => scenario.sweep(toQuery(settings)))) as SweepReport;
}

export function failures(settings?: Settings | string): FailuresReport {
  return JSON.parse(compareFailures(toQuery(settings))) as FailuresReport;
}

export function stress(options: StressOptions = {}): StressReport {
  checkNames(options, ["seed", "incidents", "mix", "maxFaults", "generation", "kafka", "metadata", "elr", "finalized", "client", "acks"]);
  const { seed = 1, incidents = 100, mix = {}, maxFaults, ...settings } = options;
  checkNames(mix, ["crash", "power-cut", "lost-disk", "isolation", "lag", "maintenance"]);
  return JSON.parse(runStress(toQuery(settings), {
    seed: wholeNumber("seed", seed, 0, Number.MAX_SAFE_INTEGER),
    incidents: wholeNumber("incidents", incidents, 1, 10_000),
    mix: Object.entries(mix).map(([fault, weight]) => [fault, wholeNumber(`weight of ${fault}`, weight, 0, 10)]),
    maxFaults: maxFaults === undefined ? undefined : wholeNumber("maxFaults", maxFaults, 1, 5),
  })) as StressReport;
}

export const render = (text: string, options: RenderOptions = {}): Picture => draw(text, options, 1);

/** Without a default scene, it draws the one on which a figure opens. */
export function draw(text: string, options: RenderOptions, defaultScene?: number): Picture {
  checkNames(options, ["settings", "before", "scene", "moment", "side", "animated", "narrow", "lang", "theme"]);
  const { lang = "en", theme = "auto", animated = false, narrow = false } = options;
  const counter = options.moment === undefined ? "scene" : "moment";
  if (animated && options[counter] !== undefined) throw new TypeError(`\`${counter}\` and \`animated\` exclude each other`);
  const scene = ordinal(counter, options[counter]) ?? defaultScene;
  const byEvents = counter === "scene" && scene !== undefined && !animated;
  const side = ordinal("side", options.side);
  const before = options.before === undefined ? undefined : toQuery(options.before);
  return withScenario(text, (scenario) => scenario.render(toQuery(options.settings), { lang, theme, animated, narrow, scene, byEvents, side, before }));
}

export const releaseSettings = (text: string): string => withScenario(text, (scenario) => scenario.releaseSettings());

export const relevantControls = (text: string, settings = ""): string => withScenario(text, (scenario) => scenario.relevantControls(settings));
