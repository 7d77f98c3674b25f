//! What the producer does during an outage: it avoids partitions, or blocks.

use highwater_engine::Cluster;
use highwater_engine::traffic;
use highwater_messages::{Lang, assessment, capacity as words};
use highwater_scenario::outcome::BlockedBy;
use serde::{Deserialize, Serialize};

use super::{Assessment, Measure, short_duration};

/// How traffic to a topic with several partitions has chosen among them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Partitioning {
    /// The partitions of the topic.
    pub partitions: u32,
    pub choice: Choice,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Choice {
    /// By so many keys.
    Keys(u32),
    /// The records have no keys, and have gone to every partition.
    InTurn,
    /// The records have no keys, and have avoided a partition that took no writes.
    Avoiding,
}

impl Partitioning {
    /// Of the first traffic to such a topic.
    pub(super) fn of(state: &Cluster) -> Option<Partitioning> {
        state.traffic().plans().find_map(|plan| {
            let partitions = state.topic_partitions(plan.traffic.partition).count() as u32;
            let choice = match plan.partitioning.filter(|_| partitions > 1)? {
                traffic::Partitioning::Keys(count) => Choice::Keys(count),
                _ if state.traffic().has_avoided_partition() => Choice::Avoiding,
                _ => Choice::InTurn,
            };
            Some(Partitioning { partitions, choice })
        })
    }

    pub(super) fn keys(self) -> u32 {
        if let Choice::Keys(count) = self.choice { count } else { 0 }
    }
}

impl Assessment {
    /// Adds to a clause about an outage of writes what the records have done, if other partitions kept working.
    #[must_use]
    pub fn with_partitioning(&self, clause: String, lang: Lang) -> String {
        let (Some(stopped @ 1..), Some(Partitioning { partitions, choice })) =
            (self.stopped_partitions, self.partitioning)
        else {
            return clause;
        };
        if stopped >= partitions {
            return clause;
        }
        let records = match choice {
            Choice::Keys(_) => words::keys_wait(lang),
            Choice::Avoiding if self.outcome.blocked.is_none() => words::keyless_avoid(lang),
            Choice::Avoiding | Choice::InTurn => words::keyless_wait(lang),
        };
        assessment::join(lang, [words::on_partitions(lang, clause, stopped, partitions), records])
    }

    /// The clause of a measure that follows from a blocked `send()`; `None` for a measure of something else.
    pub(super) fn describe_block(&self, measure: Measure, lang: Lang) -> Option<String> {
        let writes = || assessment::writes(lang, self.amount(measure));
        Some(match (measure, self.outcome.blocked) {
            (Measure::Blocked, _) if self.number(measure) == 0 => words::never_blocks(lang),
            (Measure::Blocked, Some(blocked)) => {
                // Writes are simulated a second at a time.
                let after = short_duration(lang, blocked.after.max(1_000));
                match blocked.cause {
                    BlockedBy::NoMetadata => words::blocks_without_metadata(lang, after),
                    BlockedBy::Ack => words::awaits_each_ack(lang),
                    BlockedBy::Outage if self.partitioning.is_some() => {
                        words::blocks_all(lang, after)
                    }
                    BlockedBy::Outage | BlockedBy::SlowReplica => words::blocks(lang, after),
                }
            }
            (Measure::SourceWait, _) if self.number(measure) == 0 => words::none_in_source(lang),
            (Measure::SourceWait, _) => {
                words::waits_in_source(lang, short_duration(lang, self.number(measure)))
            }
            (Measure::NeverSent, _) if self.number(measure) == 0 => words::all_sent(lang),
            (Measure::Expired, _) if self.number(measure) == 0 => words::none_expired(lang),
            (Measure::SendTimeouts, _) if self.number(measure) == 0 => words::no_send_timeout(lang),
            (Measure::Expired, _) => words::bytes_expired(lang, writes()),
            (Measure::NeverSent, _) => words::bytes_never_sent(lang, writes()),
            (Measure::SendTimeouts, _) if self.number(measure) == 1 => {
                words::one_send_timeout(lang)
            }
            (Measure::SendTimeouts, _) => {
                words::many_send_timeouts(lang, self.figure(measure, lang))
            }
            _ => return None,
        })
    }
}
