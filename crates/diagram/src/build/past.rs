//! Adds to a snapshot what only the events of its run can tell, and the rows that the run's focus asks for.

mod exchanges;
mod panels;

use highwater_engine::event::{Event, Fact};
use highwater_engine::timeouts::RunningTimeout;
use highwater_engine::{Cluster, EventId, PartitionId};
use highwater_protocol::control::PreviousShutdown;
use highwater_protocol::{BrokerId, BrokerSet};

use super::{consumers, records};
use crate::application::SceneSnapshot;
use crate::focus::{Focus, Requests};
use crate::model::MembershipView;

/// At most so many facts of either kind are looked at. They cover far more records than a picture can show.
const FACTS_MAX: usize = 2_000;

/// Facts before a position, the newest first.
#[derive(Default)]
pub(super) struct Past<'a> {
    /// Every fact since the previous moment.
    pub(super) recent: Vec<&'a Fact>,
    /// The facts of the whole run that leave a mark.
    pub(super) lasting: Vec<&'a Fact>,
}

impl<'a> Past<'a> {
    fn new(events: &mut dyn Iterator<Item = &'a Event>, since: EventId, needs_all: bool) -> Self {
        let mut past = Past::default();
        for event in events {
            let is_recent = since <= event.id && past.recent.len() < FACTS_MAX;
            if is_recent {
                past.recent.push(&event.fact);
            } else if !needs_all || FACTS_MAX <= past.lasting.len() {
                break;
            }
            if leaves_mark(&event.fact) {
                past.lasting.push(&event.fact);
            }
        }
        past
    }
}

fn leaves_mark(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::Polled { .. }
            | Fact::WorkDone { .. }
            | Fact::WorkFailed { .. }
            | Fact::PutAside { .. }
            | Fact::ReadsOn { .. }
            | Fact::PositionReset { .. }
            | Fact::MemberStopped { .. }
            | Fact::Registered { .. }
    )
}

impl SceneSnapshot {
    /// Completes the snapshot of a cluster with the events that led to it, the newest first. Those from `since` on have
    /// happened after the previous moment.
    #[must_use]
    pub fn with_past(
        mut self,
        cluster: &Cluster,
        focus: &Focus,
        events: &mut dyn Iterator<Item = &Event>,
        since: EventId,
    ) -> SceneSnapshot {
        let has_groups = cluster.groups().next().is_some();
        let needs_events = has_groups || focus.elections || focus.requests != Requests::default();
        let past = if needs_events {
            Past::new(events, since, has_groups || focus.elections)
        } else {
            Past::default()
        };
        if has_groups {
            self.consumers = consumers::of(cluster, &self.spans, &past);
        }
        if let [only] = &self.scene.partitions[..] {
            let partition = PartitionId(only.id);
            self.exchanges = exchanges::of(cluster, partition, focus.requests, &past);
            self.known_ends = exchanges::known_ends(cluster, partition);
        }
        let timeouts = focus.timeouts.iter().flat_map(|kind| cluster.running_timeouts(*kind));
        self.timeouts = timeouts.collect();
        if !focus.notes.is_empty() {
            self.records = records::properties(cluster, &self.scene);
        }
        if focus.elections {
            self.note_elections(cluster, &past);
        }
        self.has_missed_restart =
            past.recent.iter().any(|fact| matches!(fact, Fact::RestartUnnoticed { .. }));
        self.panels.extend(panels::of(cluster, focus, &past));
        self
    }

    /// Shows another timeout if none is running.
    #[must_use]
    pub fn or_timeout(mut self, other: impl FnOnce() -> Option<RunningTimeout>) -> SceneSnapshot {
        if self.timeouts.is_empty() {
            self.timeouts.extend(other());
        }
        self
    }

    /// Adds a row for a script's stop conditions, each with whether it holds.
    #[must_use]
    pub fn with_stop_conditions(mut self, conditions: Vec<(String, bool)>) -> SceneSnapshot {
        self.panels.extend(panels::of_stop_conditions(conditions));
        self
    }

    fn note_elections(&mut self, cluster: &Cluster, past: &Past<'_>) {
        for fact in past.recent.iter().rev() {
            if let Fact::LeaderElected { partition, leader, from, .. } = fact {
                self.elections.insert(partition.0, (leader.0, *from));
            }
        }
        let was_unclean = |id: BrokerId| {
            let registration = past.lasting.iter().find_map(|fact| match fact {
                Fact::Registered { broker, previous, .. } if *broker == id => Some(*previous),
                _ => None,
            });
            registration == Some(PreviousShutdown::Unclean)
        };
        // Only a controller with ELR learns how a broker had stopped.
        let outsiders = self.scene.brokers.iter().filter(|broker| {
            cluster.kafka().has_elr()
                && !broker.process.is_down()
                && broker.lanes.iter().any(|lane| lane.membership == MembershipView::Outside)
        });
        let ids = outsiders.map(|broker| BrokerId(broker.id));
        self.unclean_shutdowns = BrokerSet::from_iter(ids.filter(|id| was_unclean(*id)));
    }
}
