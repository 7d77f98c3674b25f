// The JSON of crates/report. A test type-checks real reports against these declarations.

import type { Fault, Generation } from "./types.ts";

/** The version of Kafka that was played. */
interface Version {
  /** For a release, the generation that spans it. */
  generation: Generation;
  /** The release, such as `3.6`; `null` for a generation. */
  kafka: string | null;
  metadata: "zookeeper" | "kraft";
  elr: boolean;
  /** The finalized level, if it is lower than the release. */
  finalized?: string;
}

/** What `highwater run --json` prints. Times are simulated milliseconds. */
export interface RunReport extends Version {
  scenario: string;
  /** A hash of all events. */
  digest: string;
  stateDigest: string;
  time: number;
  quiet: boolean;
  script: ScriptEnd;
  outcome: Outcome;
  assessment: Assessment;
  deviations: Deviation[];
  /** What the run assumes, if its result depends on that. */
  assumptions?: { kind: string; text: string }[];
  captions: { line: number; at: number; authored: boolean; en: string; ko: string }[];
  /** The moments that lead to the result, and its cause. `cause` is null without harm or outage, and `question` if none is known. */
  storyboard: {
    moments: { at: number; en: string; ko: string }[];
    result: { en: string; ko: string };
    cause: { question: string | null; en: string; ko: string } | null;
    remarks: { en: string; ko: string }[];
  };
  expectations: { line: number; text: string; held: "yes" | "no" | "not-for-this-generation" | "not-reached"; found: string | null }[];
  predictions: { asks: string; of: string | number | number[]; position: number; revealedAt: number; answer: number | boolean | null }[];
  brokers: Broker[];
  /** `null` for a partition that has not been created. */
  partitions: (Partition | null)[];
  producer: Record<"acked" | "refused" | "unknown" | "pending", Batch[]>;
  consumer: { partition: string; position: number } | null;
  verdicts: Verdict[];
  metrics: { name: string; broker: number | null; value: number | null; was: number | null; change: number | null }[];
  events: { id: number; at: number; cause: number | null; kind: string; fields: Record<string, unknown> }[];
}

/** What `highwater sweep --json` prints. */
export interface SweepReport extends Version {
  scenario: string;
  positions: { rf: number; minIsr: number; unclean: boolean; script: ScriptEnd; outcome: Outcome; assessment: Assessment; deviations: Deviation[] }[];
}

/** What `highwater failures --json` prints. */
export interface FailuresReport extends Version {
  rf: number;
  minIsr: number;
  unclean: boolean;
  acks: "0" | "1" | "all";
  /** In English: what the settings survive, and their gain and cost against the baseline. */
  summary: string;
  /** `baseline` is the same failure with replication factor 3, minimum 2, unclean election off and `acks=all`. */
  failures: ({
    scenario: string;
    title: string;
    /** Whether one broker fails, or several. */
    class: "everyday" | "disaster";
    /** The row that takes its place in the summary and on the page. */
    replacedBy?: string;
    baseline: FailureRun;
  } & FailureRun)[];
}

export interface FailureRun {
  /** Only `survived` shows that the failure loses nothing. */
  result: "survived" | "lost" | "not-applicable" | "undecided";
  /** `false` if part of the failure needs a broker that these settings don't have. */
  applies: boolean;
  outcome: Outcome;
  assessment: Assessment;
}

/** What `highwater stress --json` prints. */
export interface StressReport extends Version {
  seed: number;
  incidents: number;
  acks: "0" | "1" | "all";
  mix: Record<Fault, number>;
  maxFaults: number;
  positions: StressPosition[];
}

export interface StressPosition {
  rf: number;
  minIsr: number;
  unclean: boolean;
  incidentsWithLoss: number;
  /** These ended early or without a leader. */
  incidentsUndecided: number;
  /** The 95% interval of the share with a loss. Its upper end counts undecided incidents as losses. */
  lossPercentInterval: number[];
  meanWithoutWritesMs: number;
  /** Half the width of that mean's 95% interval. */
  withoutWritesMarginMs: number;
  /** The numbers of the incidents with a loss, from 1. */
  lossIncidents: number[];
}

export type ScriptEnd =
  | { end: "finished" }
  | { end: "stuck" | "stopped"; line: number; condition: string }
  | { end: "refused"; line: number; reason: string }
  | { end: "too-long"; line: number };

/** What the clients experienced in a run. After a failover, it follows them to the target. */
export interface Assessment {
  status: "harmed" | "undecided" | "clear";
  /** The keys of the measures that show harm, the worst first. */
  harms: string[];
  /** Whether the run shows that no record is harmed. It can still have an outage. */
  keepsRecords: boolean;
  /** Why the run may lose more than it shows. */
  undecided: "ended-early" | "steps-skipped" | "no-leader" | "awaits-mirror" | "nothing-written" | "depends-on-timing" | "no-metadata-copy" | null;
  endsInOutage: boolean;
  /** In English: every harm, and what an outage that has not ended waits for. */
  summary: string;
  /** The measures that apply to the run, by key. */
  measures: Record<string, { value: number; unit: "records" | "bytes" | "bytes/s" | "ms" | "copies" | "partitions" | "keys" | "boolean" } | undefined>;
}

/** The counts of an `Outcome` in bytes, and what the run used. */
export interface ByteOutcome {
  acknowledged: number;
  lost: number;
  rejected: number;
  unknown: number;
  /** The part of `unknown` that has failed. */
  timedOut: number;
  duplicated: number;
  /** On all brokers together. */
  diskUsed: number;
  /** The most that one log directory has held. */
  peakDiskUsed: number;
  replicated: number;
  replicatedBetweenRacks: number;
  withFewerCopiesMs: number;
  endsWithFewerCopies: boolean;
  /** Only if the producers did not keep their rate. Rates are in bytes per second. */
  slowed?: { expired: number; neverSent: number; achievedRate: number; offeredRate: number; timeMs: number };
  /** Only if the traffic is given in records of this size. */
  recordSize?: number;
}

/** What the application could not write because `send()` blocked. */
export interface BlockedWrites {
  /** The cause of the first block. */
  cause: "outage" | "slow-replica" | "no-metadata" | "ack";
  /** For how long writes had waited by then. */
  afterMs: number;
  timeMs: number;
  /** In bytes. */
  neverSent: number;
  /** How many writes reached `max.block.ms`. */
  timeouts: number;
  /** With `source.waits`, the longest time for which a record stayed in the source after it was due. */
  sourceWaitMs: number;
  /** The bytes that are due, and still in that source at the end. */
  inSource: number;
  /** Only if the traffic is given in records of this size. */
  recordSize?: number;
}

/** What the clients did in the target. The times cover the whole run, in the cluster that they used. */
export interface FailoverOutcome {
  acknowledged: number;
  acknowledgedBytes: number;
  lostBytes: number;
  rejectedBytes: number;
  unknownBytes: number;
  timedOutBytes: number;
  lost: number;
  rejected: number;
  unknown: number;
  abortedByTimeout: number;
  unprocessed: number;
  groupLag: number | null;
  rebalancingMs: number;
  withoutWritesMs: number;
  withoutLeaderMs: number;
  withoutReadsMs: number;
}

/** The target of a mirror. Counts are records. */
export interface MirrorOutcome {
  /** Acknowledged by the source, and yet to be copied. */
  lag: number;
  /** Acknowledged by the source, and neither in the target nor on the way there. */
  missing: number;
  missingBytes: number;
  lagBytes: number;
  duplicatedBytes: number;
  extraBytes: number;
  duplicated: number;
  /** In the target, although the source has aborted or lost them. */
  extra: number;
  /** By the group, on both clusters together. */
  skipped: number;
  repeated: number;
  storageFactor: number;
  endsWithoutLeader: boolean;
  diverged: boolean;
  failover: FailoverOutcome | null;
}

/** Counts are records. */
export interface Outcome {
  /** Only in a run with a mirror. The other fields describe the source. */
  mirror?: MirrorOutcome;
  /** Only in a run with sizes, whose records stand for different numbers of bytes. */
  bytes?: ByteOutcome;
  /** Only if `send()` has blocked. */
  blocked?: BlockedWrites;
  /** The groups' counts in bytes, in a run with sizes. `lagRecords` is the lag in Kafka's records. */
  groupBytes?: { unprocessed: number; skipped: number; reprocessed: number; lag: number; lagRecords: number };
  /** Includes those that were lost afterwards. */
  acknowledged: number;
  lost: number;
  /** Failed, and certainly not written. */
  rejected: number;
  /** Failed but possibly written, or unanswered at the end. */
  unknown: number;
  duplicated: number;
  /** Acknowledged, and then aborted because their transaction timed out. */
  abortedByTimeout: number;
  withoutWritesMs: number;
  withoutLeaderMs: number;
  withoutReadsMs: number;
  /** From `send` to the acknowledgement, in simulated round trips; `null` if nothing was acknowledged. */
  ackLatencyP50Ms: number | null;
  ackLatencyP99Ms: number | null;
  storageFactor: number;
  wentOffline: boolean;
  endsWithoutLeader: boolean;
  diverged: boolean;
  lostCommits: number;
  unprocessed: number;
  reprocessed: number;
  skipped: number;
  /** `null` without a consumer group. */
  lag: number | null;
  rebalancingMs: number;
  /** Only a `complete` run shows that a failure is harmless. */
  completion: "complete" | "deviated" | "ended-early";
}

/** A line that could not be run as written under other settings. */
export interface Deviation {
  line: number;
  kind: "unfilled-role" | "overridden" | "wait-given-up" | "command-skipped";
  text: string;
}

export interface Broker {
  id: number;
  state: "running" | "starting" | "shutting-down" | "down";
  stopped: string | null;
  fenced: boolean;
  epoch: number | null;
  replicas: (Replica | null)[];
}

export interface Replica {
  partition: string;
  leo: number;
  hw: number;
  lso: number;
  logStart: number;
  epochs: { epoch: number; start: number }[];
  log: { offset: number; record: string; epoch: number }[];
}

export interface Partition {
  partition: string;
  leader: number | null;
  leaderEpoch: number;
  partitionEpoch: number;
  isr: number[];
  elr: number[];
  lastKnownElr: number[];
  replicas: number[];
}

export interface Batch {
  name: string;
  records: number;
  partition: string;
  acks: "0" | "1" | "all";
  error: string | null;
}

/** A violated invariant. The other fields depend on `kind`. */
export interface Verdict {
  event: number;
  kind: string;
  breaksAPromise: boolean;
  [field: string]: unknown;
}
