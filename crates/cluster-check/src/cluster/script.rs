//! A finding as a scenario: the commands of its simulation, with the user's names.

use std::collections::BTreeSet;

use highwater_assessment::danger::Writes;
use highwater_engine::command::{Node, Produce};
use highwater_engine::config::Preload;
use highwater_engine::{Command, PartitionId, Stop};
use highwater_messages::{Lang, before as text};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Generation, KafkaVersion, LeaderEpoch};
use highwater_scenario::condition::{Claim, Condition, Polarity, RecordRef};
use highwater_scenario::model::{ClusterSetup, Scenario, Statement};
use highwater_scenario::{Action, Generations, Text, TopicSetup};

use super::effects::Stage;
use super::groups::{Example, Group};
use super::{Analysis, Effect, Risk};
use crate::own_cluster::MAX_VOTERS;
use crate::play::{FLUSHED, Play, Step};

/// The script of a finding. Its simulation numbers brokers in replica order, and a scenario in the order of their ids.
struct Script {
    lang: Lang,
    /// The scenario's broker for each one of the simulation.
    brokers: Vec<BrokerId>,
    statements: Vec<Statement>,
}

impl Analysis {
    /// A scenario that plays a finding on one of its partitions and ends by expecting it. The index is that in the report.
    ///
    /// If commands alone don't lead to the finding, the scenario shows the partition and says so. `None` for a quorum that
    /// no scenario can have, or whose lagging voters are unknown.
    #[must_use]
    pub fn scenario(&self, finding: usize, lang: Lang) -> Option<String> {
        let group = self.groups.get(finding)?;
        let (index, number) = match &group.example {
            Some(example) => example.partition,
            None => self.partition_for(group)?,
        };
        let topic = &self.model.topics[index].name;
        let finding = self.finding_text(group, lang);
        let setup = TopicSetup::named(identifier(topic, 249).into());
        let (scenario, mut script, last) = match &group.example {
            Some(example) => {
                let (scenario, mut script) =
                    self.setup(setup, example, group.claim.has_broker_ids, lang)?;
                let name = format!("{topic}-{number}");
                if script.play(example, group.claim.effect, &name).is_some() {
                    (scenario, script, finding.clone())
                } else {
                    script.statements.clear();
                    (scenario, script, text::scenario_not_recreated(lang, name))
                }
            }
            None => {
                let (scenario, script) = self.quorum_script(setup, (index, number), group, lang)?;
                (scenario, script, finding.clone())
            }
        };
        script.say(&last);
        let (title, about) =
            (script.text(&text::scenario_title(lang, topic)), script.text(&finding));
        Some(scenario.with_texts(title, about).with_script(script.statements).to_string())
    }

    /// A cluster of these brokers, with others added up to `count`, and an empty script for it.
    fn cluster(
        &self,
        mut ids: Vec<u32>,
        count: usize,
        (kafka, has_racks): (KafkaVersion, bool),
        lang: Lang,
    ) -> Option<(ClusterSetup, Script)> {
        // A single id would be read as a number of brokers.
        for id in self.model.brokers.keys().copied().chain(0..) {
            if ids.len() >= count.max(2) {
                break;
            } else if !ids.contains(&id) {
                ids.push(id);
            }
        }
        let mut cluster = ClusterSetup::new(ids.clone(), kafka);
        cluster.config.broker_settings = crate::play::broker_settings(kafka);
        let node_ids = &cluster.config.node_ids;
        let brokers = ids.iter().map(|id| node_ids.find(*id)).collect::<Option<_>>()?;
        let racks = cluster
            .config
            .brokers
            .iter()
            .map(|it| self.rack_name(node_ids.get(*it)).map(Into::into));
        cluster.config.racks =
            racks.collect::<Option<_>>().filter(|_| has_racks).unwrap_or_default();
        Some((cluster, Script { lang, brokers, statements: Vec::new() }))
    }

    /// Names that a scenario can't have are numbered, since replacing their characters could make two racks one.
    fn rack_name(&self, broker: u32) -> Option<String> {
        let (name, racks) = (self.model.rack(broker)?, self.model.racks());
        if racks.keys().all(|rack| identifier(rack, 40) == rack.replace('/', "_")) {
            return Some(name.to_string());
        }
        racks.keys().position(|rack| rack == name).map(|index| format!("r{}", index + 1))
    }

    fn setup(
        &self,
        topic: TopicSetup,
        Example { shape, ids, .. }: &Example,
        has_racks: bool,
        lang: Lang,
    ) -> Option<(Scenario, Script)> {
        let config = shape.config();
        let (cluster, script) =
            self.cluster(ids.clone(), config.brokers.len(), (shape.rules.kafka, has_racks), lang)?;
        let assignments = &config.topics[0].assignments;
        let topic = TopicSetup {
            partitions: assignments.len(),
            replication_factor: assignments[0].len() as u8,
            min_insync_replicas: config.topics[0].min_insync_replicas,
            unclean: Some(if shape.rules.unclean {
                UncleanElection::Enabled
            } else {
                UncleanElection::Disabled
            }),
            assignments: assignments.iter().map(|replicas| Some(script.list(replicas))).collect(),
            ..topic
        };
        let (partition, count) = (shape.partition(), config.preloads[0].count);
        let preload = Preload { partition, name: FLUSHED.into(), count, epoch: LeaderEpoch(0) };
        Some((Scenario::new("finding", cluster).with_topic(topic).with_preload(preload), script))
    }

    /// A partition for a finding about the quorum: if possible one of the user's own topics, whose leader the event stops.
    fn partition_for(&self, group: &Group) -> Option<(usize, u32)> {
        let topics = self.model.topics.iter().enumerate();
        let all = topics
            .flat_map(|(index, topic)| topic.partitions.iter().map(move |it| (index, topic, it)));
        let (index, _, partition) = all.min_by_key(|(_, topic, partition)| {
            let is_struck = partition.leader.is_some_and(|id| group.brokers.contains(&id));
            (!topic.has_state(), topic.name.starts_with('_'), !is_struck)
        })?;
        Some((index, partition.number))
    }

    /// The brokers of a partition and the voters. A scenario's combined nodes have the lowest ids, so other voters run separately.
    fn quorum_script(
        &self,
        setup: TopicSetup,
        (topic, number): (usize, u32),
        group: &Group,
        lang: Lang,
    ) -> Option<(Scenario, Script)> {
        let (voters, topic) = (&self.quorum.voters, &self.model.topics[topic]);
        if voters.len() > MAX_VOTERS || group.claim.condition.lagging_voters {
            return None;
        }
        let replicas = &topic.partition(number)?.replicas;
        let others = voters
            .iter()
            .filter(|id| self.model.brokers.contains_key(id) && !replicas.contains(id));
        let ids = replicas.iter().chain(others).copied().collect();
        let kafka = self.simulator.versions.last().filter(|kafka| !kafka.uses_zookeeper())?;
        let (mut cluster, mut script) = self.cluster(ids, 0, (*kafka, true), lang)?;
        let node_ids = cluster.config.node_ids.clone();
        let brokers: BTreeSet<u32> =
            cluster.config.brokers.iter().map(|id| node_ids.get(*id)).collect();
        let is_combined = voters.iter().all(|id| self.model.brokers.contains_key(id))
            && brokers.iter().take(voters.len()).eq(voters);
        (cluster.voters, cluster.config.is_combined) = (Some(voters.len()), is_combined);
        if !is_combined && !cluster.config.racks.is_empty() {
            match voters.iter().map(|id| self.rack_name(*id).map(Into::into)).collect() {
                Some(racks) => cluster.config.controller_racks = racks,
                None => cluster.config.racks.clear(),
            }
        }
        let is_rack = group.claim.rack.is_some();
        let struck =
            group.brokers.difference(&self.quorum.down).filter(|id| is_rack || voters.contains(id));
        let (how, count) = if is_rack { (Stop::PowerCut, usize::MAX) } else { (Stop::Clean, 1) };
        let down = self.quorum.down.iter().map(|id| (id, Stop::Crash));
        for (id, how) in down.chain(struck.take(count).map(|id| (id, how))) {
            let broker = node_ids.find(*id).filter(|_| brokers.contains(id));
            let voter = (1..).zip(voters).find(|(_, voter)| *voter == id && !is_combined);
            let commands = broker.map(|broker| Command::Stop(broker, how)).into_iter();
            let commands = commands
                .chain(voter.map(|(number, _)| Command::StopController(BrokerId(number), how)));
            commands.for_each(|command| script.push(Action::Command(command)));
            if how != Stop::PowerCut && (broker.is_some() || voter.is_some()) {
                script.push(Action::Wait(15_000));
            }
        }
        if is_rack {
            script.push(Action::Wait(15_000));
        }
        script.expect(Claim::Controller(None));
        // Up to 3.6 a leader without a majority doesn't resign.
        script.statements.last_mut()?.generations = Generations::from(Generation::Strict);
        let setup = TopicSetup {
            replication_factor: replicas.len() as u8,
            min_insync_replicas: topic.settings.min_isr[0],
            assignments: [Some(script.brokers[..replicas.len()].to_vec())].into(),
            ..setup
        };
        Some((Scenario::new("finding", cluster).with_topic(setup), script))
    }
}

impl Script {
    fn play(
        &mut self,
        Example { shape, stage, event, .. }: &Example,
        effect: Effect,
        name: &str,
    ) -> Option<()> {
        let partition = shape.partition();
        let mut play = Play::record(shape).filter(|_| effect != Effect::Unknown)?;
        self.say(&text::scenario_setup(self.lang, name));
        self.steps(&mut play)?;
        self.say(&text::scenario_ready(self.lang, name));
        if *stage != Stage::Current && play.change().is_err() {
            return self.steps(&mut play).filter(|()| effect == Effect::Rejected);
        }
        if *stage == Stage::Changed {
            play.heal();
        }
        let mut play = play.written();
        self.push(Action::Wait(1_000));
        let outcome = play.outcome(*event);
        play.inject(*event);
        if effect.risk() == Risk::LosesData {
            play.recover(*event);
            if effect != Effect::StaysOffline {
                play.elect_only_replica();
                Effect::of(outcome.toll).filter(|found| *found == effect)?;
            }
        }
        self.steps(&mut play)?;
        let claim = match effect {
            Effect::LosesAll => Claim::Lost(record(FLUSHED)),
            Effect::LosesNewest => Claim::Lost(record(play.lost().next()?)),
            Effect::Diverges => Claim::Diverged(partition),
            Effect::Offline | Effect::StopsReads | Effect::StaysOffline
                if play.writes() == Writes::Offline =>
            {
                Claim::Leader(partition, None)
            }
            Effect::StopsWrites | Effect::ShrinksIsr if !outcome.takes_writes() => {
                self.push(Action::Command(produce("next", partition)));
                self.push(Action::Wait(5_000));
                self.expect(Claim::UnderMinIsr(partition));
                let claim = Claim::Acked(record("next"));
                self.push(Action::Expect(Condition { polarity: Polarity::IsNot, claim }));
                return Some(());
            }
            Effect::UnderReplicated | Effect::Reassigning if play.isr() != play.replicas() => {
                Claim::Isr(partition, play.isr().iter().map(|slot| self.broker(slot)).collect())
            }
            _ => return None,
        };
        self.expect(claim);
        Some(())
    }

    fn steps(&mut self, play: &mut Play<'_>) -> Option<()> {
        for step in play.take_steps() {
            match step {
                Step::Run(command) => self.push(Action::Command(self.command(command)?)),
                Step::Rejected(command) => {
                    self.expect(Claim::CommandRefused(self.command(command)?, None))
                }
                Step::Settle => self
                    .push(Action::Until(Condition { polarity: Polarity::Is, claim: Claim::Quiet })),
            }
        }
        Some(())
    }

    /// A command of the simulation, for the scenario's brokers.
    fn command(&self, command: Command) -> Option<Command> {
        let node = |node| {
            if let Node::Broker(slot) = node { Node::Broker(self.broker(slot)) } else { node }
        };
        Some(match command {
            Command::Stop(slot, how) => Command::Stop(self.broker(slot), how),
            Command::Start(slot) => Command::Start(self.broker(slot)),
            Command::ReplaceDisk(slot) => Command::ReplaceDisk(self.broker(slot)),
            Command::CutLink(a, b) => Command::CutLink(node(a), node(b)),
            Command::HealLink(a, b) => Command::HealLink(node(a), node(b)),
            Command::Reassign(id, replicas) => Command::Reassign(id, self.list(&replicas)),
            Command::Produce(batch) => produce(&batch.name, batch.partition),
            Command::Elect(..) | Command::SetMinInsyncReplicas(..) => command,
            _ => return None,
        })
    }

    fn broker(&self, slot: BrokerId) -> BrokerId {
        self.brokers[usize::from(slot.0)]
    }

    fn list(&self, slots: &[BrokerId]) -> Vec<BrokerId> {
        slots.iter().map(|slot| self.broker(*slot)).collect()
    }

    fn push(&mut self, action: Action) {
        self.statements.push(Statement::of(action));
    }

    fn expect(&mut self, claim: Claim) {
        self.push(Action::Expect(Condition { polarity: Polarity::Is, claim }));
    }

    fn say(&mut self, text: &str) {
        self.push(Action::Say(self.text(text)));
    }

    fn text(&self, text: &str) -> Text {
        let text = Some((*highwater_input::clean(text)).into());
        self.lang.pick(Text { ko: text.clone(), en: None }, Text { ko: None, en: text })
    }
}

/// Writes one record with `acks=all`.
fn produce(name: &str, partition: PartitionId) -> Command {
    let (name, acks) = (name.into(), Acks::All);
    Command::Produce(Produce {
        name,
        count: 1,
        partition,
        acks,
        retries: Some(0),
        at: None,
        transaction: None,
        key: None,
    })
}

/// A batch by its name.
fn record(name: &str) -> RecordRef {
    RecordRef { batch: name.into(), place: None }
}

/// A name as the scenario language accepts it. Kafka's topic names are unchanged; redacted ones may not be.
fn identifier(name: &str, max_length: usize) -> String {
    let is_legal = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '.' && name.len() > 2;
    name.chars().take(max_length).map(|c| if is_legal(c) { c } else { '_' }).collect()
}
