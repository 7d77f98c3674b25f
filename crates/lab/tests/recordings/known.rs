//! The recordings in which Kafka is known to differ from the engine. `docs/lab.md` explains each difference.

const ONE_MORE_BATCH: &[&str] = &[
    "acknowledged records: 119; in the engine: 135",
    "failed records: 50; in the engine: 34",
    "longest time from send to receipt: 105",
];

/// A recording's name, and the start of each difference that it must have.
const KNOWN: &[(&str, &[&str])] = &[
    // The broker reported its new directory after it was unfenced, and was not elected.
    // Source: `ReplicationControlManager.handleAssignReplicasToDirs`.
    (
        "disk-dies.rf-1.min-1.4.4.txt",
        &[
            "acknowledged records: 4; in the engine: 49",
            "failed records: 45; in the engine: 0",
            "longest wait of the producer: 45491 ms from 3011 ms; in the engine: 31",
            "longest wait of a consumer: 45",
            "longest time from send to receipt",
        ],
    ),
    // The broker took 3.5 s to start, in which one more batch expired. Source: these recordings.
    ("first-broker-maintenance.min-3.4.4.txt", ONE_MORE_BATCH),
    ("first-broker-maintenance.rf-2.4.4.txt", ONE_MORE_BATCH),
    // The producer stays with an isolated leader for a second `request.timeout.ms`. Source: this recording.
    (
        "group-behind-isolated-leader.hw",
        &["longest wait of the producer: 61161 ms from 3015 ms; in the engine: 31"],
    ),
    // Whether the fetch before a blocked commit returns a record is a race. Source: this recording, which has both cases.
    (
        "commit-without-coordinator.hw",
        &["longest time from send to receipt: 91785 ms from 82998 ms; in the engine: 118"],
    ),
];

/// The differences of a recording that are not known, and the known ones that it no longer has.
pub(crate) fn unexpected(recording: &str, mut differences: Vec<String>) -> Vec<String> {
    let entry = KNOWN.iter().find(|(name, _)| *name == recording);
    for known in entry.into_iter().flat_map(|(_, known)| *known) {
        if let Some(index) = differences.iter().position(|found| found.starts_with(known)) {
            differences.remove(index);
        } else {
            differences.push(format!("this known difference is gone: {known}"));
        }
    }
    differences
}
