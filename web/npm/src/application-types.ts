// The arguments and the result of `app`.

import type { Settings } from "./settings.ts";

export interface AppFile {
  /** Its path gives the format, the place in Spring's order, and the profile of a file such as `application-prod.yml`. */
  name?: string;
  text: string;
}

/** The options of `highwater app`. */
export interface AppOptions extends Pick<Settings, "kafka" | "metadata" | "rf" | "minIsr" | "unclean"> {
  /** Spring's active profiles, separated by commas. */
  profile?: string;
  /** The values of placeholders, of Spring's properties and of the clients' settings. One that nothing uses is an error. */
  set?: Record<string, string>;
  /** Files and keys that have no effect on the clients, and missing files. */
  ignore?: string[];
  /** The files that take precedence where nothing shows the order. */
  prefer?: string[];
  /** The application's topic, if the files describe several. */
  topic?: string;
  /** The version of the Java clients, such as `"2.8"`. */
  clientVersion?: string;
  sendError?: "handle" | "ignore" | "resend";
  processing?: "inline" | "workers" | "other-thread" | "after-commit";
  failedRecord?: "skip" | "dead-letter" | "stop";
  redelivery?: "process" | "ignore";
  /** The code has a producer, even if the files have no setting of one. */
  withProducer?: boolean;
  withConsumer?: boolean;
  lang?: "en" | "ko";
}

export type AppOutcome = "lost" | "notWritten" | "writtenTwice" | "neverProcessed" | "processedTwice";

export interface AppRow {
  /** `null` if that is not known, or the files don't have the client. */
  possible: boolean | null;
  verdict: "yes" | "no" | "notKnown" | "noClient";
  /** The everyday failures in which it happens. */
  failures: string[];
  summary: string;
  details: string[];
  /** The text of a scenario that shows it. */
  scenario: string | null;
}

export interface AppChoice {
  name: string;
  label: string;
  values: [value: string, label: string][];
  value: string | null;
}

/** The output of `highwater app --json`. */
export interface AppReport {
  version: 1;
  headline: string;
  /** Whether `highwater app` exits with 0. */
  keepsRecords: boolean;
  outcomes: Record<AppOutcome, AppRow>;
  disasters: string[];
  /** The application on its cluster, as a scenario. */
  setup: string;
  /** The smallest change that helps, and what is possible afterwards. */
  change: { diff: string; topic: string[]; outcomes: Record<AppOutcome, boolean | null>; sentences: string[] } | null;
  questions: AppChoice[];
  switches: AppChoice[];
  warnings: string[];
  settings: {
    name: string;
    side: "producer" | "consumer" | "topic" | null;
    value: string | null;
    status: "read" | "default" | "assumed" | "notSimulated" | "ignored" | "overridden";
    source: string;
  }[];
  assumptions: string[];
  /** What became of each file. */
  files: { name: string; status: "used" | "unrelated" | "notRead"; text: string }[];
  /** The main result about the application and those about its cluster, the worst first. */
  ranking: { part: "application" | "cluster" | "files"; harm: string; text: string }[];
}
