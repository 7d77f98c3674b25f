// Written by `cargo run -p highwater-args --example settings`.

/** Kafka releases with the same replication rules. */
export type Generation = "hw" | "kip101" | "kip279" | "kip320" | "strict" | "elr";

/** Settings that replace the scenario's own. */
export interface Settings {
  /** `generation`: The Kafka versions whose rules apply. `elr` is the latest. */
  generation?: Generation;
  /** `brokers`: The number of brokers. A scenario can list their ids instead. From 1 to 9. */
  brokers?: number;
  /** `replication.factor`: The replication factor. From 1 to 9. */
  rf?: number;
  /** `min.insync.replicas`: The smallest ISR that accepts writes with acks=all. From 1 to 9. */
  minIsr?: number;
  /** `unclean.leader.election.enable`: Whether a replica that may lack committed records can be elected. */
  unclean?: boolean;
  /** `acks`: Who must have a write before it is acknowledged: the ISR (all), the leader (1) or nobody (0). */
  acks?: 1 | 0 | -1 | "all" | "1" | "0";
}

/** Each setting's key in a link, and the values that a link spells differently. */
export const IN_LINK: Record<keyof Settings, { key: string; words: [string, string][] }> = {
  generation: { key: "gen", words: [] },
  brokers: { key: "brokers", words: [] },
  rf: { key: "rf", words: [] },
  minIsr: { key: "min", words: [] },
  unclean: { key: "unclean", words: [["false", "off"], ["true", "on"]] },
  acks: { key: "acks", words: [["-1", "all"]] },
};
