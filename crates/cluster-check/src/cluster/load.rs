//! The sizes, write rates and limits that the input and the options give.

use std::collections::BTreeMap;

use highwater_cluster_input::DescribedPartition;
use highwater_cluster_input::paste::inventory::{Rate, Throttle};
use highwater_cluster_input::paste::throttles;
use highwater_input::units::{parse_rate, parse_size};
use highwater_protocol::catch_up::Bytes;

use super::model::Model;
use super::{Error, Options};
use crate::plan::PlannedDirectories;

/// The spare bandwidth of a broker, unless the user gives another one or a higher throttle.
const BANDWIDTH: Bytes = 100_000_000;
/// A smaller number without a unit is more likely to mean megabytes or gigabytes than bytes.
const MIN_PLAIN_NUMBER: u64 = 1_000;

#[derive(Default)]
pub(super) struct Load {
    /// The typed throttle.
    pub(super) throttle: Option<u64>,
    /// The throttles in the commands beside the plan, or else in those of the description.
    pub(super) pasted_throttles: Vec<(Throttle, Rate)>,
    bandwidth: Option<u64>,
    pub(super) free_space: Option<u64>,
    /// The log directories that the plan names.
    pub(super) planned_directories: PlannedDirectories,
    /// The typed rates, by the index of the topic and the partition's number.
    pub(super) write_rates: BTreeMap<(usize, u32), Bytes>,
}

fn invalid(option: &'static str, found: &str, example: &'static str) -> Error {
    Error::Quantity { option, found: found.trim().to_owned(), example }
}

/// Also reads Kafka's plain number of bytes, and Kubernetes' `500Gi` or `500G`.
fn size(text: &str) -> Option<u64> {
    let text = text.trim();
    let is_ambiguous =
        text.parse::<f64>().is_ok_and(|number| number > 0.0 && number < MIN_PLAIN_NUMBER as f64);
    parse_size(text).or_else(|| parse_size(&format!("{text}B"))).filter(|_| !is_ambiguous)
}

/// A rate has `/s`, or is Kafka's plain number of bytes per second. `10G` is often a link's speed in bits.
fn rate(text: &str) -> Option<u64> {
    let text = text.trim();
    let is_unambiguous =
        |amount: &&str| amount.ends_with(|last: char| last == 'i' || last.is_ascii_digit());
    parse_rate(text).or_else(|| size(Some(text.trim_end_matches("/s")).filter(is_unambiguous)?))
}

impl Load {
    pub(super) fn new(
        model: &Model,
        options: &Options,
        planned_directories: PlannedDirectories,
    ) -> Result<Load, Error> {
        let read = |name, typed: &Option<String>, parse: fn(&str) -> Option<u64>, example| {
            let value = |text| {
                parse(text).filter(|bytes| *bytes > 0).ok_or_else(|| invalid(name, text, example))
            };
            typed.as_deref().map(value).transpose()
        };
        let plan = highwater_input::clean(options.plan.as_deref().unwrap_or_default());
        let mut pasted_throttles = Vec::from_iter(throttles::in_commands(&plan));
        if pasted_throttles.is_empty() {
            pasted_throttles.clone_from(&model.throttles.in_commands);
        }
        Ok(Load {
            throttle: read("throttle", &options.throttle, rate, "50MB/s, 50000000")?,
            pasted_throttles,
            bandwidth: read("bandwidth", &options.bandwidth, rate, "100MB/s, 1GiB/s")?,
            free_space: read("free-space", &options.free_space, size, "500GB, 500Gi")?,
            planned_directories,
            write_rates: typed_rates(model, &options.write_rates)?,
        })
    }

    /// The throttle of a recommended plan does not depend on the writes, so that more load never shortens the estimate.
    pub(super) fn recommended_throttle(&self) -> u64 {
        self.throttle.unwrap_or(self.bandwidth(None).div_ceil(2) as u64)
    }

    /// Whoever chooses a throttle above the assumed bandwidth expects the brokers to reach it.
    pub(super) fn bandwidth(&self, chosen_throttle: Option<u64>) -> Bytes {
        self.bandwidth.map_or(BANDWIDTH.max(chosen_throttle.unwrap_or(0).into()), Bytes::from)
    }
}

/// A rate is divided among its partitions by their sizes. A higher rate from two snapshots takes its place.
fn typed_rates(model: &Model, typed: &str) -> Result<BTreeMap<(usize, u32), Bytes>, Error> {
    let mut rates = BTreeMap::new();
    for part in typed.split(',').filter(|it| !it.trim().is_empty()) {
        let (name, rate) =
            part.split_once('=').map_or((None, part), |(name, rate)| (Some(name.trim()), rate));
        if let Some(name) = name.filter(|name| model.topics.iter().all(|it| it.name != *name)) {
            return Err(Error::UnknownTopic(name.to_owned()));
        }
        let rate = self::rate(rate)
            .ok_or_else(|| invalid("write-rate", part, "20MB/s, orders=500kB/s"))?;
        if rates.insert(name, (rate, Vec::new())).is_some() {
            return Err(Error::Option(format!("write-rate {typed}")));
        }
    }
    for (index, topic) in model.topics.iter().enumerate() {
        let name = Some(topic.name.as_str()).filter(|name| rates.contains_key(&Some(*name)));
        if let Some((_, shares)) = rates.get_mut(&name) {
            shares.extend(
                topic
                    .partitions
                    .iter()
                    .map(|it| ((index, it.number), model.size(index, it).unwrap_or(0).max(1))),
            );
        }
    }
    rates.retain(|_, (rate, shares)| {
        let measured = shares.iter().map(|((topic, number), _)| model.write_rate(*topic, *number));
        measured.sum::<Option<Bytes>>().is_none_or(|measured| measured <= Bytes::from(*rate))
    });
    let divided = rates.into_values().flat_map(|(rate, shares)| {
        let total: Bytes = shares.iter().map(|(_, size)| size).sum();
        shares.into_iter().map(move |(key, size)| (key, (Bytes::from(rate) * size).div_ceil(total)))
    });
    Ok(divided.collect())
}

impl Model {
    /// The size of the leader's log, or else of another in-sync one.
    pub(super) fn size(&self, topic: usize, partition: &DescribedPartition) -> Option<Bytes> {
        let facts = self.facts(topic, partition.number);
        partition
            .leader
            .iter()
            .chain(&partition.isr)
            .find_map(|id| facts.size_on(*id))
            .map(Bytes::from)
    }

    pub(super) fn write_rate(&self, topic: usize, partition: u32) -> Option<Bytes> {
        let measured = || self.facts(topic, partition).write_rate.map(Bytes::from);
        self.load.write_rates.get(&(topic, partition)).copied().or_else(measured)
    }
}
