//! The rows of external effects, metrics, `--describe` and stop conditions.

use highwater_engine::Cluster;
use highwater_engine::event::Fact;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::metrics::MetricSource;
use highwater_engine::verdict::Verdict;
use highwater_kafka_output::topics::describe_partition;
use highwater_messages::application::ApplicationLabel as Label;
use highwater_protocol::RecordId;
use highwater_protocol::sorting::SharedSort;

use super::Past;
use crate::application::{ApplicationPanel, Chip};
use crate::build::application::{CHIPS_MAX, plain};
use crate::build::lane::is_lost;
use crate::build::record_name;
use crate::draw::Style;
use crate::focus::Focus;

pub(super) fn of(cluster: &Cluster, focus: &Focus, past: &Past<'_>) -> Vec<ApplicationPanel> {
    let mut panels = Vec::new();
    for group in cluster.groups().filter(|_| focus.effects) {
        let chips = effects(cluster, group, past);
        panels.push(ApplicationPanel::new(Label::Effects, chips).of(group.name().clone()));
    }
    for name in &focus.metrics {
        panels.push(ApplicationPanel::new(Label::Plain((*name).to_owned()), metric(cluster, name)));
    }
    let partitions = || cluster.partitions().filter(|id| !cluster.config().is_internal(*id));
    for id in partitions().filter(|_| focus.describe) {
        // The topic and the partition are in the title.
        let line = describe_partition(cluster, id);
        let mut fields = line.trim_end().split('\t').skip(3).map(|field| plain(field.to_owned()));
        let title = Label::Plain(cluster.config().partition_name(id));
        panels.push(ApplicationPanel::new(title, fields.by_ref().take(2).collect()));
        panels.push(ApplicationPanel::new(Label::Plain(String::new()), fields.collect()));
    }
    panels
}

pub(super) fn of_stop_conditions(conditions: Vec<(String, bool)>) -> Option<ApplicationPanel> {
    let chips = Vec::from_iter(conditions.into_iter().map(|(text, is_met)| {
        if is_met { (Label::ConditionMet(text), Style::Bad) } else { plain(text) }
    }));
    (!chips.is_empty()).then(|| ApplicationPanel::new(Label::StopIf, chips))
}

/// The records that a group has processed, in the order in which it first did.
fn effects(cluster: &Cluster, group: GroupStatus<'_>, past: &Past<'_>) -> Vec<Chip> {
    let first_done = |record: RecordId| {
        past.lasting.iter().rposition(|fact| match **fact {
            Fact::WorkDone { partition, offset, .. } => cluster
                .acting_leader(partition)
                .and_then(|leader| leader.log.entry(offset))
                .is_some_and(|entry| entry.record == record),
            _ => false,
        })
    };
    let is_late = |record: RecordId| {
        let mut verdicts = cluster.verdicts().iter();
        verdicts.any(|(_, verdict)| matches!(verdict, Verdict::KeyOrderBroken { record: late, .. } if *late == record))
    };
    let mut records = Vec::from_iter(group.results().events().rev().take(CHIPS_MAX));
    records.reverse();
    // A lost record has no offset to go by, so the order of writing stays.
    if records.iter().all(|record| first_done(*record).is_some()) {
        records.sort_shared_by_key(|record| std::cmp::Reverse(first_done(*record)));
    }
    let chip = |record: RecordId| {
        let name = record_name(cluster, record).to_string();
        match group.times_done(record) {
            _ if is_lost(cluster, record) => (Label::NotInLog(name), Style::Bad),
            _ if is_late(record) => (Label::OutOfOrder(name), Style::Bad),
            times @ 2.. => (Label::Plain(format!("{name} ×{times}")), Style::Bad),
            _ => plain(name),
        }
    };
    records.into_iter().map(chip).collect()
}

/// The values of a metric that are not zero, each with its broker.
fn metric(cluster: &Cluster, name: &str) -> Vec<Chip> {
    let is_meant = |bean: &str| bean.rsplit_once("name=").is_some_and(|(_, own)| own == name);
    let metrics = cluster.metrics();
    let raised = metrics.iter().filter(|metric| is_meant(&metric.name) && metric.value != 0);
    let mut chips = Vec::from_iter(raised.map(|metric| {
        // A meter is shown as its count, since the model has no rates.
        let count = if name.ends_with("PerSec") { "Count=" } else { "" };
        let value = format!("{count}{}", metric.value);
        let label = match metric.source {
            MetricSource::Broker(id) => Label::OnBroker(value, cluster.node_ids().label(id)),
            MetricSource::Controller => Label::Plain(value),
        };
        (label, Style::Stalled)
    }));
    if chips.is_empty() {
        chips.push(plain("0".to_owned()));
    }
    chips
}
