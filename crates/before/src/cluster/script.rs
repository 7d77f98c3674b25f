//! Writes a finding as a scenario: the commands of its simulation, with the user's names.

use highwater_answers::danger::Writes;
use highwater_engine::command::{Election, Node};
use highwater_engine::{Command, PartitionId};
use highwater_phrase::{Lang, before as text};
use highwater_protocol::{BrokerId, BrokerSet};

use super::effects::Stage;
use super::groups::{Example, Group};
use super::quorum::MAX_COMBINED;
use super::{Analysis, Effect, Risk};
use crate::play::{FLUSHED, Play, Step};

struct Script {
    lang: Lang,
    topic: String,
    ids: Vec<u32>,
    lines: Vec<String>,
}

impl Analysis {
    /// A scenario that plays a finding on one of its partitions and ends by expecting it. The index is that in the report.
    ///
    /// If commands alone don't lead to the finding, the scenario shows the partition and says so. `None` for a quorum that
    /// no scenario can have, or whose lagging voters are unknown.
    #[must_use]
    pub fn scenario(&self, finding: usize, lang: Lang) -> Option<String> {
        let group = self.groups.get(finding)?;
        let (topic, number) =
            group.example.as_ref().map(|example| example.partition).unwrap_or_default();
        let topic = &self.model.topics[topic].name;
        let mut script = Script {
            lang,
            topic: identifier(topic, 249),
            ids: Vec::new(),
            lines: vec!["scenario finding".to_owned()],
        };
        let finding = self.finding_text(group, lang);
        script.text("title", &text::scenario_title(lang, topic));
        script.text("about", &finding);
        match &group.example {
            Some(example) => {
                self.setup(&mut script, example, group.claim.has_broker_ids);
                let (name, header) = (format!("{topic}-{number}"), script.lines.len());
                if script.play(example, group.claim.effect, &name).is_none() {
                    script.lines.truncate(header);
                    script.text("say", &text::scenario_not_recreated(lang, name));
                    return Some(script.lines.join("\n") + "\n");
                }
            }
            None => self.quorum_script(&mut script, group)?,
        }
        script.text("say", &finding);
        Some(script.lines.join("\n") + "\n")
    }

    /// The `cluster` line, with other brokers added up to `count`.
    fn cluster_line(&self, script: &mut Script, count: usize, has_racks: bool) -> String {
        // A single id would be read as a number of brokers.
        for id in self.model.brokers.keys().copied().chain(0..) {
            if script.ids.len() >= count.max(2) {
                break;
            } else if !script.ids.contains(&id) {
                script.ids.push(id);
            }
        }
        let mut ids = script.ids.clone();
        ids.sort_unstable();
        let racks: Option<Vec<String>> = ids.iter().map(|id| self.rack_name(*id)).collect();
        let racks =
            racks.filter(|_| has_racks).map(|racks| format!(" broker.rack={}", racks.join(",")));
        let ids: Vec<String> = ids.iter().map(u32::to_string).collect();
        format!("cluster brokers={}{}", ids.join(","), racks.unwrap_or_default())
    }

    /// Names that a scenario can't have are numbered, since replacing their characters could make two racks one.
    fn rack_name(&self, broker: u32) -> Option<String> {
        let (name, racks) = (self.model.rack(broker)?, self.model.racks());
        if racks.keys().all(|rack| identifier(rack, 40) == rack.replace('/', "_")) {
            return Some(name.to_string());
        }
        racks.keys().position(|rack| rack == name).map(|index| format!("r{}", index + 1))
    }

    fn setup(&self, script: &mut Script, Example { shape, ids, .. }: &Example, has_racks: bool) {
        let config = shape.config();
        let topic = &config.topics[0];
        script.ids.clone_from(ids);
        let cluster = self.cluster_line(script, config.brokers.len(), has_racks);
        script.lines.push(format!("{cluster} generation={}", config.generation));
        script.lines.push(format!(
            "topic {} partitions={} rf={} min.insync.replicas={} unclean.leader.election.enable={}",
            script.topic,
            topic.assignments.len(),
            topic.assignments[0].len(),
            topic.min_insync_replicas,
            shape.rules.unclean,
        ));
        for (number, replicas) in topic.assignments.iter().enumerate() {
            script.lines.push(format!(
                "assign {}-{number} = {}",
                script.topic,
                script.list(replicas)
            ));
        }
        let (partition, records) = (script.partition(shape.partition()), config.preloads[0].count);
        script.lines.push(format!("preload {partition} name={FLUSHED} records={records}"));
    }

    /// The voters as combined nodes.
    fn quorum_script(&self, script: &mut Script, group: &Group) -> Option<()> {
        let voters = &self.quorum.voters;
        if voters.len() > MAX_COMBINED || group.claim.condition.lagging_voters {
            return None;
        }
        script.ids = voters.iter().copied().collect();
        // The voters of a scenario are the brokers with the lowest ids.
        if let [only] = script.ids[..] {
            script.ids.push(only.checked_add(1)?);
        }
        let (cluster, count) = (self.cluster_line(script, 0, true), voters.len());
        let generation =
            self.simulator.generations.last().filter(|generation| !generation.uses_zookeeper())?;
        script.lines.push(format!(
            "{cluster} controllers={count} process.roles=broker,controller generation={generation}"
        ));
        script.lines.push(format!("topic {} rf={count}", script.topic));
        let struck =
            group.brokers.iter().filter(|id| voters.contains(id) && !self.quorum.down.contains(id));
        let (how, count) =
            if group.claim.rack.is_some() { ("power-cut", count) } else { ("clean", 1) };
        let stops = self
            .quorum
            .down
            .intersection(voters)
            .map(|id| (id, "crash"))
            .chain(struck.take(count).map(|id| (id, how)));
        script.lines.extend(stops.map(|(id, how)| format!("stop {id} {how}\nwait 15s")));
        // Up to 3.6 a leader without a majority doesn't resign.
        script.lines.push("expect controller = none in strict+".to_owned());
        Some(())
    }
}

impl Script {
    fn play(
        &mut self,
        Example { shape, stage, event, .. }: &Example,
        effect: Effect,
        name: &str,
    ) -> Option<()> {
        let partition = self.partition(shape.partition());
        let mut play = Play::record(shape).filter(|_| effect != Effect::Unknown)?;
        self.text("say", &text::scenario_setup(self.lang, name));
        self.steps(&mut play)?;
        self.text("say", &text::scenario_ready(self.lang, name));
        if *stage != Stage::Current && play.change().is_err() {
            return self.steps(&mut play).filter(|()| effect == Effect::Rejected);
        }
        if *stage == Stage::Changed {
            play.heal();
        }
        let mut play = play.written();
        self.lines.push("wait 1s".to_owned());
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
        let list = |brokers: BrokerSet| self.list(&brokers.iter().collect::<Vec<_>>());
        self.lines.push(match effect {
            Effect::LosesAll => format!("expect lost {FLUSHED}"),
            Effect::LosesNewest => format!("expect lost {}", play.lost().next()?),
            Effect::Diverges => format!("expect diverged {partition}"),
            Effect::Offline | Effect::StopsReads | Effect::StaysOffline if play.writes() == Writes::Offline => {
                format!("expect leader {partition} = none")
            }
            Effect::StopsWrites | Effect::ShrinksIsr if !outcome.takes_writes() => {
                format!("produce next to {partition}\nwait 5s\nexpect under-min-isr {partition}\nexpect not acked next")
            }
            Effect::UnderReplicated | Effect::Reassigning if play.isr() != play.replicas() => {
                format!("expect isr {partition} = {}", list(play.isr()))
            }
            _ => return None,
        });
        Some(())
    }

    fn steps(&mut self, play: &mut Play<'_>) -> Option<()> {
        for step in play.take_steps() {
            self.lines.push(match step {
                Step::Run(command) => self.command(&command)?,
                Step::Rejected(command) => format!("expect refused {}", self.command(&command)?),
                Step::Settle => "until quiet".to_owned(),
            });
        }
        Some(())
    }

    fn command(&self, command: &Command) -> Option<String> {
        let node = |node: &Node| match node {
            Node::Broker(id) => self.list(&[*id]),
            _ => "controller".to_owned(),
        };
        Some(match command {
            Command::Stop(id, how) => format!("stop {} {}", self.list(&[*id]), how.name()),
            Command::Start(id) => format!("start {}", self.list(&[*id])),
            Command::ReplaceDisk(id) => format!("replace-disk {}", self.list(&[*id])),
            Command::Elect(id, Election::Unclean) => {
                format!("elect unclean {}", self.partition(*id))
            }
            Command::CutLink(a, b) => format!("cut {} {}", node(a), node(b)),
            Command::HealLink(a, b) => format!("heal {} {}", node(a), node(b)),
            Command::Produce(batch) => {
                format!("produce {} to {}", batch.name, self.partition(batch.partition))
            }
            Command::Reassign(id, replicas) => {
                format!("reassign {} = {}", self.partition(*id), self.list(replicas))
            }
            Command::SetMinInsyncReplicas(_, value) => {
                format!("set {} min.insync.replicas={value}", self.topic)
            }
            _ => return None,
        })
    }

    fn partition(&self, id: PartitionId) -> String {
        format!("{}-{}", self.topic, id.0)
    }

    fn list(&self, brokers: &[BrokerId]) -> String {
        let ids: Vec<String> =
            brokers.iter().map(|slot| self.ids[usize::from(slot.0)].to_string()).collect();
        if ids.is_empty() { "none".to_owned() } else { ids.join(",") }
    }

    fn text(&mut self, statement: &str, text: &str) {
        let quoted = highwater_input::clean(text).replace('\\', "\\\\").replace('"', "\\\"");
        self.lines.push(format!("{statement} {} \"{quoted}\"", self.lang.tag()));
    }
}

/// A name as the scenario language accepts it. Kafka's topic names are unchanged; redacted ones may not be.
fn identifier(name: &str, max_length: usize) -> String {
    let is_legal = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '.' && name.len() > 2;
    name.chars().take(max_length).map(|c| if is_legal(c) { c } else { '_' }).collect()
}
