//! The messages of brokers and controllers from Kafka 0.10.2 to 4.x, and of Strimzi's operator.

use super::Message;
use super::clients::connection_failed;
use super::patterns::{Groups, Row};

/// As `epoch 3`, `epoch Some(3)` or `epoch OptionalInt[3]`.
const LATER_EPOCH: &str = r"epoch (?:\w+[(\[])?[1-9]";

pub(super) const ROWS: &[Row] = &[
    // `Partition`
    ("Shrinking ISR", r"ISR (?:for partition {P} )?from (?<a>{L}) to (?<b>{L})", |it| {
        Message::IsrShrank { from: it.list("a"), to: it.list("b") }
    }),
    ("Expanding ISR", r"ISR (?:for partition {P} )?from (?<a>{L}) to (?<b>{L})", |it| {
        Message::IsrExpanded { from: it.list("a"), to: it.list("b") }
    }),
    ("ISR updated to", r"ISR updated to \[?(?<a>{L})\]? *(?<b>\(under-min-isr\))?", |it| {
        Message::IsrUpdated { isr: it.list("a"), is_under_min: it.has("b") }
    }),
    ("not equal to that in zookeeper", "", |_| Message::IsrUpdateRejected),
    ("Failed to alter partition to", "", |_| Message::IsrUpdateRejected),
    ("Failed to update ISR to", "", |_| Message::IsrUpdateRejected),
    // With KRaft, a leader logs no shrink when the controller removes a replica.
    ("Skipped the become-", r"change for {P} .*?\bleader=-1", |_| Message::NoLeader),
    ("Skipped the become-", r"change for {P} .*?(?:isr=|ISR )\[(?<a>{L})\]", isr_updated),
    ("Current leader is -1", r"Follower {P} starts", |_| Message::NoLeader),
    ("starts at leader epoch", r"Follower {P} starts .*? high watermark (?<a>\d+)", |it| {
        Message::BecameFollower { high_watermark: it.list("a") }
    }),
    ("starts at leader epoch", r"Follower {P} starts", |_| Message::Routine),
    (
        "starts at leader epoch",
        r"{P} (?:with topic id \S+ )?starts at leader epoch (?<a>\d+) from offset (?<b>\d+)(?:.*? ISR \[(?<c>{L})\])?",
        leader,
    ),
    (
        "starts at Leader Epoch",
        r"{P} starts at Leader Epoch (?<a>\d+) from offset (?<b>\d+)",
        leader,
    ),
    (
        "min.isr requirement",
        r"current ISR (?:\w*[(\[](?<a>{L})[)\]]|: (?<n>\d+)) is insufficient to satisfy the min.isr requirement of (?<b>\d+) for partition {P}(?:, live replica\(s\) broker.id are : \w*[(\[](?<c>{L}))?",
        not_enough,
    ),
    (
        "below required minimum",
        r"for partition {P} is \[(?<n>\d+)\], below required minimum \[(?<b>\d+)\]",
        not_enough,
    ),
    // `UnifiedLog`, `Log` and `AbstractFetcherThread`
    (
        "below high watermark",
        r"Truncating {P} to offset (?<a>\d+) below high watermark (?<b>\d+)",
        |it| Message::TruncatedCommitted { offset: it.list("a"), high_watermark: it.list("b") },
    ),
    ("because log truncation is not allowed", "", |_| Message::TruncationRefused),
    ("has no effect as the largest offset", "", |_| Message::Routine),
    ("Truncating partition", r"partition {P} with TruncationState\(offset=(?<a>\d+)", |it| {
        Message::Truncating { offset: it.list("a") }
    }),
    ("Truncating partition", r"Truncating partition {P} ", |_| Message::Routine),
    ("Truncating to offset", r"Truncating to offset (?<a>\d+)", truncated),
    ("Truncating log", r"Truncating log {P} to offset (?<a>\d+)", truncated),
    (
        "Reset fetch offset for",
        r"partition {P} from \d+ to current leader's latest offset (?<a>\d+)",
        truncated,
    ),
    ("has an older epoch", r"Partition {P} has an older epoch", |_| Message::LeaderChanged),
    ("marked as failed", r"Partition {P} marked as failed", |_| Message::FetcherFailed),
    // The operating system and the JVM
    ("No space left on device", "", |_| Message::DiskFull),
    ("There is not enough space on the disk", "", |_| Message::DiskFull),
    ("java.lang.OutOfMemoryError", "", |_| Message::OutOfMemory),
    // `LogDirFailureChannel`, `ReplicaManager` and `LogManager`
    ("Shutdown broker because all log dirs", "", |_| Message::AllLogDirsFailed),
    ("Error while ", r"Error while .*? for {P} in (?:log )?dir ", |_| Message::LogDirFailed),
    ("Error while appending", r"records to {P} in dir ", |_| Message::LogDirFailed),
    ("Error while writing to checkpoint file", "", |_| Message::LogDirFailed),
    ("Error while reading checkpoint file", "", |_| Message::LogDirFailed),
    ("Error while loading log dir", "", |_| Message::LogDirFailed),
    ("Disk error while ", "", |_| Message::LogDirFailed),
    ("LogDirFailureChannel", "ERROR", |_| Message::LogDirFailed),
    ("Stopping serving replicas in dir", "", |_| Message::LogDirFailed),
    // `KafkaServer`, `BrokerServer`, `BrokerLifecycleManager` and `LoggingSignalHandler`
    (
        "ing controlled shutdown",
        r"(?:id=|Server )(?<a>\d+)\],? (?:Starting|Beginning) controlled",
        shutdown,
    ),
    ("shut down completed", r"{S} shut down completed", |it| Message::Stopped {
        broker: it.list("a"),
    }),
    ("shutting down", r"{S} shutting down", |_| Message::BrokerLeaving),
    ("to SHUTTING_DOWN", r"{S} Transition from \w+ to SHUTTING_DOWN", |_| Message::BrokerLeaving),
    ("to SHUTDOWN", r"{S} Transition from \w+ to SHUTDOWN", |_| Message::BrokerLeaving),
    ("Terminating process due to signal", "", |_| Message::BrokerLeaving),
    // `LogManager`
    ("Created log for partition", r"partition {P}", |_| Message::LogCreated),
    // `GroupCoordinator`, `GroupMetadataManager`, `TransactionCoordinator` and `CoordinatorRuntime`
    ("coordinator for partition", LATER_EPOCH, |_| Message::CoordinatorChanged),
    ("offsets and group metadata from", LATER_EPOCH, |_| Message::CoordinatorChanged),
    ("Finished unloading", LATER_EPOCH, |_| Message::CoordinatorChanged),
    ("loading of metadata f", LATER_EPOCH, |_| Message::CoordinatorChanged),
    ("unloading metadata for", LATER_EPOCH, |_| Message::CoordinatorChanged),
    // The controllers
    ("deleted brokers: ", r"deleted brokers: \d", |_| Message::BrokerLeaving),
    ("Newly added brokers: ", r"Newly added brokers: \d", |_| Message::BrokerStarting),
    ("because its session has timed out", r"Fencing broker (?<a>\d+)", |it| Message::Fenced {
        brokers: it.list("a"),
    }),
    ("Broker failure callback for", r"callback for (?<a>{L})", |it| Message::Fenced {
        brokers: it.list("a"),
    }),
    (
        "has requested and been granted a",
        r"broker (?<a>\d+) has requested and been granted an? (?:controlled|immediate) shutdown",
        shutdown,
    ),
    ("Shutting down broker", r"Controller.*Shutting down broker (?<a>\d+)", shutdown),
    (
        "UNCLEAN partition change",
        r"change for {P} with topic ID (?<a>\S+): (?<b>.*partitionEpoch: \d+ -> \d+)",
        labelled_unclean,
    ),
    ("UNCLEAN partition change", r"change for {P}", unclean),
    ("partition change for", r"change for {P} .*?leader: \d+ -> -1", |_| Message::NoLeader),
    ("partition change for", r"change for {P} .*?isr: \[[^\]]*\] -> \[(?<a>{L})\]", isr_updated),
    ("for new partition", r"new partition {P} .*?isr=\[(?<a>{L})\]", isr_updated),
    ("Created partition", r"partition {P} .*?isr=\[(?<a>{L})\]", isr_updated),
    ("using an unclean election", "", unclean),
    ("There's potential data loss", r"is alive for {P}", unclean),
    ("Failed to elect leader for", r"partition {P} under strategy Offline", |_| Message::NoLeader),
    ("No broker in ISR for", r"partition {P} is alive", |_| Message::NoLeader),
    // `RequestSendThread`. A request can be so long that the broker's id is not read.
    ("was unsuccessful", r"'s connection to broker (?:\S+ \(id: (?<a>\d+))?", connection_failed),
    (
        "fails to send request",
        r"Controller \d+ epoch \d+ fails(?:.* to broker \S+ \(id: (?<a>\d+))?",
        connection_failed,
    ),
    // `LeaderState` and `BrokerLifecycleManager`
    ("Did not receive fetch request from the majority", "", |_| Message::NoMajority),
    ("Unable to send a heartbeat because", "", |_| Message::HeartbeatTimedOut),
    // `ClientCnxn` of ZooKeeper
    ("Client session timed out, have not heard", "", |_| Message::HeartbeatTimedOut),
    // `Kafka`, the servers and `ProcessTerminatingFaultHandler`
    ("Exiting Kafka due to", "", |_| Message::FatalError),
    ("Fatal error during", "during (?:broker|controller|KafkaServer)", |_| Message::FatalError),
    ("Encountered fatal fault", "", |_| Message::FatalError),
    // `ConfigHelper`. The second line is the exception of the first.
    ("Error processing describe configs request", "INFO .*resourceType=4", |_| {
        Message::WrongBroker
    }),
    ("Unexpected broker id, expected", "", |_| Message::WrongBroker),
    // `AdminUtils` and `ReplicationControlManager`
    ("larger than available brokers", "", |_| Message::TooFewBrokers),
    ("Unable to replicate the partition", "", |_| Message::TooFewBrokers),
    // Strimzi's `KafkaAvailability`
    (
        "under-replicated (",
        r"(?<topic>[\w.-]+)/(?<number>\d+) (?:will be|is already) under.* broker (?<a>\d+) (?:is restarted\.|.*should not be restarted)",
        |it| Message::RestartRefused { broker: it.list("a") },
    ),
];

/// Up to 4.0 the controller logs `UNCLEAN` whenever the leader was not in the previous ISR (KAFKA-19212), as at the end of a
/// reassignment and in an election from the ELR. A real unclean election marks the leader as `RECOVERING`, from 3.2 on.
/// Source: `PartitionRegistration.maybeLogPartitionChange` and `diff`.
fn labelled_unclean(groups: &Groups<'_>) -> Message {
    let diff = groups.list("b");
    let change = |name: &str| {
        let (old, rest) = diff.split_once(name)?.1.split_once("->")?;
        let new = rest.split(if rest.starts_with('[') { ']' } else { ',' }).next()?;
        Some((old.trim_matches(['[', ']']), new.trim_start_matches('[')))
    };
    if let (Some((_, leader)), Some((_, isr))) = (change("leader:"), change("isr:")) {
        let was_in =
            |name| change(name).is_some_and(|(old, _)| old.split(',').any(|id| id == leader));
        // An unclean leader is alone in its ISR.
        let was_eligible = was_in("addingReplicas:") || was_in(",elr:") || isr.contains(',');
        if was_eligible && !diff.contains("RECOVERING") {
            return Message::CleanElection { leader: leader.to_owned(), isr: isr.to_owned() };
        }
    }
    Message::UncleanElection { change: Some(groups.list("a") + &diff) }
}

fn unclean(_: &Groups<'_>) -> Message {
    Message::UncleanElection { change: None }
}

fn leader(groups: &Groups<'_>) -> Message {
    let isr = groups.has("c").then(|| groups.list("c"));
    Message::BecameLeader { epoch: groups.list("a"), offset: groups.list("b"), isr }
}

fn isr_updated(groups: &Groups<'_>) -> Message {
    Message::IsrUpdated { isr: groups.list("a"), is_under_min: false }
}

fn truncated(groups: &Groups<'_>) -> Message {
    Message::Truncated { offset: groups.list("a") }
}

fn shutdown(groups: &Groups<'_>) -> Message {
    Message::ControlledShutdown { broker: groups.list("a") }
}

pub(super) fn not_enough(groups: &Groups<'_>) -> Message {
    let get = |name| groups.has(name).then(|| groups.list(name));
    let isr = get("a").or(get("c"));
    let size = get("n")
        .and_then(|size| size.parse().ok())
        .or(isr.as_ref().map(|it| it.split(',').count()));
    Message::NotEnoughReplicas { isr, size, min: get("b") }
}
