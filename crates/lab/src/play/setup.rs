//! Brings a real cluster to the state in which a script begins.

use highwater_engine::command::{Command, PairCommand};
use std::collections::BTreeSet;
use std::fs::File;
use std::path::Path;
use std::rc::Rc;
use std::thread;
use std::time::Duration;

use highwater_engine::Cluster;
use highwater_engine::group::CommitTime;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{LeaderEpoch, PartitionId};
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;

use super::{PATIENCE, Performance, RealPlayer};
use super::{PlayPlan, rejection};
use crate::capacity;
use crate::clients::{ProducerNews, Reply};
use crate::cluster::RealCluster;
use crate::failure::{LabFailure, LabResult};
use crate::files::{log_dir, log_dir_link};
use crate::mirror;
use crate::names::ClusterNames;
use crate::names::names_of;
use crate::operator::Operator;
use crate::plans;
use crate::room::wait_for;
use crate::sight::{Sight, list};
use crate::stops::Stops;
use crate::target::{self, Target};

impl<'a> RealPlayer<'a> {
    pub(super) fn start(
        play: &'a PlayPlan,
        engine: &Timeline,
        cache: &Path,
        say: &'a mut dyn FnMut(&str),
    ) -> LabResult<Self> {
        let scenario = &play.scenario;
        let for_clusters = engine.executed().iter().filter(|it| {
            matches!(
                it.action.command(),
                Some(Command::Pair(PairCommand::StopCluster(..) | PairCommand::StartCluster(_)))
            )
        });
        // Clusters start one at a time: a burst of starting JVMs makes the running ones miss their timeouts.
        let start_lock = File::open(cache)
            .and_then(|folder| folder.lock().map(|()| folder))
            .map_err(LabFailure::while_to("wait for other clusters to start"))?;
        let (cluster, clients) = RealCluster::start(plans::plan(play, cache)?)?;
        drop(start_lock);
        let names = ClusterNames::of(scenario, play.kafka, engine.last());
        let mut stage = RealPlayer {
            play,
            played: Performance { cluster, clients, names, lines: Vec::new(), totals: None },
            lost: BTreeSet::new(),
            idempotence: None,
            late: None,
            clock: None,
            stops: Stops::default(),
            rejections: engine.events().filter_map(rejection).collect(),
            say,
            before_cluster_commands: for_clusters
                .map(|it| engine.clusters_at(it.position - 1))
                .collect(),
        };
        stage.set_up(engine)?;
        if let Some(own) = target::of(scenario) {
            stage.played.cluster.target =
                Some(Target::start(scenario, own, play.kafka.name(), play.release.clone())?);
            mirror::delay_link(&stage.played.cluster)?;
            mirror::start(&mut stage.played.cluster)?;
        }
        Ok(stage)
    }

    /// Makes the topics and writes what is in the logs before the script begins.
    fn set_up(&mut self, engine: &Timeline) -> LabResult<()> {
        let start = engine.state_at(0);
        let scenario = Rc::clone(&self.play.scenario);
        let partitions: Vec<_> = start.partitions().collect();
        let kafka = self.play.kafka;
        for topic in scenario
            .topics()
            .iter()
            .filter(|it| it.partitions > 0 && plans::exists(&it.name, &scenario, kafka))
        {
            let mine = partitions.iter().filter(|id| {
                scenario.partition(**id).is_some_and(|(known, _)| known.name == topic.name)
            });
            let replicas: Vec<String> = mine
                .filter_map(|id| start.registration(*id))
                .map(|registration| list(&registration.replicas, scenario.node_ids()))
                .collect();
            let replicas = replicas.join(";");
            let min_isr = format!("min.insync.replicas={}", topic.min_insync_replicas);
            let mut words = vec!["create", &topic.name, &replicas];
            if !scenario.config().inherits_min_isr(&topic.name, topic.min_insync_replicas) {
                words.push(&min_isr);
            }
            words.extend(topic.unclean.map(|unclean| match unclean {
                UncleanElection::Enabled => "unclean.leader.election.enable=true",
                UncleanElection::Disabled => "unclean.leader.election.enable=false",
            }));
            let kept = [
                plans::kept(topic),
                capacity::topic_settings(&scenario, &topic.name),
                crate::tiers::topic_settings(&scenario, topic),
            ]
            .concat();
            words.extend(kept.iter().map(String::as_str));
            words.extend(
                plans::throttles(&scenario).then_some("follower.replication.throttled.replicas=*"),
            );
            self.create(&words)?;
        }
        thread::sleep(Duration::from_secs(1));
        self.place_replicas(&start)?;
        self.preload(&scenario)?;
        capacity::begin(&scenario, &self.played.cluster, &mut self.played.clients)?;
        for broker in scenario.brokers() {
            self.played.cluster.disk(*broker).into_iter().for_each(|disk| disk.flush());
        }
        if let Some(active) = self.played.cluster.active_controller() {
            self.played.cluster.controllers().call_first(active);
        }
        let Performance { clients, names, .. } = &mut self.played;
        Operator::of(&scenario, names, self.idempotence).prepare(clients)?;
        self.seat_group(&scenario, &start)?;
        let Performance { cluster, clients, names, .. } = &mut self.played;
        let known = cluster.registrations(clients)?;
        match names.partitions().find(|(_, name)| self.play.settles && known.of(name).len() > 1) {
            Some((_, name)) => Err(LabFailure::new(format!(
                "{name} changed before the script began; the machine may be overloaded"
            ))),
            None => Ok(()),
        }
    }

    /// Waits for each replica, and moves it to the log directory that it has in the engine: a broker creates the
    /// replicas of a topic in no particular order.
    fn place_replicas(&mut self, start: &Cluster) -> LabResult<()> {
        let Performance { cluster, clients, names, .. } = &mut self.played;
        for id in start.partitions() {
            let name = names.partition(id);
            if !plans::exists(name, &self.play.scenario, self.play.kafka) {
                continue;
            }
            let (topic, number) = name.rsplit_once('-').unwrap_or((name, "0"));
            for &broker in start.registration(id).iter().flat_map(|it| &it.replicas) {
                wait_for(PATIENCE, || cluster.disk(broker).is_some_and(|disk| disk.has(name)));
                let dir = start.hosts().dir_of(broker, id);
                let is_placed = || log_dir(broker, dir).join(name).is_dir();
                if !is_placed() {
                    let link = log_dir_link(broker, dir);
                    clients.demand(&[
                        "move",
                        topic,
                        number,
                        &start.node_ids().get(broker).to_string(),
                        &link,
                    ])?;
                    if !wait_for(PATIENCE, is_placed) {
                        return Err(LabFailure::new(format!("{name} did not move to {link}")));
                    }
                }
            }
        }
        Ok(())
    }

    /// Starts the group's consumers, and waits until they have their partitions, if the engine lets them join.
    fn seat_group(&mut self, scenario: &Scenario, start: &Cluster) -> LabResult<()> {
        let Some(group) = scenario.group().filter(|group| 0 < group.consumers) else {
            return Ok(());
        };
        (1..=group.consumers).try_for_each(|id| self.played.cluster.start_member(id))?;
        if start.groups().next().is_some_and(|group| !group.can_be_joined()) {
            return Ok(());
        }
        let partitions = self.group_partitions();
        let mut last = Ok(Sight::Hidden);
        wait_for(PATIENCE, || {
            thread::sleep(Duration::from_millis(200));
            last = self.observer().group_is_seated(&partitions, group.consumers);
            last == Ok(Sight::So)
        });
        if last? != Sight::So {
            return Err(LabFailure::new("the consumers didn't get their partitions"));
        }
        if group.commit() == CommitTime::Auto {
            // In the engine its five seconds begin with the script. A real consumer commits where it is even if that is no news.
            wait_for(PATIENCE, || {
                thread::sleep(Duration::from_millis(100));
                self.observer().group_has_committed(&partitions) == Ok(true)
            });
        }
        Ok(())
    }

    /// The partitions that the group reads.
    fn group_partitions(&self) -> Vec<PartitionId> {
        let scenario = &self.play.scenario;
        let topic = |id| scenario.partition(id).map(|(topic, _)| topic.name.clone());
        let Some(read) = scenario.group().map(|group| topic(group.topic)) else {
            return Vec::new();
        };
        let known = self.played.names.partitions().map(|(id, _)| id);
        known.filter(|id| topic(*id) == read).collect()
    }

    /// Creates a topic, however long the cluster needs to answer.
    fn create(&mut self, words: &[&str]) -> LabResult<()> {
        let clients = &mut self.played.clients;
        let mut last = clients.ask(words);
        let is_made = |reply: &LabResult<Reply>| match reply {
            Ok(Reply::Done(_)) => true,
            Ok(Reply::Refused(error, _)) => error == "TOPIC_ALREADY_EXISTS",
            Err(_) => false,
        };
        if wait_for(PATIENCE, || {
            let was_made = is_made(&last);
            if !was_made {
                last = clients.ask(words);
            }
            was_made
        }) {
            return Ok(());
        }
        Err(LabFailure::new(format!("no topic can be created: {last:?}")))
    }

    fn preload(&mut self, scenario: &Scenario) -> LabResult<()> {
        for preload in scenario.preloads() {
            let name = self.played.names.partition(preload.partition).to_owned();
            let (topic, number) = name.rsplit_once('-').unwrap_or((&name, "0"));
            if let Some(bytes) = scenario.config().capacity.preloads.get(&preload.name) {
                let size = capacity::record_size(scenario).to_string();
                self.played.clients.demand(&["fill", topic, number, &bytes.to_string(), &size])?;
                continue;
            }
            let records = names_of(&preload.name, preload.count);
            let mut words = vec![
                "send",
                topic,
                number,
                "-",
                "-",
                "acks=all,retries=9,enable.idempotence=false",
            ];
            words.extend(records.iter().map(String::as_str));
            self.played.clients.demand(&words)?;
            let clients = &mut self.played.clients;
            let is_acked =
                || records.iter().all(|name| clients.heard(name) == Ok(ProducerNews::Acked));
            if !wait_for(Duration::from_secs(30), is_acked) {
                return Err(LabFailure::new(format!("{} can't be written", preload.name)));
            }
            self.played.names.call_epoch(preload.partition, LeaderEpoch(0), preload.epoch);
        }
        // The followers' high watermark follows a round later, and is written down after that.
        let interval = scenario.timings().high_watermark_checkpoint_interval.min(5_000);
        let is_slow = self.play.release.uses_zookeeper() && !scenario.preloads().is_empty();
        thread::sleep(Duration::from_millis(if is_slow { interval + 1_000 } else { 1_000 }));
        Ok(())
    }
}
