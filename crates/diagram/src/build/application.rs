//! Reads the state of the applications from a cluster.

use highwater_engine::application::Safeguard;
use highwater_engine::client::member::GroupConsumer;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::processing::{Handover, KeyValues};
use highwater_engine::{Cluster, Event, PartitionId};
use highwater_messages::application::ApplicationLabel as Label;
use highwater_messages::caption;
use highwater_protocol::RecordId;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::quorum::is_majority;
use highwater_protocol::retention::CleanupPolicy;
use highwater_protocol::sorting::SharedSort;

use super::{Extent, View, group, record_name, tail};
use crate::application::{AddedGroup, ApplicationPanel, Chip, QuorumCount, SceneSnapshot};
use crate::draw::Style;
use crate::model::Scene;

/// No picture is wide enough for more chips of one kind.
pub(super) const CHIPS_MAX: usize = 32;

impl SceneSnapshot {
    /// [`Scene::tail`], with the applications.
    #[must_use]
    pub fn of(cluster: &Cluster, recent: &[&Event]) -> SceneSnapshot {
        SceneSnapshot::with(cluster, Scene::tail(cluster, recent))
    }

    /// The same with the records around one more offset.
    #[must_use]
    pub fn around(cluster: &Cluster, recent: &[&Event], offset: Option<u32>) -> SceneSnapshot {
        let view = View { recent, pan: offset, ..View::default() };
        SceneSnapshot::with(cluster, Scene::build(cluster, view, Extent::Tail))
    }

    /// The same for a detailed diagram. It reads the whole logs.
    #[must_use]
    pub fn detailed(cluster: &Cluster, view: View<'_>) -> SceneSnapshot {
        SceneSnapshot::with(cluster, Scene::build(cluster, view, Extent::Detailed))
    }

    fn with(cluster: &Cluster, scene: Scene) -> SceneSnapshot {
        let spans = tail::spans(cluster, &scene.partitions, &scene.focus, scene.pan);
        let groups = cluster.groups().filter_map(|status| {
            let name = status.name().clone()?;
            Some(AddedGroup { name, view: group::group(cluster, status, &spans) })
        });
        let members = cluster.groups().flat_map(|group| {
            group.members().filter_map(move |it| Some((it.id.consumer, member_state(group, it)?)))
        });
        let panels = cluster.groups().flat_map(|group| group_panels(cluster, group));
        SceneSnapshot {
            groups: groups.collect(),
            members: members.collect(),
            lags: super::clients::lags(cluster),
            assignments: super::clients::assignments(cluster)
                .map(|(node, id)| (node, id.0))
                .collect(),
            fetch_errors: super::clients::fetch_errors(cluster),
            segments: super::cleanup::segments(cluster, &scene),
            tombstones: super::cleanup::tombstones(cluster, &scene),
            requests: super::clients::requests(cluster),
            producer_error: super::clients::producer_error(cluster),
            blocking_lso: super::clients::blocking_lso(cluster),
            producer_is_up: Some(cluster.producer().is_up())
                .filter(|is_up| !is_up || cluster.ledger().has_transactions()),
            other_partitions: Vec::new(),
            copies: Vec::from_iter(super::copies::remote_storage(cluster, &scene)),
            has_clients: true,
            mirrored_offsets: Default::default(),
            sizes: crate::sizes::of(cluster),
            replaced_disks: cluster.replaced_disks(),
            metadata_copies: cluster.metadata_copies().collect(),
            metadata_loss: cluster.metadata_loss().cloned(),
            all_brokers: cluster.brokers().iter().map(|it| it.id).collect(),
            panels: panels
                .chain(publisher_panels(cluster))
                .chain(retention_panels(cluster))
                .chain(topic_panels(cluster))
                .collect(),
            writes: super::writes::of(cluster, &scene),
            last_stable: super::lane::last_stable(cluster, &scene),
            checkpoints: super::lane::checkpoints(cluster),
            committed_ends: super::lane::committed_ends(cluster),
            divergences: super::guide::divergences(cluster),
            consumers: super::consumers::of(cluster, &spans, &Default::default()),
            transactions: super::records::transactions(cluster, &scene),
            quorum: quorum(cluster),
            uses_zookeeper: cluster.kafka().uses_zookeeper(),
            allows_unclean: cluster
                .partitions()
                .filter(|id| cluster.unclean_election(*id) == Some(UncleanElection::Enabled))
                .collect(),
            metadata_ends: cluster
                .voters()
                .iter()
                .map(|node| (node.voter.id.0, node.voter.log.end().0))
                .collect(),
            unwritable: super::clients::unwritable(cluster, &scene),
            with_losses: super::clients::with_losses(cluster),
            exchanges: Vec::new(),
            known_ends: Vec::new(),
            timeouts: Vec::new(),
            records: Default::default(),
            elections: Default::default(),
            unclean_shutdowns: Default::default(),
            has_missed_restart: false,
            spans,
            scene,
        }
    }
}

fn quorum(cluster: &Cluster) -> Option<QuorumCount> {
    let (running, voters) = cluster.running_voters()?;
    let majority = (1..=voters.len()).find(|count| is_majority(*count, voters))?;
    Some(QuorumCount { running, total: voters.len(), majority })
}

fn member_state(group: GroupStatus<'_>, member: &GroupConsumer) -> Option<Chip> {
    if !member.is_up {
        return member.has_process().then_some((Label::Closing, Style::None));
    } else if !member.reading.is_empty() && group.state().member(member.id).is_none() {
        return Some((Label::Removed, Style::Bad));
    } else if member.commits_are_rejected() {
        return Some((Label::CommitsFail, Style::Bad));
    } else if member.is_paused() {
        return Some((Label::Paused, Style::Eligible));
    } else if group.is_rebalancing() {
        return Some((Label::Rebalancing, Style::Eligible));
    }
    let handover = group.results().handovers.get(&member.id.consumer);
    Some(
        match handover
            .filter(|_| group.application().has_listener() && member.reading.is_empty())?
        {
            Handover::Revoked => (Label::Revoked, Style::None),
            Handover::Lost => (Label::Lost, Style::Bad),
        },
    )
}

pub(super) fn plain(text: String) -> Chip {
    (Label::Plain(text), Style::None)
}

fn group_panels(cluster: &Cluster, group: GroupStatus<'_>) -> Vec<ApplicationPanel> {
    let (settings, results) = (group.application(), group.results());
    let mut panels = Vec::new();
    let mut add =
        |title, chips| panels.push(ApplicationPanel { owner: group.name().clone(), title, chips });
    if group.config().poison.is_put_aside {
        let records = group.dead_letters().iter().rev().take(CHIPS_MAX).rev();
        let chip = |record: &RecordId| {
            let attempts = group.config().poison.retries + 1;
            (
                Label::AfterFailures(record_name(cluster, *record).to_string(), attempts),
                Style::Stalled,
            )
        };
        add(Label::DeadLetters, records.map(chip).collect());
    }
    match settings.get(Safeguard::Inbox) {
        Some(true) => add(Label::Inbox, inbox(cluster, group)),
        Some(false) => add(Label::Inbox, vec![(Label::Off, Style::None)]),
        None => {}
    }
    if settings.get(Safeguard::DiscardLate).is_some() {
        add(Label::Workers, workers(cluster, group));
    }
    if settings.resume_at.is_some() {
        add(Label::Rates, rates(cluster, group));
    }
    if settings.get(Safeguard::KeyOrder).is_some() {
        let mut keys = Vec::from_iter(group.backlog_by_key());
        keys.sort_shared_by_key(|(_, count)| std::cmp::Reverse(*count));
        add(
            Label::Backlog,
            keys.iter().map(|(key, count)| plain(format!("{key} ×{count}"))).collect(),
        );
    }
    let topic = cluster.config().partition(group.config().topic);
    if results.snapshot.is_some() || topic.is_some_and(|(it, _)| it.retention.policy.compacts()) {
        let stale = group.stale_keys();
        let mut current = results.cache.clone();
        current.retain(|key, _| !stale.contains(key));
        let stale = stale.iter().filter(|key| results.cache.contains_key(key));
        let stale = stale.map(|key| (Label::Stale(key.to_string()), Style::Bad));
        add(Label::Cache, stale.chain(values(cluster, &current)).collect());
    }
    if let Some(snapshot) = &results.snapshot {
        let offsets: Vec<_> = snapshot.offsets.values().map(ToString::to_string).collect();
        let next = (Label::NextOffset(offsets.join(", ")), Style::None);
        add(Label::Snapshot, [next].into_iter().chain(values(cluster, &snapshot.values)).collect());
    }
    panels
}

fn values(cluster: &Cluster, values: &KeyValues) -> impl Iterator<Item = Chip> {
    values
        .iter()
        .take(CHIPS_MAX)
        .map(|(key, record)| plain(format!("{key}={}", record_name(cluster, *record))))
}

fn inbox(cluster: &Cluster, group: GroupStatus<'_>) -> Vec<Chip> {
    let chip = |event: RecordId| {
        let name = record_name(cluster, event).to_string();
        if group.results().deduplicated.contains(&event) {
            (Label::Skipped(name), Style::Healthy)
        } else {
            plain(name)
        }
    };
    let newest = group.results().events().rev().take(CHIPS_MAX).map(chip);
    let (plain, marked): (Vec<_>, Vec<_>) = newest.partition(|(_, tone)| *tone == Style::None);
    plain.into_iter().chain(marked).rev().collect()
}

fn workers(cluster: &Cluster, group: GroupStatus<'_>) -> Vec<Chip> {
    let discarded = group.results().discarded.iter().rev().take(CHIPS_MAX);
    let discarded = discarded
        .map(|it| (Label::Discarded(record_name(cluster, *it).to_string()), Style::Healthy));
    let running = group.members().flat_map(|member| {
        member.work.iter().take(CHIPS_MAX).map(move |task| {
            let is_owner =
                group.reader_of(task.partition).is_some_and(|(it, _)| it.id == member.id);
            let label = Label::Working(
                member.id.consumer.into(),
                record_name(cluster, task.record).to_string(),
            );
            (label, if is_owner && !task.is_late() { Style::None } else { Style::Bad })
        })
    });
    running.chain(discarded).collect()
}

fn rates(cluster: &Cluster, group: GroupStatus<'_>) -> Vec<Chip> {
    let input = group.partitions().map(|id| cluster.input_rate(id)).sum();
    let output = group.partitions().map(|id| group.processing_rate(id)).sum();
    let queued = group.members().map(|member| member.work.len() as u32).max().unwrap_or(0);
    let capacity = group.config().queue.unwrap_or(0);
    let progress = group.partitions().filter_map(|id| group.progress(id));
    let lag = progress.map(|it| it.end.0.saturating_sub(it.committed.unwrap_or(it.effect).0)).sum();
    vec![
        (Label::Rate(input, output), if output < input { Style::Bad } else { Style::None }),
        (
            Label::Queue(queued, capacity),
            if queued < capacity { Style::None } else { Style::Eligible },
        ),
        (Label::Lag(lag), Style::None),
    ]
}

fn publisher_panels(cluster: &Cluster) -> Vec<ApplicationPanel> {
    let (publisher, config) = (cluster.publisher(), cluster.config());
    let mut panels = Vec::new();
    for (&topic, &is_closed) in publisher.gates.iter() {
        let held = publisher
            .held
            .iter()
            .filter(|it| cluster.topic_partitions(topic).any(|id| id == it.partition));
        let mut chips = vec![if is_closed {
            (Label::Closed, Style::Eligible)
        } else {
            (Label::Open, Style::None)
        }];
        chips.extend(held.map(|write| (Label::Held(write.name.to_string()), Style::None)));
        if cluster.is_drained(topic) {
            let is_checked = !is_closed && cluster.is_reconciled(topic);
            chips.push((
                if is_checked { Label::Reconciled } else { Label::Drained },
                Style::Healthy,
            ));
        }
        let owner = config.partition(topic).filter(|_| publisher.gates.len() > 1);
        panels.push(ApplicationPanel {
            owner: owner.map(|(it, _)| it.name.clone()),
            title: Label::Gate,
            chips,
        });
    }
    if publisher.has_outbox || !publisher.deliveries.is_empty() {
        let unsent = publisher
            .unsent()
            .map(|it| format!("{} → {}", it.event, config.partition_name(it.partition)));
        let mut chips: Vec<_> = unsent.map(|text| (Label::Plain(text), Style::Eligible)).collect();
        chips.extend((!publisher.has_outbox).then_some((Label::Off, Style::None)));
        panels.push(ApplicationPanel { owner: None, title: Label::Outbox, chips });
        let lacking = cluster
            .one_sided_events()
            .map(|(name, id)| Label::Lacks(config.partition_name(id), name.to_string()));
        let mut chips: Vec<_> = lacking.map(|label| (label, Style::Bad)).collect();
        chips.extend(chips.is_empty().then_some((Label::Same, Style::Healthy)));
        panels.push(ApplicationPanel { owner: None, title: Label::Comparison, chips });
    }
    panels
}

fn retention_panels(cluster: &Cluster) -> impl Iterator<Item = ApplicationPanel> {
    cluster.config().topics.iter().filter_map(|topic| {
        let retention = topic.retention;
        let time = retention.time.map(|ms| plain(format!("retention.ms={}", ms.cast_signed())));
        let size = retention.size.map(|count| plain(format!("retention.records={count}")));
        let is_both = retention.policy == CleanupPolicy::CompactAndDelete;
        let policy = is_both.then(|| plain("compact,delete".to_owned()));
        let chips: Vec<_> = time.into_iter().chain(size).chain(policy).collect();
        (!chips.is_empty()).then(|| ApplicationPanel {
            owner: None,
            title: Label::Plain(topic.name.to_string()),
            chips,
        })
    })
}

/// The settings of each topic, if the topics differ in whether they allow an unclean election.
fn topic_panels(cluster: &Cluster) -> Vec<ApplicationPanel> {
    let config = cluster.config();
    let firsts = cluster.partitions().filter(|id| {
        !config.is_internal(*id) && config.partition(*id).is_some_and(|(_, number)| number == 0)
    });
    let firsts = Vec::from_iter(firsts);
    if firsts
        .windows(2)
        .all(|pair| cluster.elects_uncleanly(pair[0]) == cluster.elects_uncleanly(pair[1]))
    {
        return Vec::new();
    }
    let panel = |id: PartitionId| {
        let last = super::clients::sent(cluster).find(|batch| batch.partition == id);
        let mut chips = vec![plain(format!("unclean={}", cluster.elects_uncleanly(id)))];
        chips.extend(last.map(|batch| plain(caption::acks(batch.acks).to_owned())));
        Some(ApplicationPanel::new(Label::Plain(config.partition(id)?.0.name.to_string()), chips))
    };
    firsts.into_iter().filter_map(panel).collect()
}
