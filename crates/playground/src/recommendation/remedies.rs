//! The changes of settings that a cause depends on, and what each of them costs in other failures.

use highwater_assessment::assessment::slider_position;
use highwater_engine::Fact;
use highwater_engine::host::HostAction;
use highwater_messages::{Lang, moments as words};
use highwater_protocol::produce::{Acks, admit};
use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::outcome::user_partitions;
use highwater_scenario::settings::Setting;
use highwater_scenario::sweep::RF_MAX;
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::cause::{Cause, DecisionKind, GroupDecision, Question};

type Sentence = fn(Lang) -> String;

/// A change that may prevent a harm. Only a replay shows whether it does.
#[derive(Clone, Copy, Debug)]
pub struct Remedy {
    pub setting: Setting,
    /// All settings after the change.
    pub settings: Settings,
    /// What the change costs in other failures. An upgrade has no drawback, and a weaker setting has a `Risk` instead.
    pub drawback: Option<Drawback>,
}

#[derive(Clone, Copy, Debug)]
pub enum Drawback {
    /// Writes stop when so many replicas are down.
    WritesStop(usize),
    Other(Sentence),
}

impl Drawback {
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        match self {
            Drawback::WritesStop(1) => words::drawback_one_down(lang),
            Drawback::WritesStop(count) => words::drawback_down(lang, count),
            Drawback::Other(text) => text(lang),
        }
    }
}

/// How many of a partition's replicas have to be down for its leader to reject `acks=all`.
#[must_use]
pub fn down_until_writes_stop(replicas: usize, minimum: usize) -> usize {
    (0..replicas)
        .find(|down| admit(Acks::All, replicas - down, minimum).is_err())
        .unwrap_or(replicas)
}

/// The values of the settings that are words, each with its drawback.
const WORDS: &[(Setting, &str, Sentence)] = &[
    (Setting::UncleanElection, "false", words::drawback_clean_election),
    (Setting::Commit, "after", words::drawback_commit_after),
    (Setting::Inbox, "true", words::drawback_inbox),
    (Setting::Outbox, "true", words::drawback_outbox),
    (Setting::DiscardLate, "true", words::drawback_discard_late),
    (Setting::DrainOnRevoke, "true", words::drawback_drain),
    (Setting::KeyOrder, "true", words::drawback_key_order),
    (Setting::AutoOffsetReset, "earliest", words::drawback_earliest),
    (Setting::DeadLetter, "true", words::drawback_dead_letter),
    (Setting::Assignor, "cooperative-sticky", words::drawback_cooperative),
    (Setting::GroupProtocol, "consumer", words::drawback_consumer_protocol),
    (Setting::StaticMembership, "true", words::drawback_static),
    (Setting::StaticMembership, "false", words::drawback_dynamic),
    (Setting::IsolationLevel, "read_committed", words::drawback_read_committed),
    (Setting::MirrorIsolation, "read_committed", words::drawback_read_committed),
    (Setting::SyncGroupOffsets, "true", words::drawback_synced_offsets),
];

/// The settings that can change the answer to a question, the most direct one first. Without a known question, these are the four main settings
/// and the release.
fn settings_behind(question: Option<Question>) -> &'static [Setting] {
    use Setting::*;
    match question {
        None | Some(Question::Election) => {
            &[UncleanElection, Acks, MinInsyncReplicas, Kafka, ReplicationFactor]
        }
        Some(Question::Ack | Question::Copies) => &[Acks, MinInsyncReplicas, ReplicationFactor],
        Some(Question::Minimum) => &[Acks, MinInsyncReplicas, ReplicationFactor, Kafka],
        Some(Question::Truncation) => &[Kafka, Acks, UncleanElection],
        Some(Question::Retry) => &[Kafka, Acks, Outbox],
        Some(Question::Transaction) => &[IsolationLevel, MirrorIsolation, Kafka],
        Some(Question::Mirror) => &[SyncGroupOffsets, AutoOffsetReset],
        Some(Question::Commit | Question::Redelivery) => {
            &[Commit, MaxPollRecords, Inbox, DiscardLate, DrainOnRevoke]
        }
        Some(Question::Resume | Question::Retention) => &[AutoOffsetReset],
        Some(Question::FailedRecord) => &[DeadLetter],
        Some(Question::Rebalance) => &[Assignor, GroupProtocol, StaticMembership, MaxPollRecords],
        Some(Question::Parallelism) => &[Consumers, KeyOrder],
        Some(Question::Backpressure) => &[Acks],
        // Timeouts, controllers and the offsets topic are part of a scenario's text.
        Some(Question::Detection | Question::Quorum | Question::Coordinator) => &[],
    }
}

/// What else the cause of a run depends on, as a scenario's text names it. A replay does not change these.
#[must_use]
pub(super) fn not_replayed(run: &Timeline, cause: &Cause) -> &'static [&'static str] {
    use GroupDecision::*;
    if fills_disk(run) {
        return &["disk.size", "retention.ms", "retention.bytes"];
    }
    let Some(decision) = cause.decisions().next() else { return &[] };
    match decision.kind {
        DecisionKind::FailureUnnoticed(_) | DecisionKind::SessionExpired { .. } => {
            &["broker.session.timeout.ms"]
        }
        DecisionKind::WaitedFor(_) => &["replica.lag.time.max.ms", "broker.session.timeout.ms"],
        DecisionKind::NoMajority { .. } => &["controllers"],
        DecisionKind::Unflushed(_) => &["flush.messages"],
        DecisionKind::TransactionOpen | DecisionKind::TransactionTimedOut => {
            &["transaction.timeout.ms"]
        }
        DecisionKind::Group(NoCoordinator | OffsetsBelowMinimum(_)) => {
            &["offsets.topic.replication.factor"]
        }
        DecisionKind::Group(DeletedUnread | ResetAfterDeletion) => &["retention.ms"],
        DecisionKind::Group(PolledTooLate(_)) => &["max.poll.interval.ms"],
        DecisionKind::Group(PollsTooSlowly(_)) => &["max.poll.records", "max.poll.interval.ms"],
        DecisionKind::Group(AwaitedSession { .. }) => &["session.timeout.ms"],
        DecisionKind::Group(NotCommitted(_) | CrashedBeforeCommit(_)) => &["app inbox"],
        DecisionKind::Group(Overloaded(_)) => &["partitions", "workers"],
        DecisionKind::BatchesTooSmall => &["batch.size", "producers", "partitions"],
        DecisionKind::AwaitedEachAck => &["send", "linger.ms"],
        DecisionKind::SentByApplication => &["send", "app inbox"],
        DecisionKind::SlowLeader(_) => &["partitions", "network.speed", "disk.speed"],
        DecisionKind::Group(BrokerTooSlow(_)) => &["network.speed", "disk.speed"],
        _ => match decision
            .consequence
            .as_ref()
            .map_or(decision.kind, |consequence| consequence.kind)
        {
            DecisionKind::BufferFilled => &["buffer.memory", "max.block.ms"],
            DecisionKind::HadNoMetadata => &["max.block.ms"],
            _ => &[],
        },
    }
}

fn fills_disk(run: &Timeline) -> bool {
    run.events().any(|event| {
        matches!(
            event.fact,
            Fact::DiskFilled { .. } | Fact::HostChanged { action: HostAction::FillDisk(_), .. }
        )
    })
}

/// The changes to try for the cause of a run under the user's settings, the most direct one first.
#[must_use]
pub fn remedies(run: &Timeline, current: &Settings, cause: &Cause) -> Vec<Remedy> {
    // Every replica stores the same records, so another replica only helps until its disk is full too.
    if fills_disk(run) {
        return Vec::new();
    }
    let scenario = run.model();
    let played = scenario.effective_settings(current);
    let mut all = Vec::new();
    for &setting in settings_behind(cause.question()) {
        // A run without a group or a mirror has no value for their settings.
        if setting.is_of_version() || played.get(setting).is_some() {
            all.extend(changes(run, current, setting).into_iter().map(|(settings, drawback)| {
                Remedy { setting, settings: settings.without_defaults(scenario), drawback }
            }));
        }
    }
    // Smaller polls help a consumer to poll in time. Elsewhere they only change which records a fault hits.
    let waits_for_poll = cause.decisions().any(|decision| {
        matches!(
            decision.kind,
            DecisionKind::Group(
                GroupDecision::PolledTooLate(_) | GroupDecision::RebalanceAwaited(_)
            )
        )
    });
    all.retain(|remedy| waits_for_poll || remedy.setting != Setting::MaxPollRecords);
    all.retain(|remedy| !scenario.plays_alike(&remedy.settings, current));
    all
}

fn changes(
    run: &Timeline,
    current: &Settings,
    setting: Setting,
) -> Vec<(Settings, Option<Drawback>)> {
    let scenario = run.model();
    let at = slider_position(scenario, current);
    let with = |value: u32, drawback| (current.with(setting, Some(value)), drawback);
    let other = |text| Some(Drawback::Other(text));
    let value = scenario.effective_settings(current).get(setting).unwrap_or(0);
    match setting {
        Setting::Acks if run.weakest_acks() == Acks::All => {
            vec![(current.with_acks(Some(Acks::Leader)), None)]
        }
        Setting::Acks => {
            let all = current.with_acks(Some(Acks::All));
            let mut changes = vec![(all, other(words::drawback_acks_all))];
            // Neither setting helps alone against a leader that acknowledges by itself.
            if at.min_isr < 2 && at.rf >= 2 {
                changes.push((
                    all.with_min_insync_replicas(Some(2)),
                    Some(Drawback::WritesStop(down_until_writes_stop(at.rf.into(), 2))),
                ));
            }
            changes
        }
        Setting::MinInsyncReplicas => Vec::from_iter((1..=at.rf).map(|minimum| {
            with(
                minimum.into(),
                (minimum > at.min_isr).then(|| {
                    Drawback::WritesStop(down_until_writes_stop(at.rf.into(), minimum.into()))
                }),
            )
        })),
        Setting::ReplicationFactor => Vec::from_iter((at.rf + 1..=RF_MAX).map(|count| {
            let brokers = current.brokers().map(|brokers| brokers.max(count));
            (
                current.with_replication_factor(Some(count)).with_brokers(brokers),
                other(words::drawback_replicas),
            )
        })),
        Setting::UncleanElection if !at.unclean => vec![with(1, None)],
        Setting::Kafka => {
            // The first release of each later generation, so that the first one that helps is named.
            let own = current.kafka(scenario);
            let later = Generation::ALL.into_iter().filter(|it| *it > own.generation());
            let versions = later.filter_map(|generation| match own.release() {
                Some(_) => KafkaVersion::all_releases().find(|it| {
                    it.generation() == generation && (own.uses_zookeeper() || !it.uses_zookeeper())
                }),
                None => Some(generation.into()),
            });
            let versions = versions.chain(own.release().map(|_| KafkaVersion::latest()));
            versions.map(|kafka| (current.with_kafka(kafka), None)).collect()
        }
        Setting::Consumers => {
            let partitions = user_partitions(run.last()).count() as u32;
            let counts = (value + 1..=partitions)
                .filter_map(|count| setting.row().read_word(&count.to_string()));
            counts.map(|count| with(count, other(words::drawback_consumers))).collect()
        }
        Setting::MaxPollRecords => {
            let smaller = [100, 10, 1].into_iter().filter(|records| *records < value);
            smaller.map(|records| with(records, other(words::drawback_small_polls))).collect()
        }
        _ => {
            let rows = WORDS.iter().filter(|(own, ..)| *own == setting);
            rows.filter_map(|(_, word, text)| {
                Some(with(setting.row().read_word(word)?, other(*text)))
            })
            .collect()
        }
    }
}
