//! What a scenario's cluster is made of: its nodes, and Kafka's configurations for them and for each topic.
//!
//! Values only; nothing is started here but Maven, where jars are missing.

use std::collections::BTreeMap;
use std::path::Path;
use std::rc::Rc;

use highwater_engine::application::{ApplicationCommand, GroupName};
use highwater_engine::capacity::Limit;
use highwater_engine::command::{Node, PairCommand};
use highwater_engine::config::ClusterConfig;
use highwater_engine::group::{CONSUMERS_MAX, GroupConfig};
use highwater_engine::host::HostAction;
use highwater_engine::{Command, Fact, Stop};
use highwater_protocol::KafkaVersion;
use highwater_protocol::buffer::SendMode;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::internal_topics::{REPLICATION_FACTOR, TRANSACTION_MIN_ISR};
use highwater_protocol::retention::{CleanupPolicy, FIRST_CHECK, Retention};
use highwater_scenario::model::Scenario;
use highwater_scenario::script::{Action, OFFSETS_TOPIC};
use highwater_scenario::{Settings, Timeline, TopicSetup};

use crate::capacity;
use crate::engine;
use crate::failure::{LabFailure, LabResult};
use crate::files::{ClusterPlan, Keeper};
use crate::jars;
use crate::keepers::Keepers;
use crate::members::{GROUP, MembersPlan, group_id};
use crate::network::Machine;
use crate::play::PlayPlan;
use crate::releases::Release;
use crate::{mirror, network, tiers};

/// What a record of few letters takes in a log, in a batch of its own: from 70 to 90 bytes. So segments of up to four have the
/// right number, and larger ones about that.
pub(crate) const RECORD_BYTES: u64 = 92;

/// The cluster that a scenario needs.
pub(crate) fn plan(play: &PlayPlan, cache: &Path) -> LabResult<ClusterPlan> {
    if let Some(reason) = unsupported(play) {
        return Err(LabFailure::new(reason));
    }
    let keeper = if play.release.uses_zookeeper() {
        Keeper::ZooKeeper
    } else {
        Keeper::Controller { elr: u8::from(play.kafka.has_elr()) }
    };
    let timings = play.scenario.timings_in(play.kafka);
    let mut settings: BTreeMap<String, String> =
        ALWAYS.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
    let mut set = |name: &str, value: u64| settings.insert(name.to_owned(), value.to_string());
    set("replica.lag.time.max.ms", timings.replica_lag_time_max);
    set("replica.fetch.backoff.ms", timings.replica_fetch_backoff);
    if network::is_target() {
        // Connect's worker is a member of a group there.
        set("offsets.topic.replication.factor", play.scenario.brokers().len() as u64);
    }
    for (name, value) in broker_settings(play) {
        set(name, value);
    }
    let members = members(&play.scenario, play.kafka);
    if let Some(group) = members
        .values()
        .map(|member| member.group)
        .find(|it| it.protocol == GroupProtocol::Consumer && play.kafka.release().is_none())
    {
        for bound in ["", "min.", "max."] {
            set(&format!("group.consumer.{bound}session.timeout.ms"), group.session_timeout);
        }
    }
    if keeper == Keeper::ZooKeeper {
        set("zookeeper.session.timeout.ms", timings.session_timeout);
        if play.settles {
            // It defaults to the session timeout, which is too short for a JVM that starts on a busy machine.
            set("zookeeper.connection.timeout.ms", 60_000);
        }
    } else {
        set("broker.heartbeat.interval.ms", timings.heartbeat_interval);
        set("broker.session.timeout.ms", timings.session_timeout);
    }
    if keeper == Keeper::ZooKeeper && !play.settles {
        // The scenarios of these releases are about the moment between two rounds, which is half a second long. A follower
        // that waits longer keeps it open for those who do things by hand.
        set("replica.fetch.wait.max.ms", 5_000);
        // As short as that allows: a broker whose fetcher asks somebody beyond a cut link takes no other role until then.
        set("replica.socket.timeout.ms", 5_000);
        set(
            "replica.high.watermark.checkpoint.interval.ms",
            timings.high_watermark_checkpoint_interval,
        );
    } else {
        set("replica.fetch.wait.max.ms", timings.replica_fetch_wait_max);
        // Nobody cuts to it any more, and so it can be seen.
        let interval = if play.settles { 1_000 } else { 200 };
        set("replica.high.watermark.checkpoint.interval.ms", interval);
        set("log.flush.start.offset.checkpoint.interval.ms", interval);
    }
    if throttles(&play.scenario) {
        // One batch per fetch, since a quota is only checked between fetches.
        set("replica.fetch.max.bytes", 1);
    }
    if commands(&play.scenario)
        .any(|it| matches!(it, Command::Application(ApplicationCommand::SetRetention(..))))
    {
        // The time until the next check matters here. The script begins up to 30 s after the brokers start.
        set("log.initial.task.delay.ms", FIRST_CHECK + 30_000);
    } else if !play.scenario.has_sizes()
        && play.scenario.topics().iter().any(|topic| expires(&topic.retention))
    {
        // Else a broker looks every five minutes. What is too young then as well is kept as before.
        set("log.retention.check.interval.ms", 5_000);
    }
    if play.scenario.topics().iter().any(|topic| topic.retention.policy.compacts()) {
        settings.insert("log.cleaner.enable".to_owned(), "true".to_owned());
    }
    if commands(&play.scenario).any(|it| matches!(it, Command::ConsumeInRack(..))) {
        let selector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
        settings.insert("replica.selector.class".to_owned(), selector.to_owned());
    }
    let config = (*play.scenario.config()).clone();
    let jars = jars_for(&play.scenario, &play.release, cache)?;
    if config.has_tiered_topics() {
        settings.extend(tiers::broker_settings(&play.scenario));
    }
    let brokers = play.scenario.brokers().to_vec();
    let release = play.release.clone();
    let voters = play.scenario.controllers().voters();
    let controllers = match keeper {
        // ZooKeeper's own servers are no controllers, and the lab has one of them.
        Keeper::ZooKeeper if !voters.is_empty() => {
            return Err(LabFailure::new("several controllers need KRaft"));
        }
        _ if config.is_combined => Keepers::of(voters.iter()).combined_with(&brokers),
        _ => Keepers::of(voters.iter()),
    };
    let changes_voters = play.scenario.script().iter().any(|statement| {
        let Action::Command(command) = &statement.action else { return false };
        let is_change = match command {
            Command::ChangeVoters(..) | Command::ReplaceControllerDisk(_) => true,
            // A combined node keeps its controller's log on the same disk.
            Command::ReplaceDisk(id) => controllers.machines().contains(&Machine::Broker(*id)),
            _ => false,
        };
        is_change
            && statement.is_for(
                play.kafka.generation(),
                &play.scenario.effective_settings(&Settings::default()),
            )
    });
    Ok(ClusterPlan {
        release,
        jars,
        keeper,
        controllers,
        changes_voters: changes_voters && !config.has_static_quorum && play.kafka.changes_voters(),
        config,
        disk_size: if capacity::sets(&play.scenario, Limit::DiskSize) {
            Some("size=50%")
        } else {
            commands(&play.scenario)
                .any(|it| matches!(it, Command::Host(_, HostAction::FillDisk(_))))
                .then_some("size=16m")
        },
        members,
        separates_consumer: separates_consumer(&play.scenario),
        brokers,
        settings,
        has_current_checkpoints: keeper != Keeper::ZooKeeper || play.settles,
    })
}

/// What the lab can't do as the engine assumes it.
fn unsupported(play: &PlayPlan) -> Option<&'static str> {
    let config = play.scenario.config();
    if writes_to_disk_before_power_cut(&play.scenario, play.kafka) {
        Some(
            "the lab's power cut takes everything since the last `flush`, so it needs `writeback=false` and no `flush.*` setting",
        )
    } else if config.client.is_some() {
        Some("the lab has only the Java client")
    } else if config
        .client_release
        .is_some_and(|client| Some(client) != engine::client_release(play.kafka))
    {
        Some("the lab has the Java clients of the release from 2.8 on, and otherwise those of 3.9")
    } else if !play.scenario.has_sizes()
        && (config.producer_buffer.mode != SendMode::Async || config.producer_buffer.source_waits)
    {
        Some("the lab has `send` and `source.waits` only for traffic with sizes")
    } else if config.mirror.is_some_and(|it| {
        it.bandwidth.is_some()
            || !play.scenario.preloads().is_empty()
            || commands(&play.scenario).any(|command| match command {
                Command::Pair(PairCommand::FailOver) => play.scenario.has_sizes(),
                _ => command.traffic_plan().is_some_and(|plan| plan.bytes.is_none()),
            })
    }) {
        Some(
            "the lab's mirror has no link speed, preload, traffic in records or failover with sizes",
        )
    } else if play.kafka.uses_zookeeper() && play.kafka.older_level().is_some() {
        Some("the lab sets a finalized level only with KRaft")
    } else if config.rack_delay > 0 {
        Some("the lab has no delay between racks")
    } else if commands(&play.scenario).any(|it| matches!(it, Command::StartTopicTraffic(..))) {
        Some("the lab's traffic goes to one partition")
    } else if !play.kafka.uses_zookeeper()
        && play.kafka.release().is_some_and(|it| it.default_mode() != play.kafka.mode())
    {
        Some("the lab runs KRaft from 3.3 on")
    } else {
        capacity::unsupported(&play.scenario)
    }
}

/// Whether records can reach a disk before a power cut without the script's `flush`.
fn writes_to_disk_before_power_cut(scenario: &Rc<Scenario>, kafka: KafkaVersion) -> bool {
    let cuts_power = |command: &Command| {
        matches!(command, Command::Stop(_, Stop::PowerCut) | Command::Restart(_, Stop::PowerCut))
    };
    if !commands(scenario).any(cuts_power) {
        return false;
    }
    let Ok(run) = Timeline::run_strict(Rc::clone(scenario), Settings::of_kafka(kafka)) else {
        return true;
    };
    let last_cut =
        run.executed().iter().rfind(|done| done.action.command().is_some_and(cuts_power));
    let cut_at = last_cut.map_or(u64::MAX, |done| run.time_at(done.position));
    !scenario.config().flush_policies.is_empty()
        || run
            .events()
            .any(|event| event.at <= cut_at && matches!(event.fact, Fact::WrittenBack { .. }))
}

/// The brokers' settings that the scenario has. A generation assumes that the transaction coordinator is available.
fn broker_settings(play: &PlayPlan) -> impl Iterator<Item = (&'static str, u64)> {
    let (brokers, defaults) =
        (&play.scenario.config().broker_settings, ClusterConfig::default().broker_settings);
    let (replicas, min_isr) = match play.kafka.has_transaction_log_defaults() {
        true => (REPLICATION_FACTOR, TRANSACTION_MIN_ISR),
        false => (play.scenario.brokers().len() as u8, 1),
    };
    let changed = |value, default| Some(value).filter(|value| *value != default);
    [
        (
            "transaction.state.log.replication.factor",
            Some(brokers.transaction_replication_factor.unwrap_or(replicas).into()),
        ),
        (
            "transaction.state.log.min.isr",
            Some(brokers.transaction_min_isr.unwrap_or(min_isr).into()),
        ),
        ("offsets.topic.replication.factor", brokers.offsets_replication_factor.map(u64::from)),
        ("offsets.retention.minutes", brokers.offsets_retention_minutes.map(u64::from)),
        (
            "offsets.retention.check.interval.ms",
            changed(
                brokers.offsets_retention_check_interval,
                defaults.offsets_retention_check_interval,
            ),
        ),
        ("log.retention.check.interval.ms", brokers.retention_check_interval),
        ("log.initial.task.delay.ms", brokers.initial_task_delay),
        ("log.segment.delete.delay.ms", brokers.segment_delete_delay),
        ("replica.fetch.max.bytes", brokers.fetch_sizes.partition.map(u64::from)),
        ("replica.socket.receive.buffer.bytes", brokers.fetch_sizes.socket.map(u64::from)),
        ("group.min.session.timeout.ms", brokers.min_session_timeout),
        ("group.max.session.timeout.ms", brokers.max_session_timeout),
        ("group.consumer.session.timeout.ms", brokers.consumer_session_timeout),
        ("group.consumer.min.session.timeout.ms", brokers.consumer_session_timeout),
        ("group.consumer.max.session.timeout.ms", brokers.consumer_session_timeout),
        (
            "initial.broker.registration.timeout.ms",
            changed(brokers.registration_timeout, defaults.registration_timeout),
        ),
        (
            "log.dir.failure.timeout.ms",
            changed(brokers.log_dir_failure_timeout, defaults.log_dir_failure_timeout),
        ),
    ]
    .into_iter()
    .filter_map(|(name, value)| Some((name, value?)))
}

/// Whether a topic or partition exists. With too few brokers, `__consumer_offsets` is left to Kafka, which should refuse to create it.
pub(crate) fn exists(name: &str, scenario: &Scenario, kafka: KafkaVersion) -> bool {
    let shortage = scenario.config().offsets_topic_shortage(kafka, scenario.brokers().len());
    shortage.is_none() || !name.starts_with(OFFSETS_TOPIC)
}

/// The commands of a script.
pub(crate) fn commands(scenario: &Scenario) -> impl Iterator<Item = &Command> {
    scenario.script().iter().filter_map(|statement| match &statement.action {
        Action::Command(command) => Some(command),
        _ => None,
    })
}

/// Whether a script limits the rate of replication.
pub(crate) fn throttles(scenario: &Scenario) -> bool {
    commands(scenario).any(|it| matches!(it, Command::Host(_, HostAction::Throttle(Some(_)))))
}

/// Whether a script has traffic in records. The lab keeps the times of such a script, and compares its totals.
pub(crate) fn has_totals(scenario: &Scenario) -> bool {
    !scenario.has_sizes() && commands(scenario).any(|command| command.traffic().is_some())
}

/// Whether a script starts the consumer that belongs to no group.
pub(crate) fn has_consumer(scenario: &Scenario) -> bool {
    commands(scenario)
        .any(|command| matches!(command, Command::Consume(..) | Command::ConsumeInRack(..)))
}

fn separates_consumer(scenario: &Scenario) -> bool {
    let is_client = |node: &Node| matches!(node, Node::Producer | Node::Consumer);
    has_consumer(scenario)
        && commands(scenario).any(|it| matches!(it, Command::CutLink(a, b) if is_client(a.max(b))))
}

/// Whether a topic's records go by themselves once they are old or too many.
pub(crate) fn expires(kept: &Retention) -> bool {
    kept.time.is_some() || kept.size.is_some()
}

/// What a topic's settings say about how long it keeps records.
pub(crate) fn kept(topic: &TopicSetup) -> Vec<String> {
    let Retention { policy, time, size, segment, tombstones } = topic.retention;
    let policy = match policy {
        CleanupPolicy::CompactAndDelete => Some("compact,delete"),
        CleanupPolicy::Compact => Some("compact"),
        CleanupPolicy::Delete => (*topic.name == *OFFSETS_TOPIC).then_some("compact"),
    };
    let mut settings = Vec::new();
    let mut set = |name: &str, value: Option<u64>| {
        settings.extend(value.map(|value| format!("{name}={}", value.cast_signed())));
    };
    set("retention.ms", time);
    set("retention.bytes", size.map(|records| u64::from(records) * RECORD_BYTES));
    // Operators can't set less than 1 MiB; Kafka's own tests use the other name.
    set("internal.segment.bytes", segment.map(|records| u64::from(records) * RECORD_BYTES));
    set("delete.retention.ms", tombstones);
    set("min.compaction.lag.ms", topic.compaction_lag.least);
    set("max.compaction.lag.ms", topic.compaction_lag.most);
    settings.extend(policy.map(|policy| format!("cleanup.policy={policy}")));
    // In the engine a record's time is that of its append.
    settings.extend(
        (topic.retention != Retention::default())
            .then(|| "message.timestamp.type=LogAppendTime".to_owned()),
    );
    settings
}

/// The group of each consumer: the one that the script adds it to, or else the first.
pub(crate) fn members(scenario: &Scenario, kafka: KafkaVersion) -> BTreeMap<u8, MembersPlan> {
    let config = Settings::of_kafka(kafka).config(scenario);
    let plan = |name: GroupName, group: GroupConfig| {
        let max_poll_records = scenario.config().poll_limit(&name);
        let isolation = scenario.config().isolation_level(&name);
        let name = name.map_or(GROUP.to_owned(), |name| group_id(&name));
        let topic = scenario.partition(group.topic)?.0.name.to_string();
        Some(MembersPlan {
            name,
            group: config.with_default_commit(group).in_release(kafka),
            topic,
            kafka,
            max_poll_records,
            isolation,
        })
    };
    let of_member = |id| {
        let added = commands(scenario).find_map(|command| match command {
            Command::Application(ApplicationCommand::AddGroup(name, ids, group))
                if ids.contains(&id) =>
            {
                plan(Some(name.clone()), **group)
            }
            _ => None,
        });
        Some((id, added.or_else(|| plan(None, scenario.group()?))?))
    };
    (1..=CONSUMERS_MAX).filter_map(of_member).collect()
}

/// What a small cluster needs, and what would do things by itself.
const ALWAYS: &[(&str, &str)] = &[
    ("auto.create.topics.enable", "false"),
    ("auto.leader.rebalance.enable", "false"),
    ("log.cleaner.enable", "false"),
    // Whoever was cut off tries anew each second, as in a scenario, and not after one, three, seven seconds.
    ("socket.connection.setup.timeout.ms", "1000"),
    // Its log is read whenever it has grown, and nothing shall be new where nothing has happened.
    ("metadata.max.idle.interval.ms", "0"),
    ("offsets.topic.num.partitions", "1"),
    ("offsets.topic.replication.factor", "1"),
    ("transaction.state.log.num.partitions", "1"),
];

/// Fetches what a scenario needs, unless it is there already.
pub(crate) fn jars_for(
    scenario: &Scenario,
    release: &Release,
    cache: &Path,
) -> LabResult<jars::Jars> {
    let (config, mut jars) = (scenario.config(), jars::prepare(release, cache)?);
    jars.mirror = config.mirror.map(|_| mirror::jars(release, cache)).transpose()?;
    jars.plugins = config.has_tiered_topics().then(|| tiers::plugin(release, cache)).transpose()?;
    Ok(jars)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_power_cut_is_refused_only_after_a_writeback() {
        let is_refused = |wait| {
            let text = format!(
                "scenario s\ncluster kafka=4.4 brokers=2\ntopic t rf=2\n\
                 produce m\nwait {wait}\nstop 0 power-cut\nwait 60s"
            );
            let scenario = Rc::new(Scenario::parse(&text).unwrap());
            writes_to_disk_before_power_cut(&scenario, scenario.kafka())
        };
        assert_eq!(["10s", "40s"].map(is_refused), [false, true]);
    }
}
