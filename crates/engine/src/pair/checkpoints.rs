//! MirrorMaker's periodic tasks: its position, the group's offsets, and topics. The rules are in `highwater_protocol::mirror`.

use highwater_protocol::mirror::OffsetPair;
use highwater_protocol::{ErrorCode, Offset, PartitionId};

use super::state::{Pair, PairTurn, PeriodicTask, Process, Task};
use crate::application::TopicChange;
use crate::command::Command;
use crate::event::Fact;
use crate::group::OffsetCommit;
use crate::ids::BatchId;
use crate::ledger::{Append, ProduceOutcome};
use crate::mirror::Site;

impl PairTurn<'_> {
    pub(super) fn run_periodic_tasks(&mut self) {
        for task in PeriodicTask::ALL {
            if self.source.now < self.maker.due[task as usize]
                || self.maker.process != Process::Running
            {
                continue;
            }
            self.maker.due[task as usize] = self.source.now + task.interval(&self.maker.config);
            let indexes = 0..self.maker.tasks.len();
            match task {
                PeriodicTask::SyncGroupOffsets => {
                    indexes.for_each(|it| _ = self.sync_group_offset(it))
                }
                PeriodicTask::EmitCheckpoints => {
                    indexes.for_each(|it| _ = self.emit_checkpoint(it))
                }
                PeriodicTask::StorePosition => self.store_positions(),
                PeriodicTask::RefreshTopics => self.refresh_topics(),
            }
        }
    }

    /// Positions are stored in the target.
    pub(super) fn store_positions(&mut self) {
        if !self.view().reaches(Site::Target) {
            return;
        }
        for index in 0..self.maker.tasks.len() {
            let Task { partition, ref mut memory, ref mut stored, .. } = self.maker.tasks[index];
            memory.unsent_syncs.extend(memory.sync_writer.flush());
            if let Some(offset) = memory.sync_writer.position()
                && stored.replace(offset) != Some(offset)
            {
                self.announce(Fact::MirrorPositionStored { partition, offset });
            }
        }
    }

    /// Offset syncs are stored in the source.
    pub(super) fn send_syncs(&mut self) {
        if self.view().reaches(Site::Source) {
            for task in self.maker.tasks.iter_mut().filter(|it| !it.memory.unsent_syncs.is_empty())
            {
                task.memory.unsent_syncs.drain(..).for_each(|it| task.syncs.add(it));
            }
        }
    }

    fn emit_checkpoint(&mut self, index: usize) -> Option<()> {
        let new = self.view().next_checkpoint(&self.maker.tasks[index])?;
        let partition = self.maker.tasks[index].partition;
        self.maker.tasks[index].checkpoint = Some(new);
        self.announce(Fact::CheckpointEmitted {
            partition,
            source: new.source,
            target: new.target,
        });
        Some(())
    }

    fn sync_group_offset(&mut self, index: usize) -> Option<()> {
        let task @ Task { partition, .. } = &self.maker.tasks[index];
        let (offset, offsets) =
            (self.view().next_group_sync(task)?, self.target.config.group?.offsets);
        let coordinator = self.view().target_leader(offsets)?;
        let commit = OffsetCommit { partition: *partition, offset, by: 1 };
        let batch = self.target.ledger.open_commit(
            &self.target.config.partition_name(*partition),
            commit,
            offsets,
        )?;
        self.target.ledger.mark_external(batch);
        self.target.write_external(coordinator, (batch, 1), None, &mut self.out[1]);
        Some(())
    }

    pub(super) fn finish_group_sync(&mut self, batch: BatchId, append: Option<Append>) {
        let ledger = &mut self.target.ledger;
        match ledger.outside.commits.get(&batch).filter(|_| append.is_some()) {
            Some(&OffsetCommit { partition, offset, .. }) => {
                ledger.acknowledge(batch, append, self.target.now);
                self.announce(Fact::GroupOffsetSynced { partition, offset });
            }
            None => {
                ledger.batch_mut(batch).outcome =
                    ProduceOutcome::Unknown(ErrorCode::CoordinatorNotAvailable)
            }
        }
    }

    /// Creates new topics and partitions in the target, and copies changed settings of their logs. What the target refuses is tried next time.
    pub(super) fn refresh_topics(&mut self) {
        if !Site::ALL.into_iter().all(|it| self.view().reaches(it)) {
            return;
        }
        for partition in Vec::from_iter(
            self.source.partitions().filter(|id| !self.source.config.is_internal(*id)),
        ) {
            for command in self.view().topic_changes(partition) {
                _ = self.target.submit(&command, &mut self.out[1]);
            }
            if self.view().task(partition).is_none() {
                self.maker.tasks.push(Task::new(partition));
            }
        }
    }
}

impl Pair<'_> {
    /// The checkpoint that a task would emit now.
    pub(super) fn next_checkpoint(self, task: &Task) -> Option<OffsetPair> {
        self.source
            .serving_leader(self.source.config.group?.offsets)
            .filter(|_| self.reaches(Site::Source))?;
        let new = task.syncs.translate(self.source.committed(task.partition)?)?;
        new.replaces(task.checkpoint).then_some(new)
    }

    /// The offset that a task would commit for the group in the target now.
    pub(super) fn next_group_sync(self, task: &Task) -> Option<Offset> {
        let checkpoint = task.checkpoint.filter(|_| self.config().settings.syncs_group_offsets)?;
        self.target_leader(self.target.config.group?.offsets)?;
        let has_members = !self.target.group().members.is_empty();
        checkpoint
            .is_to_commit(self.target.committed(task.partition), has_members)
            .then_some(checkpoint.target)
    }

    /// Whether the next refresh would change the target or add a task.
    pub(super) fn has_topic_changes(self) -> bool {
        let mut mirrored =
            self.source.partitions().filter(|id| !self.source.config.is_internal(*id));
        Site::ALL.into_iter().all(|site| self.reaches(site))
            && mirrored.any(|id| self.task(id).is_none() || !self.topic_changes(id).is_empty())
    }

    fn topic_changes(self, topic: PartitionId) -> Vec<Command> {
        let [Some((_, 0)), Some(_)] =
            [&self.source, &self.target].map(|it| it.config.partition(topic))
        else {
            return Vec::new();
        };
        let [partitions, known] =
            [&self.source, &self.target].map(|it| it.topic_partitions(topic).count() as u32);
        let settings = self.target.log_config(topic).changes_to(self.source.log_config(topic));
        let settings =
            Vec::from_iter(settings.map(|(setting, value)| TopicChange::Log(setting, value)));
        // Total limits are valid in any order, and keep their own commands. Other settings can depend on each other.
        let separate: Option<Vec<_>> =
            settings.iter().map(|change| change.own_command(topic)).collect();
        let changes = [
            (
                known == 0,
                Command::CreateTopic {
                    topic,
                    partitions,
                    replication_factor: self.maker.config.settings.replication_factor,
                },
            ),
            ((1..partitions).contains(&known), Command::Grow(topic, partitions)),
        ];
        changes
            .into_iter()
            .filter_map(|(is_needed, command)| is_needed.then_some(command))
            .chain(separate.unwrap_or_else(|| vec![Command::alter_topic(topic, settings)]))
            .collect()
    }
}
