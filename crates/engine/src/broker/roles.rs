//! What a broker does when newer metadata reaches it: it leads, follows, and lets go of copies.
//!
//! What metadata makes of a copy is decided in `highwater_protocol::replica`.

use std::rc::Rc;

use highwater_protocol::controller::MetadataRecord;
use highwater_protocol::lag::FetchTimes;
use highwater_protocol::recovery::LogDir;
use highwater_protocol::replica::{PartitionMetadata, Replica, Role, RoleChange};
use highwater_protocol::{BrokerId, PartitionId};

use super::state::{Broker, Fetcher, Process};
use crate::command::Node;
use crate::event::Fact;
use crate::network::{Message, MetadataUpdate};
use crate::turn::{Turn, wall_clock};

impl Broker {
    /// Newer metadata: copies that are no longer to be kept go, then come leaders, then followers, then fetching goes on.
    pub(super) fn on_metadata(&mut self, update: &MetadataUpdate, turn: &mut Turn<'_>) {
        let newest = update.since + update.records.len() as u32;
        if newest <= self.image.offset && !self.starts_fresh {
            return;
        }
        let has_settings = update.records.iter().any(|it| {
            matches!(it, MetadataRecord::Config { .. } | MetadataRecord::ClusterMinIsr(_))
        });
        update.apply_to(Rc::make_mut(&mut self.image));
        let fresh = std::mem::take(&mut self.starts_fresh);
        turn.fact(Fact::MetadataApplied { broker: self.id });
        self.drop_copies(turn);
        let image = Rc::clone(&self.image);
        let own = image.existing().filter(|(_, known)| known.replicas.contains(&self.id));
        let (led, followed): (Vec<_>, Vec<_>) =
            own.partition(|(_, known)| known.leader == Some(self.id));
        for (partition, known) in led.into_iter().chain(followed) {
            self.apply(partition, PartitionMetadata::of(known), has_settings, turn);
        }
        if update.records.iter().any(|record| matches!(record, MetadataRecord::FeatureLevels(_))) {
            self.report_offline_replicas(turn);
        }
        if fresh {
            turn.send(Node::Controller, Message::Heartbeat(self.heartbeat()));
        }
        self.pump_all(turn);
    }

    fn apply(
        &mut self,
        partition: PartitionId,
        metadata: PartitionMetadata<'_>,
        comes_with_settings: bool,
        turn: &mut Turn<'_>,
    ) {
        let (id, kafka) = (self.id, turn.kafka());
        let is_stopping = self.process == Process::ShuttingDown;
        self.replicas.get_or_insert_with(partition, || Rc::new(Replica::new(id)));
        turn.hosts.place(id, partition);
        if turn.hosts.is_offline(id, partition) {
            return;
        }
        let Some(replica) = self.replica_mut(partition) else { return };
        if replica.knows(metadata) {
            if !kafka.holds_high_watermark_on_settings() {
                self.look_again(partition, turn);
            }
            return;
        }
        let was_leader = replica.leadership().is_some();
        if is_stopping && metadata.leader != Some(id) {
            replica.stand_by(metadata);
            if was_leader {
                self.stop_leading(partition, turn);
            }
            return;
        }
        match replica.apply(metadata, kafka) {
            RoleChange::Stale | RoleChange::FollowerContinues => {}
            change @ RoleChange::LeaderOfNewEpoch { .. } => {
                self.start_leading(partition, &change, turn);
            }
            RoleChange::LeaderContinues => {
                self.forget_removed_followers(partition);
                // Kafka applies a partition's change before a setting that comes with it.
                let waits_for_setting =
                    comes_with_settings && kafka.holds_high_watermark_on_settings();
                if !waits_for_setting && !kafka.holds_high_watermark_on_shrink() {
                    self.look_again(partition, turn);
                }
            }
            RoleChange::FollowerStarts { cut } => {
                self.start_following(partition, turn);
                if was_leader {
                    self.stop_leading(partition, turn);
                } else {
                    self.wake_consumers(partition, turn);
                }
                if let Some(cut) = cut {
                    self.note_cut(partition, cut, turn);
                }
                if self.replica(partition).is_some_and(|copy| copy.begins_settled(kafka)) {
                    self.settle(partition, turn);
                }
            }
        }
    }

    /// Another ISR, or a change of other brokers' standing or of a setting, may matter to a leader.
    fn look_again(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        if self.leads(partition) {
            self.advance_high_watermark(partition, turn);
            self.complete_produce(partition, turn);
        }
    }

    /// What is remembered of replicas that are no longer assigned goes.
    fn forget_removed_followers(&mut self, partition: PartitionId) {
        let leadership = self.replica(partition).and_then(Replica::leadership);
        let remotes = leadership.map_or(&[][..], |leadership| &leadership.remotes);
        let known: Vec<BrokerId> = remotes.iter().map(|remote| remote.id).collect();
        self.fetch_times.retain(|(p, follower), _| *p != partition || known.contains(follower));
    }

    fn start_leading(&mut self, partition: PartitionId, change: &RoleChange, turn: &mut Turn<'_>) {
        let now = wall_clock(turn.now);
        self.settled.remove(&partition);
        self.find_log_start(partition, turn);
        let Some(replica) = self.replica(partition) else { return };
        let Some(leadership) = replica.leadership() else { return };
        let (log_end, high_watermark) = (replica.log.end(), replica.log.high_watermark());
        let epoch = replica.leader_epoch.unwrap_or_default();
        let remotes = leadership.remotes.iter();
        let fresh: Vec<(BrokerId, FetchTimes)> = remotes
            .filter_map(|remote| {
                Some((remote.id, replica.times_at_election(remote.id, change, now)?))
            })
            .collect();
        for (follower, times) in fresh {
            self.fetch_times.insert((partition, follower), times);
        }
        let broker = self.id;
        turn.fact(Fact::BecameLeader { partition, broker, epoch, log_end, high_watermark });
        self.look_again(partition, turn);
        // Fetches of the old epoch are parked with the old epoch; they are refused now.
        self.wake_fetches(partition, turn);
    }

    fn start_following(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        self.settled.remove(&partition);
        self.delayed.remove(&partition);
        let Some(replica) = self.replica(partition) else { return };
        let leader = replica.following().and_then(|following| following.leader);
        let (epoch, log_end) = (replica.leader_epoch.unwrap_or_default(), replica.log.end());
        if let Some(leader) = leader {
            // A new fetcher does not inherit an old one's back-off.
            let fetcher = self.fetchers.get_or_insert_with(leader, || Fetcher::Idle);
            if matches!(fetcher, Fetcher::BackOff(_)) {
                *fetcher = Fetcher::Idle;
            }
        }
        turn.fact(Fact::BecameFollower { partition, broker: self.id, leader, epoch, log_end });
    }

    /// Lets go of everything that waited for this broker's leadership.
    pub(super) fn stop_leading(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        self.fetch_times.retain(|(p, _), _| *p != partition);
        self.complete_produce(partition, turn);
        self.wake_consumers(partition, turn);
        self.wake_fetches(partition, turn);
    }

    /// Deletes the copies that the metadata no longer gives this broker.
    fn drop_copies(&mut self, turn: &mut Turn<'_>) {
        let is_kept = |partition: &PartitionId| {
            let known = self.image.partition(*partition);
            known.is_some_and(|known| known.replicas.contains(&self.id))
        };
        let dropped: Vec<PartitionId> =
            self.replicas.keys().filter(|partition| !is_kept(partition)).copied().collect();
        for partition in dropped {
            self.drop_copy(partition, turn);
        }
    }

    /// The log directories are gone, and with them everything that was in them: the next process finds an empty one.
    pub(crate) fn replace_disk(&mut self, turn: &mut Turn<'_>) {
        self.disk.log_dir = LogDir::Unmarked;
        turn.hosts.faults.retain(|(id, _), _| *id != self.id);
        turn.hosts.storage.deleted.retain(|it| it.dir.0 != self.id);
        turn.hosts.new_disks.insert(self.id, self.incarnation);
        let partitions: Vec<PartitionId> = self.replicas.keys().copied().collect();
        for partition in partitions {
            self.drop_copy(partition, turn);
        }
    }

    fn drop_copy(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let led = self.leads(partition);
        if let Some(replica) = self.replica_mut(partition) {
            replica.role = Role::Idle;
        }
        turn.fact(Fact::CopyDeleted { partition, broker: self.id });
        if led {
            self.stop_leading(partition, turn);
        }
        self.replicas.remove(&partition);
        self.wake_consumers(partition, turn);
        let was_offline = turn.hosts.is_offline(self.id, partition);
        turn.hosts.dirs.remove(&(self.id, partition));
        if was_offline {
            self.report_offline_replicas(turn);
        }
        self.delayed.remove(&partition);
        self.settled.remove(&partition);
        self.lag.remove(&partition);
        self.producers.remove(&partition);
        self.disk.cleaned.remove(&partition);
        self.disk.high_watermarks.remove(&partition);
    }
}
