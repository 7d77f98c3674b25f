//! What an operator can do to a partition, each with the command for a real cluster.

mod cluster;
mod features;

use highwater_engine::application::ApplicationCommand;
use highwater_engine::command::Election;
use highwater_engine::{Cluster, Command, PartitionId, Refusal};
use highwater_kafka_output::{commands, topics};
use highwater_messages::{Lang, Locale, menus as words};
use highwater_protocol::BrokerList;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::isr::BrokerStanding;
use highwater_scenario::own_cluster::PARTITIONS_MAX;

use crate::actions::Action;

/// One operation at a moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// Names it in the page, in every language.
    pub id: &'static str,
    /// The text of its button.
    pub label: String,
    /// What to know before it, or why it can't be done now.
    pub hint: String,
    /// What it does; `None` if the cluster would refuse it.
    pub action: Option<Action>,
    /// The lines for a shell, where Kafka has a tool for it.
    pub shell: Option<String>,
}

/// The operations on one partition and its topic.
#[derive(Clone, Copy)]
pub struct Operations<'a> {
    /// The cluster at the moment that is shown.
    pub cluster: &'a Cluster,
    /// The partition.
    pub partition: PartitionId,
    /// The language.
    pub lang: Lang,
}

impl Operations<'_> {
    /// Says which release the commands are for.
    #[must_use]
    pub fn release_note(self) -> String {
        words::operate_tools(self.lang, commands::release_of(self.cluster.kafka()))
    }

    /// The command that describes the topics, and what it prints.
    #[must_use]
    pub fn description(self) -> (String, String) {
        let topic = self.cluster.config().partition(self.partition).map_or("", |(it, _)| &it.name);
        (
            commands::describe(self.cluster.kafka(), topic),
            topics::describe_where(self.cluster, |name| name == topic),
        )
    }

    /// A preferred and an unclean election.
    #[must_use]
    pub fn elections(self) -> [Operation; 2] {
        let (lang, elect) = (self.lang, |kind| Command::Elect(self.partition, kind));
        [
            self.operation(
                "elect-preferred",
                words::operate_preferred(lang),
                words::operate_preferred_hint(lang),
                elect(Election::Preferred),
            ),
            self.operation(
                "elect-unclean",
                words::operate_unclean(lang),
                words::operate_unclean_hint(lang),
                elect(Election::Unclean),
            ),
        ]
    }

    /// A reassignment to these replicas, and the cancellation of one that is in progress.
    #[must_use]
    pub fn reassignment(self, replicas: BrokerList) -> Vec<Operation> {
        let (lang, id) = (self.lang, self.partition);
        let is_new = self.cluster.registration(id).is_some_and(|it| it.replicas != replicas)
            && !replicas.is_empty();
        let down =
            replicas.iter().filter(|it| self.cluster.standing(**it) == BrokerStanding::Fenced);
        let down: Vec<String> = down.map(|it| Locale::of(lang, self.cluster).id(*it)).collect();
        let hint = match self.cluster.registration(id) {
            _ if is_new && !down.is_empty() => words::plan_names_down(lang, down.join(", ")),
            Some(now) if (1..now.replicas.len()).contains(&replicas.len()) => {
                let (fewer, min) = (
                    words::operate_fewer_replicas(lang, replicas.len()),
                    self.cluster.min_insync_replicas(id),
                );
                match replicas.len() < min.into() {
                    true => format!("{fewer} {}", words::operate_below_minimum(lang, min)),
                    false => fewer,
                }
            }
            _ => words::operate_reassign_hint(lang),
        };
        let command = Command::Reassign(id, replicas);
        let mut reassign = self.operation("reassign", words::operate_reassign(lang), hint, command);
        reassign.action.take_if(|_| !is_new);
        let cancel = || {
            self.operation(
                "cancel",
                words::operate_cancel(lang),
                String::new(),
                Command::CancelReassignment(id),
            )
        };
        [reassign].into_iter().chain(self.cluster.is_reassigning(id).then(cancel)).collect()
    }

    /// One more partition, if the run has room for it or its cluster `is_changeable`. Then the refresh that finds it.
    #[must_use]
    pub fn growth(self, is_changeable: bool) -> Vec<Operation> {
        let (cluster, lang) = (self.cluster, self.lang);
        let partitions: Vec<_> = cluster.topic_partitions(self.partition).collect();
        let command = Command::Grow(self.topic(), partitions.len() as u32 + 1);
        let needs_room = matches!(cluster.check(&command), Err(Refusal::NoRoom(_)));
        let mut grow = self.operation(
            "grow",
            words::operate_grow(lang),
            words::operate_grow_hint(lang),
            command.clone(),
        );
        if needs_room && is_changeable && partitions.len() < PARTITIONS_MAX.into() {
            (grow.hint, grow.action) =
                (words::operate_grow_hint(lang), Some(Action::Extend(command)));
        }
        let is_unknown =
            partitions.iter().any(|id| cluster.producer().metadata.leader(*id).is_none());
        let refresh = Operation {
            id: "refresh",
            label: words::operate_refresh(lang),
            hint: String::new(),
            action: Some(Action::Do(Command::Application(ApplicationCommand::RefreshMetadata))),
            shell: None,
        };
        [grow]
            .into_iter()
            .chain((is_unknown && cluster.producer().is_up()).then_some(refresh))
            .collect()
    }

    /// Another `min.insync.replicas`, and the other value of `unclean.leader.election.enable`.
    #[must_use]
    pub fn settings(self, min_isr: u8) -> [Operation; 2] {
        let (lang, topic) = (self.lang, self.topic());
        let label = words::operate_set(lang, format!("min.insync.replicas={min_isr}"));
        let command = Command::SetMinInsyncReplicas(topic, min_isr);
        let mut partitions =
            self.cluster.topic_partitions(topic).filter_map(|id| self.cluster.registration(id));
        let is_risky =
            self.cluster.kafka().has_elr() && partitions.any(|it| it.isr.len() < it.replicas.len());
        let hint = if is_risky {
            words::operate_set_clears_elr(lang)
        } else {
            words::operate_set_hint(lang)
        };
        let minimum = self.operation("set-min-isr", label, hint, command);
        let enables =
            self.cluster.unclean_election(self.partition) != Some(UncleanElection::Enabled);
        let value = if enables { UncleanElection::Enabled } else { UncleanElection::Disabled };
        let label = words::operate_set(lang, format!("unclean.leader.election.enable={enables}"));
        [
            minimum,
            self.operation(
                "set-unclean",
                label,
                String::new(),
                Command::SetUncleanElection(topic, value),
            ),
        ]
    }

    /// The first partition of the topic, which names it.
    fn topic(self) -> PartitionId {
        self.cluster.topic_partitions(self.partition).next().unwrap_or(self.partition)
    }

    fn operation(
        self,
        id: &'static str,
        label: String,
        hint: String,
        command: Command,
    ) -> Operation {
        let (cluster, lang) = (self.cluster, self.lang);
        let shell = commands::of(cluster, &command);
        match cluster.check(&command) {
            Err(refusal) => Operation {
                id,
                label,
                hint: Locale::of(lang, cluster).refusal(&refusal),
                action: None,
                shell,
            },
            Ok(()) => {
                let hint = if shell.is_some() {
                    hint
                } else {
                    words::operate_no_tool(lang, commands::release_of(cluster.kafka()))
                };
                Operation { id, label, hint, action: Some(Action::Do(command)), shell }
            }
        }
    }
}
