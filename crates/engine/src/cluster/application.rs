//! Checks and carries out the commands for applications.

use std::rc::Rc;

use highwater_protocol::{Offset, PartitionId};

use super::Cluster;
use crate::application::{
    ApplicationCommand, ApplicationRefusal, ApplicationSettings, GroupName, Safeguard, SeekTarget,
};
use crate::client::member::GroupConsumer;
use crate::command::{Command, Node, Produce, Refusal};
use crate::consumer::LogEdge;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::group::GroupConfig;
use crate::group_status::GroupStatus;
use crate::processing::SourceSnapshot;

impl From<ApplicationRefusal> for Refusal {
    fn from(refusal: ApplicationRefusal) -> Refusal {
        Refusal::Application(refusal)
    }
}

fn require(holds: bool, refusal: ApplicationRefusal) -> Result<(), Refusal> {
    if holds { Ok(()) } else { Err(refusal.into()) }
}

impl Cluster {
    fn existing_group(&self, name: &GroupName) -> Result<GroupStatus<'_>, Refusal> {
        Ok(self.group_named(name).ok_or(ApplicationRefusal::NoSuchGroup)?)
    }

    pub(super) fn check_application(&self, command: &ApplicationCommand) -> Result<(), Refusal> {
        use ApplicationCommand as C;
        match command {
            C::AddGroup(name, members, config) => {
                let first = self.existing_group(&None)?.config();
                self.check_partition(config.topic)?;
                require(
                    self.group_named(&Some(Rc::clone(name))).is_none(),
                    ApplicationRefusal::GroupExists,
                )?;
                members.iter().try_for_each(|id| {
                    self.check_member(*id, None)?;
                    let has_run = *id <= first.consumers
                        || self.members()[usize::from(id - 1)].id.process > 0;
                    require(!has_run, ApplicationRefusal::MemberTaken(*id))
                })
            }
            C::SetSafeguard(_, Safeguard::Outbox, _) | C::RefreshMetadata => Ok(()),
            C::SetSafeguard(group, ..) => self.existing_group(group).map(drop),
            C::SetResumeAt(group, level) => require(
                Some(*level) < self.existing_group(group)?.config().queue,
                ApplicationRefusal::QueueTooShort,
            ),
            C::Pause(id) | C::Resume(id) => {
                self.check_member(*id, None)?;
                require(
                    !self.members()[usize::from(id - 1)].reading.is_empty(),
                    ApplicationRefusal::NotAssigned,
                )
            }
            C::Seek(group, partition, target) => {
                self.resolve_seek(group, *partition, *target).map(drop)
            }
            C::TakeSnapshot(group) => {
                let mut partitions = self.existing_group(group)?.partitions();
                require(
                    partitions.all(|id| self.acting_leader(id).is_some()),
                    ApplicationRefusal::NoLeader,
                )
            }
            C::LoadSnapshot(group) => require(
                self.existing_group(group)?.results().snapshot.is_some(),
                ApplicationRefusal::NoSnapshot,
            ),
            C::SetRetention(..) | C::AlterTopic(..) if self.is_headless() => {
                Err(Refusal::NoActiveController)
            }
            C::AlterTopic(topic, changes) => self.check_topic_changes(*topic, changes),
            C::SetRetention(topic, _) | C::CloseGate(topic) | C::OpenGate(topic) => {
                self.check_partition(*topic)
            }
            C::Publish(name, partitions, _) => partitions.iter().try_for_each(|id| {
                // The run needs room for both records.
                self.check(&Command::Produce(Produce {
                    count: 2,
                    ..Produce::new(Rc::clone(name), *id)
                }))
            }),
        }
    }

    pub(super) fn command_application(&mut self, command: &ApplicationCommand) {
        use ApplicationCommand as C;
        match command {
            C::AddGroup(name, members, config) => self.start_group(name, members, **config),
            C::SetSafeguard(group, safeguard, is_on) => {
                let (name, value) = (safeguard.name().into(), is_on.to_string().into());
                self.effects.fact(Fact::ApplicationConfigured { name, value });
                if *safeguard == Safeguard::Outbox {
                    self.group.publisher.has_outbox = *is_on;
                } else {
                    self.configure_members(group, |it| {
                        it.safeguards[*safeguard as usize] = Some(*is_on)
                    });
                }
            }
            C::SetResumeAt(group, level) => {
                let (name, value) = ("resume-at".into(), level.to_string().into());
                self.effects.fact(Fact::ApplicationConfigured { name, value });
                self.configure_members(group, |it| it.resume_at = Some(*level));
            }
            C::Pause(id) => self.at_member(*id, |member, turn| member.set_paused(true, turn)),
            C::Resume(id) => self.at_member(*id, |member, turn| member.set_paused(false, turn)),
            C::Seek(group, partition, target) => {
                for (id, partition, to) in
                    self.resolve_seek(group, *partition, *target).unwrap_or_default()
                {
                    self.at_member(id, |member, turn| member.seek(partition, to, turn));
                }
            }
            C::TakeSnapshot(group) => self.take_snapshot(group),
            C::LoadSnapshot(group) => self.load_snapshot(group),
            C::SetRetention(topic, limit) => self.alter_topic(*topic, &[(*limit).into()]),
            C::AlterTopic(topic, changes) => self.alter_topic(*topic, changes),
            C::CloseGate(topic) => {
                self.group.publisher.gates.insert(*topic, true);
                self.effects.fact(Fact::GateClosed { topic: self.topic_name(*topic) });
            }
            C::OpenGate(topic) => {
                self.group.publisher.gates.insert(*topic, false);
                self.effects.fact(Fact::GateOpened { topic: self.topic_name(*topic) });
                self.release_writes();
            }
            C::RefreshMetadata => {
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.fire(ClientTimer::MetadataTooOld, &mut turn);
                (0..self.group.groups.len()).for_each(|which| self.assign_new_partitions(which));
            }
            C::Publish(name, partitions, acks) => self.publish_event(name, *partitions, *acks),
        }
    }

    pub(super) fn topic_name(&self, id: PartitionId) -> Rc<str> {
        self.config.partition(id).map(|(topic, _)| Rc::clone(&topic.name)).unwrap_or_default()
    }

    fn start_group(&mut self, name: &Rc<str>, members: &[u8], config: GroupConfig) {
        let offsets = self.group_at(0).config().offsets;
        let config = GroupConfig { offsets, ..self.supported(config) };
        let which = self.add_group(Some(Rc::clone(name)), config);
        self.effects.fact(Fact::GroupAdded { group: Rc::clone(name) });
        for id in members {
            let member = &mut self.group.members[usize::from(id - 1)];
            *member = GroupConsumer::new(*id, config, self.controller.controller.image());
            member.group = which;
            member.configure(&self.config, &Some(Rc::clone(name)));
            self.ledger.outside.memberships.insert(*id, which);
            self.at_member(*id, GroupConsumer::start);
        }
    }

    fn configure_members(&mut self, group: &GroupName, change: impl Fn(&mut ApplicationSettings)) {
        let members = self.group_named(group).into_iter().flat_map(GroupStatus::members);
        for id in members.map(|member| member.id.consumer).collect::<Vec<_>>() {
            self.at_member(id, |member, turn| {
                change(&mut member.application);
                member.go_on(turn);
            });
        }
    }

    /// Which member seeks to which offset. The ends of a log are looked up without a request.
    fn resolve_seek(
        &self,
        group: &GroupName,
        only: Option<PartitionId>,
        target: SeekTarget,
    ) -> Result<Vec<(u8, PartitionId, Offset)>, Refusal> {
        let group = self.existing_group(group)?;
        let resolve = |id| {
            let owner = group.owner_of(id).ok_or(ApplicationRefusal::NotAssigned)?;
            let leader = self.acting_leader(id).ok_or(ApplicationRefusal::NoLeader);
            let offset = match target {
                SeekTarget::Offset(offset) => offset,
                SeekTarget::Edge(LogEdge::Earliest) => leader?.log.start(),
                SeekTarget::Edge(LogEdge::Latest) => group.readable_end(&leader?.log),
                SeekTarget::Snapshot => {
                    let snapshot =
                        group.results().snapshot.as_ref().ok_or(ApplicationRefusal::NoSnapshot)?;
                    snapshot.offsets.get(&id).copied().unwrap_or_default()
                }
            };
            Ok((owner.id.consumer, id, offset))
        };
        match only {
            Some(id) => Ok(vec![resolve(id)?]),
            None => group.partitions().map(resolve).collect(),
        }
    }

    fn take_snapshot(&mut self, group: &GroupName) {
        let Some(group) = self.group_named(group) else { return };
        let (which, topic) = (group.index, group.config().topic);
        let end = |id| Some((id, self.acting_leader(id)?.log.high_watermark()));
        let snapshot = SourceSnapshot {
            values: self.source_values(topic),
            offsets: group.partitions().filter_map(end).collect(),
            includes: self
                .published_records(topic)
                .filter(|it| self.ledger.key_of(*it).is_some())
                .collect(),
        };
        self.effects.fact(Fact::SnapshotTaken { keys: snapshot.values.len() as u32 });
        self.ledger.outside.groups[which].snapshot = Some(Rc::new(snapshot));
    }

    fn load_snapshot(&mut self, group: &GroupName) {
        let Some(which) = self.group_named(group).map(|group| group.index) else { return };
        let results = &mut self.ledger.outside.groups[which];
        let Some(snapshot) = &results.snapshot else { return };
        results.cache = snapshot.values.clone();
        for record in &snapshot.includes {
            results.restored.insert(*record);
        }
        self.effects.fact(Fact::SnapshotLoaded { keys: results.cache.len() as u32 });
    }
}
