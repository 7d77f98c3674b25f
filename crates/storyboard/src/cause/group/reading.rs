//! One record's way through one consumer group.

use highwater_engine::group::OffsetCommit;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::{Event, Fact};
use highwater_protocol::{Offset, RecordId};
use highwater_scenario::Timeline;

use super::GroupDecision;
use crate::cause::{Decision, DecisionKind};
use crate::faults::member_of;
use crate::write::Write;

pub(super) struct Reading<'a> {
    pub(super) write: Write<'a>,
    /// The group at the end of the run.
    pub(super) group: GroupStatus<'a>,
    pub(super) offset: Offset,
}

impl<'a> Reading<'a> {
    pub(super) fn new(write: Write<'a>, group: GroupStatus<'a>) -> Option<Reading<'a>> {
        Some(Reading { offset: write.offsets().last()?, write, group })
    }

    pub(super) fn of_record(
        run: &'a Timeline,
        group: GroupStatus<'a>,
        record: RecordId,
    ) -> Option<Reading<'a>> {
        Reading::new(Write::of_record(run, record)?, group)
    }

    /// The same record and group in another run.
    pub(super) fn in_run(&self, run: &'a Timeline) -> Option<Reading<'a>> {
        Reading::new(self.write.in_run(run)?, run.last().group_named(self.group.name())?)
    }

    /// The events of the group's consumers, each with its consumer, without those of other partitions.
    pub(super) fn events(&self) -> impl DoubleEndedIterator<Item = (u8, &'a Event)> {
        self.write.run.events().filter_map(|event| {
            let member = member_of(&event.fact)?;
            let is_meant = self.group.members().any(|own| own.id.consumer == member)
                && event.fact.partition().is_none_or(|id| id == self.write.batch.partition);
            is_meant.then_some((member, event))
        })
    }

    pub(super) fn find(&self, is_meant: &dyn Fn(&Fact) -> bool) -> Option<(u8, &'a Event)> {
        self.events().find(|(_, event)| is_meant(&event.fact))
    }

    /// The event in which the record has its effect for the `nth` time.
    pub(super) fn processed(&self, nth: u32) -> Option<(u8, &'a Event)> {
        self.find(&|fact| matches!(*fact, Fact::WorkDone { offset, times, .. } if (offset, times) == (self.offset, nth)))
    }

    /// The append of the first commit past the record. A consumer that crashes never gets the response.
    pub(super) fn commit(&self) -> Option<(u8, &'a Event)> {
        self.write.run.events().find_map(|event| {
            let commit = self.commit_in(event)?;
            (commit.offset > self.offset).then_some((commit.by, event))
        })
    }

    /// The group's commit for the record's partition that an event appends, if it takes effect.
    pub(super) fn commit_in(&self, event: &Event) -> Option<&'a OffsetCommit> {
        let Fact::Appended { batch, .. } = event.fact else { return None };
        let ledger = self.write.run.last().ledger();
        let batch = ledger.batch(batch);
        let commit = ledger.commit_in(batch.first)?;
        let is_own = commit.partition == self.write.batch.partition
            && self.group.members().any(|member| member.id.consumer == commit.by);
        (is_own && batch.committed_at.is_some()).then_some(commit)
    }

    pub(super) fn is_poll(&self, fact: &Fact) -> bool {
        matches!(*fact, Fact::Polled { from, to, .. } if (from..to).contains(&self.offset))
    }

    pub(super) fn decided_at(&self, position: usize, kind: GroupDecision) -> Decision {
        Decision {
            group: Some(self.group.name().clone()),
            ..Decision::about(&self.write, position, DecisionKind::Group(kind))
        }
    }

    /// A consumer's decision in an event.
    pub(super) fn decided(
        &self,
        (member, event): (u8, &Event),
        kind: fn(u8) -> GroupDecision,
    ) -> Option<Decision> {
        Some(self.decided_at(self.write.run.position_of(event.id)?, kind(member)))
    }
}
