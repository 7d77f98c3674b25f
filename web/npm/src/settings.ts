// Written by `cargo xtask generate`.

/** Kafka releases with the same replication rules. */
export type Generation = "hw" | "kip101" | "kip279" | "kip320" | "strict" | "elr";

/** Settings that replace the scenario's own. */
export interface Settings {
  /** `generation`: A range of releases with simplified rules, in place of `kafka`. `elr` is the latest. */
  generation?: Generation;
  /** `kafka`: The release of Kafka, such as `3.6`. It brings that release's rules and defaults. */
  kafka?: "0.10" | "0.11" | "1.0" | "1.1" | "2.0" | "2.1" | "2.2" | "2.3" | "2.4" | "2.5" | "2.6" | "2.7" | "2.8" | "3.0" | "3.1" | "3.2" | "3.3" | "3.4" | "3.5" | "3.6" | "3.7" | "3.8" | "3.9" | "4.0" | "4.1" | "4.2" | "4.3" | "4.4";
  /** `metadata`: The metadata mode. The default is `kraft` from 3.3 on, and `zookeeper` before. */
  metadata?: "zookeeper" | "kraft";
  /** `elr`: Whether the controller keeps eligible leader replicas. It exists from 4.0 on, and is on by default from 4.1. */
  elr?: "off" | "on";
  /** `finalized`: The release whose metadata.version and features the cluster still uses. With ZooKeeper it is inter.broker.protocol.version. The default is the cluster's release. */
  finalized?: "0.10" | "0.11" | "1.0" | "1.1" | "2.0" | "2.1" | "2.2" | "2.3" | "2.4" | "2.5" | "2.6" | "2.7" | "2.8" | "3.0" | "3.1" | "3.2" | "3.3" | "3.4" | "3.5" | "3.6" | "3.7" | "3.8" | "3.9" | "4.0" | "4.1" | "4.2" | "4.3" | "4.4";
  /** `brokers`: The number of brokers. A scenario can list their ids instead. From 1 to 9. */
  brokers?: number;
  /** `client`: The library whose default acks, retries, idempotence and timeouts the producer has. */
  client?: "java" | "librdkafka" | "sarama" | "kafka-go" | "kafkajs" | "aiokafka";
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
  kafka: { key: "kafka", words: [] },
  metadata: { key: "metadata", words: [["zk", "zookeeper"], ["ZooKeeper", "zookeeper"], ["KRaft", "kraft"]] },
  elr: { key: "elr", words: [["false", "off"], ["true", "on"]] },
  finalized: { key: "finalized", words: [] },
  brokers: { key: "brokers", words: [] },
  client: { key: "client", words: [] },
  rf: { key: "rf", words: [] },
  minIsr: { key: "min", words: [] },
  unclean: { key: "unclean", words: [["false", "off"], ["true", "on"]] },
  acks: { key: "acks", words: [["-1", "all"]] },
};
