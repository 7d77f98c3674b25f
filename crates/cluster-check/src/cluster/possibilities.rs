//! What the input leaves open, and on which of it a result depends.

use std::collections::BTreeSet;

use highwater_cluster_input::paste::PastedTopic;
use highwater_cluster_input::paste::blocks::quote;
use highwater_cluster_input::paste::inventory::BrokerSettings;
use highwater_protocol::KafkaVersion;
use highwater_protocol::sorting::{InsertAll, SharedSort};

use super::inherited::Inherited;
use super::{Options, Unknown};
use crate::Objection;
use crate::shape::{Layout, Possibility, intersection};

/// The values that a topic's settings can have, ascending.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Settings {
    pub(super) min_isr: Vec<u8>,
    pub(super) unclean: Vec<bool>,
}

impl Settings {
    /// An unknown minimum can be anything up to `max_min_isr`.
    pub(super) fn of(
        topic: &PastedTopic,
        of_brokers: &BrokerSettings,
        [inherited_min_isr, inherited_unclean]: &[Inherited; 2],
        options: &Options,
        max_min_isr: u8,
    ) -> Result<Settings, Objection> {
        let invalid =
            |value: &str| Objection::BadMinimum(topic.described.name.clone(), quote(value));
        let (values, is_all) = inherited_min_isr.values(topic, of_brokers);
        let parse = |value: &str| {
            value.parse::<u8>().ok().filter(|count| *count > 0).ok_or_else(|| invalid(value))
        };
        let mut min_isr = values.into_iter().map(parse).collect::<Result<BTreeSet<u8>, _>>()?;
        if !is_all {
            min_isr.extend(options.min_isr.map_or(1..=max_min_isr, |value| value..=value));
        }
        let (values, is_all) = inherited_unclean.values(topic, of_brokers);
        let stated = values.into_iter().map(|value| value.to_lowercase().parse::<bool>().ok());
        let stated: Vec<Option<bool>> =
            stated.chain((!is_all).then_some(options.unclean)).collect();
        let is_possible = |value: &bool| stated.contains(&None) || stated.contains(&Some(*value));
        Ok(Settings {
            min_isr: min_isr.into_iter().collect(),
            unclean: [false, true].into_iter().filter(is_possible).collect(),
        })
    }

    /// Every combination that can make a difference to this partition.
    pub(super) fn possibilities(
        &self,
        layout: &Layout,
        versions: &[KafkaVersion],
        power_can_fail: bool,
    ) -> Vec<Possibility> {
        // An unclean election loses records only if a stale replica runs while the whole ISR is gone.
        let can_elect_stale = layout.leader.is_none()
            || !layout.lagging().union(layout.stopped).is_empty()
            || layout.isr.len() == 1 && layout.has_copies_to_make();
        let unclean = if can_elect_stale { &self.unclean[..] } else { &self.unclean[..1] };
        let flag = |is_open: bool| [false, true].into_iter().take(1 + usize::from(is_open));
        let mut all = Vec::new();
        for &kafka in versions.iter().rev() {
            for &min_isr in &self.min_isr {
                for &unclean in unclean {
                    for lost_power in flag(power_can_fail && layout.leader.is_none()) {
                        for unclean_shutdown in flag(layout.has_stopped_elr_member()) {
                            let stale = flag(layout.is_elr_hidden && layout.has_copies_to_make());
                            all.extend(stale.map(|stale_elr| Possibility {
                                kafka,
                                min_isr,
                                unclean,
                                lost_power,
                                unclean_shutdown,
                                stale_elr,
                                last_in_sync: None,
                            }));
                        }
                    }
                }
            }
        }
        let down = intersection(layout.complete(), layout.down);
        if layout.hides_isr() && layout.complete().len() > 1 {
            let with_each = all.iter().filter(|it| layout.is_elr_hidden || !it.kafka.has_elr());
            let with_each = with_each
                .flat_map(|it| down.iter().map(|id| Possibility { last_in_sync: Some(id), ..*it }));
            all.extend(Vec::from_iter(with_each));
        }
        all
    }
}

/// When a result holds. A list is empty unless it narrows the possibilities.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) struct Condition {
    pub(super) unknowns: BTreeSet<Unknown>,
    pub(super) versions: Vec<KafkaVersion>,
    pub(super) min_isr: Vec<u8>,
    pub(super) unclean: Vec<bool>,
    pub(super) lost_power: Vec<bool>,
    pub(super) unclean_shutdown: Vec<bool>,
    pub(super) stale_elr: Vec<bool>,
    /// It holds if the voters that are left have not caught up.
    pub(super) lagging_voters: bool,
    /// It also holds in other cases, if unclean election is enabled.
    pub(super) or_unclean: bool,
}

impl Condition {
    /// The same for every version that a simulated one stands for.
    pub(super) fn for_groups(self, groups: &[Vec<KafkaVersion>]) -> Condition {
        let holding =
            groups.iter().filter(|group| self.versions.iter().any(|it| group.contains(it)));
        let mut versions = Vec::from_iter(holding.flatten().copied());
        versions.sort_shared();
        Condition { versions, ..self }
    }

    pub(super) fn of(holding: &[Possibility], all: &[Possibility]) -> Condition {
        let mut unknowns = BTreeSet::new();
        for other in all.iter().filter(|other| !holding.contains(other)) {
            unknowns.extend(holding.iter().filter_map(|one| only_difference(*one, *other)));
        }
        let clean =
            |list: &[Possibility]| Vec::from_iter(list.iter().copied().filter(|one| !one.unclean));
        if (1..holding.len().div_ceil(2)).contains(&clean(holding).len())
            && clean(holding) != clean(all)
        {
            return Condition {
                unknowns,
                or_unclean: true,
                ..Condition::of(&clean(holding), &clean(all))
            };
        }
        // A release that ignores the setting says nothing about which value matters.
        let with_setting = Vec::from_iter(
            holding.iter().copied().filter(|one| one.kafka.supports_unclean_setting()),
        );
        Condition {
            unknowns,
            or_unclean: false,
            lagging_voters: false,
            versions: narrowed(holding, all, |one| one.kafka),
            min_isr: narrowed(holding, all, |one| one.min_isr),
            unclean: narrowed(&with_setting, all, |one| one.unclean),
            lost_power: narrowed(holding, all, |one| one.lost_power),
            unclean_shutdown: narrowed(holding, all, |one| one.unclean_shutdown),
            stale_elr: narrowed(holding, all, |one| one.stale_elr),
        }
    }
}

fn narrowed<T: Ord>(
    holding: &[Possibility],
    all: &[Possibility],
    value: fn(&Possibility) -> T,
) -> Vec<T> {
    let values: BTreeSet<T> = holding.iter().map(value).insert_all();
    if all.iter().all(|one| values.contains(&value(one))) {
        Vec::new()
    } else {
        values.into_iter().collect()
    }
}

fn only_difference(a: Possibility, b: Possibility) -> Option<Unknown> {
    let version = match a.kafka.has_elr() == b.kafka.has_elr() {
        true => Some(Unknown::Version),
        false => (a.kafka.release() == b.kafka.release()).then_some(Unknown::Elr),
    };
    let neighbours = [
        (Possibility { kafka: b.kafka, ..a }, version),
        (Possibility { min_isr: b.min_isr, ..a }, Some(Unknown::MinIsr)),
        (Possibility { unclean: b.unclean, ..a }, Some(Unknown::Unclean)),
        (Possibility { lost_power: b.lost_power, ..a }, Some(Unknown::Unflushed)),
        (Possibility { unclean_shutdown: b.unclean_shutdown, ..a }, Some(Unknown::Unflushed)),
        (Possibility { stale_elr: b.stale_elr, ..a }, Some(Unknown::Elr)),
        (Possibility { last_in_sync: b.last_in_sync, ..a }, Some(Unknown::Isr)),
    ];
    neighbours.into_iter().find(|(neighbour, _)| *neighbour == b)?.1
}
