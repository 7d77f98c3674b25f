// The engine API for Node and browsers. The first call loads the engine.

import type { AppFile, AppOptions, AppReport } from "./application-types.ts";
import type { FailuresReport, RunReport, StressReport, SweepReport } from "./report.ts";
import type { Picture, Problem, RenderOptions, Scenario, Settings, StressOptions, SweepSettings } from "./types.ts";

export { ScenarioError } from "./error.ts";
export type * from "./application-types.ts";
export type * from "./report.ts";
export type * from "./types.ts";

export const version: string = PACKAGE_VERSION;

let loading: Promise<void> | undefined;

async function engine() {
  const module = await import("./engine.ts");
  await (loading ??= module.load());
  return module;
}

/** The texts of the library's and the playground's scenarios, by name. */
export async function library(): Promise<Record<string, string>> {
  return (await engine()).library();
}

/** Parses a scenario without running it. Like `run`, `sweep` and `render`, it rejects syntax errors with a `ScenarioError`. */
export async function parse(text: string): Promise<Scenario> {
  return (await engine()).parse(text);
}

/**
 * Syntax errors, failed expectations and a script that ends early, on both sides of a contrast.
 * With `settings`, the script also has to finish under those.
 */
export async function check(text: string, settings?: Settings | string): Promise<Problem[]> {
  return (await engine()).check(text, settings);
}

/** Runs a scenario. Failed expectations and a script that ends early are part of the report. */
export async function run(text: string, settings?: Settings | string): Promise<RunReport> {
  return (await engine()).run(text, settings);
}

/** Runs a scenario at every replication factor up to 5, `min.insync.replicas` and unclean setting. */
export async function sweep(text: string, settings?: SweepSettings): Promise<SweepReport> {
  return (await engine()).sweep(text, settings);
}

/** Runs every failure of the playground under these settings, beside replication factor 3, minimum 2 and `acks=all`. */
export async function failures(settings?: Settings | string): Promise<FailuresReport> {
  return (await engine()).failures(settings);
}

/** Finds out whether an application can lose or repeat a record, from the texts of its configuration files. */
export async function app(files: string | AppFile | (string | AppFile)[], options?: AppOptions): Promise<AppReport> {
  return (await import("./application.ts")).app(files, options);
}

/** Runs the same random incidents at every position of `sweep`. It takes seconds, on the calling thread. */
export async function stress(options?: StressOptions): Promise<StressReport> {
  return (await engine()).stress(options);
}

/** Draws a scene, or an animation of all scenes, as SVG. */
export async function render(text: string, options?: RenderOptions): Promise<Picture> {
  return (await engine()).render(text, options);
}
