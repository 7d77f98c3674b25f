// `app`, which has a module of its own, so that no other call loads the readers of configuration files.

import { catalogs, wasm } from "package:application";
import init, { checkApplication, installCatalog } from "wasm:application";

import type { AppFile, AppOptions, AppReport } from "./application-types.ts";
import { expand } from "./expand.ts";
import { checkNames, toQuery } from "./options.ts";

/** The options that are values of the module, each with its name there. */
const VALUES = {
  profile: "spring.profiles.active",
  topic: "topic",
  clientVersion: "client-version",
  sendError: "send-error",
  processing: "processing",
  failedRecord: "failed-record",
  redelivery: "redelivery",
  withProducer: "with-producer",
  withConsumer: "with-consumer",
} as const;

let loading: Promise<void> | undefined;

async function load(): Promise<void> {
  await init({ module_or_path: await expand(wasm) });
  for (const [lang, catalog] of Object.entries(catalogs)) installCatalog(lang, catalog);
}

function named(file: string | AppFile): [string, string] {
  const { name = "", text } = typeof file === "string" ? { text: file } : file;
  if (typeof name !== "string" || typeof text !== "string") throw new TypeError("expected the text of a file, or its `name` and `text`");
  return [name, text];
}

function pairs(all: (readonly [string, string | boolean | undefined])[]): [string, string][] {
  return all.flatMap(([name, value]): [string, string][] => (value === undefined ? [] : [[name, String(value)]]));
}

export async function app(files: string | AppFile | (string | AppFile)[], options: AppOptions = {}): Promise<AppReport> {
  checkNames(options, [...Object.keys(VALUES), "set", "ignore", "prefer", "lang", "kafka", "metadata", "rf", "minIsr", "unclean"]);
  const { set = {}, ignore = [], prefer = [], lang = "en", kafka, metadata, rf, minIsr, unclean } = options;
  const chosen = Object.entries(VALUES).map(([option, name]) => [name, options[option as keyof typeof VALUES]] as const);
  const typed = [...Object.entries(set), ...ignore.map((name) => [name, "ignored"] as const), ["prefer", prefer.length > 0 ? prefer.join(",") : undefined] as const];
  await (loading ??= load());
  return JSON.parse(checkApplication([files].flat().map(named), toQuery({ kafka, metadata, rf, minIsr, unclean }), pairs(chosen), pairs(typed), lang)) as AppReport;
}
