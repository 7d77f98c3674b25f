//! The output of `kafka-log-dirs.sh --describe`.

use serde_json::{Value, json};

use super::comma_separated;
use crate::generated::case::Topic;
use crate::generated::state::{Dir, State};

pub(super) fn print(state: &State, topics: &[&Topic]) -> String {
    let ids = Vec::from_iter(state.listed_brokers().map(|broker| broker.id));
    let brokers = Value::from_iter(state.listed_brokers().map(|broker| {
        let dirs = Value::from_iter(broker.dirs.iter().map(|dir| log_dir(state, dir, topics)));
        json!({"broker": broker.id, "logDirs": dirs})
    }));
    format!(
        "Querying brokers for log directories information\n\
         Received log directory information from brokers {}\n{}\n",
        comma_separated(&ids),
        json!({"brokers": brokers, "version": 1}),
    )
}

fn log_dir(state: &State, dir: &Dir, topics: &[&Topic]) -> Value {
    if dir.has_failed {
        let error = "org.apache.kafka.common.errors.KafkaStorageException";
        return json!({"logDir": dir.path, "error": error, "partitions": []});
    }
    let mut partitions = Vec::new();
    for (logs, is_future) in [(&dir.logs, false), (&dir.future_logs, true)] {
        for (index, size) in logs {
            let partition = &state.partitions[*index];
            if topics.iter().any(|topic| topic.name == partition.topic) {
                let name = format!("{}-{}", partition.topic, partition.number);
                partitions.push(
                    json!({"partition": name, "size": size, "offsetLag": 0, "isFuture": is_future}),
                );
            }
        }
    }
    json!({"logDir": dir.path, "error": null, "partitions": partitions})
}
