//! The rows and marks that show what a run is about. They are chosen once for the whole run, so that its picture holds still.

use highwater_engine::timeouts::Timeout;

/// What a diagram draws besides the replicas and the clients.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Focus {
    pub replicas: Replicas,
    pub requests: Requests,
    /// The timeouts that share the row for a running timeout.
    pub timeouts: Vec<Timeout>,
    /// The rows below the logs that say something about each record.
    pub notes: Vec<RecordNote>,
    /// Whether a row lists what the consumers have done outside Kafka.
    pub effects: bool,
    /// Whether replicas say why they were elected, or why they could not be.
    pub elections: bool,
    /// Whether each controller says where its metadata log ends.
    pub metadata_logs: bool,
    /// The metrics that have a row, by their short names.
    pub metrics: Vec<&'static str>,
    /// Whether each partition has a row with its line of `--describe`.
    pub describe: bool,
}

/// How the replicas of a partition are drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Replicas {
    /// Each broker has a row.
    #[default]
    Each,
    /// Replication plays no part, so one row has the leaders' logs.
    Collapsed,
    /// The user has opened that row.
    Expanded,
}

impl Replicas {
    /// The state after a press on the row's button.
    #[must_use]
    pub fn toggled(self) -> Replicas {
        match self {
            Replicas::Each => Replicas::Each,
            Replicas::Collapsed => Replicas::Expanded,
            Replicas::Expanded => Replicas::Collapsed,
        }
    }
}

/// The kinds of requests that are drawn with their responses.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Requests {
    /// A follower's fetch.
    pub fetch: bool,
    /// How a follower finds the offset to truncate to.
    pub epoch: bool,
    /// A produce request that is sent again.
    pub retry: bool,
    /// A member's offset commit.
    pub commit: bool,
}

impl Requests {
    #[must_use]
    pub fn of_followers(self) -> bool {
        self.fetch || self.epoch
    }
}

/// A property of records that has a row.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RecordNote {
    Transaction,
    Key,
    Age,
}
