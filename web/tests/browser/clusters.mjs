// Generates the output of Kafka's tools for a large cluster.

/** Brokers from 1001 in three racks, of which the second is down if there are more than three. Every tenth topic has a minimum of 1. */
export function describeCluster(brokers, partitions) {
  const id = (index) => 1001 + (index % brokers);
  const down = brokers > 3 ? id(1) : undefined;
  const lines = [];
  for (let index = 0; index < partitions; index += 1) {
    const topic = Math.floor(index / 10);
    if (index % 10 === 0) {
      const configs = `min.insync.replicas=${topic % 10 === 9 ? 1 : 2}`;
      lines.push(`Topic: topic-${topic}\tTopicId: ${String(topic).padStart(22, "A")}\tPartitionCount: 10\tReplicationFactor: 3\tConfigs: ${configs}`);
    }
    const replicas = [0, 1, 2].map((position) => id(index + position * (1 + 3 * (topic % 7))));
    const isr = replicas.filter((replica) => replica !== down);
    lines.push(`\tTopic: topic-${topic}\tPartition: ${index % 10}\tLeader: ${isr[0]}\tReplicas: ${replicas.join()}\tIsr: ${isr.join()}\tElr: \tLastKnownElr: `);
  }
  lines.push("ID HOST PORT RACK STATE ENDPOINT_TYPE");
  for (let index = 0; index < brokers; index += 1) {
    lines.push(`${id(index)} kafka-${index} 9092 az-${"abc"[index % 3]} ${id(index) === down ? "fenced" : "unfenced"} broker`);
  }
  lines.push("CurrentVoters: [1001,1002,1003]");
  return `${lines.join("\n")}\n`;
}
