//! The sizes, write rates and limits that the input and the options give.

use std::collections::BTreeMap;

use highwater_input::units::{parse_rate, parse_size};
use highwater_kafka_text::DescribedPartition;
use highwater_protocol::catch_up::Bytes;

use super::model::Model;
use super::{Error, Options};

#[derive(Default)]
pub(super) struct Load {
    pub(super) throttle: Option<Bytes>,
    pub(super) bandwidth: Option<Bytes>,
    pub(super) free_space: Option<Bytes>,
    /// The typed ones, by the index of the topic and the partition's number.
    write_rates: BTreeMap<(usize, u32), Bytes>,
}

fn invalid(option: &'static str, found: &str, example: &'static str) -> Error {
    Error::Quantity { option, found: found.trim().to_owned(), example }
}

impl Load {
    pub(super) fn new(model: &Model, options: &Options) -> Result<Load, Error> {
        let read = |name, typed: &Option<String>, parse: fn(&str) -> Option<u64>, example| {
            let value = |text| {
                parse(text)
                    .filter(|it| *it > 0)
                    .map(Bytes::from)
                    .ok_or_else(|| invalid(name, text, example))
            };
            typed.as_deref().map(value).transpose()
        };
        Ok(Load {
            throttle: read("throttle", &options.throttle, parse_rate, "50MB/s, 50MiB/s")?,
            bandwidth: read("bandwidth", &options.bandwidth, parse_rate, "100MB/s, 1GiB/s")?,
            free_space: read("free-space", &options.free_space, parse_size, "500GB, 2TiB")?,
            write_rates: typed_rates(model, &options.write_rates)?,
        })
    }
}

/// A rate is divided among its partitions by their sizes.
fn typed_rates(model: &Model, typed: &str) -> Result<BTreeMap<(usize, u32), Bytes>, Error> {
    let mut rates = BTreeMap::new();
    for part in typed.split(',').filter(|it| !it.trim().is_empty()) {
        let (name, rate) =
            part.split_once('=').map_or((None, part), |(name, rate)| (Some(name.trim()), rate));
        if let Some(name) = name.filter(|name| model.topics.iter().all(|it| it.name != *name)) {
            return Err(Error::UnknownTopic(name.to_owned()));
        }
        let rate = parse_rate(rate)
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
    let divided = rates.into_values().flat_map(|(rate, shares)| {
        let total: Bytes = shares.iter().map(|(_, size)| size).sum();
        shares.into_iter().map(move |(key, size)| (key, (Bytes::from(rate) * size).div_ceil(total)))
    });
    Ok(divided.collect())
}

impl Model {
    /// The size of the leader's log, or else of another in-sync one.
    pub(super) fn size(&self, topic: usize, partition: &DescribedPartition) -> Option<Bytes> {
        let mut in_sync = partition.leader.iter().chain(&partition.isr);
        in_sync
            .find_map(|id| {
                self.paste.sizes.of_replica(*id, &self.topics[topic].name, partition.number)
            })
            .map(Bytes::from)
    }

    pub(super) fn write_rate(&self, topic: usize, partition: u32) -> Option<Bytes> {
        let measured =
            || self.paste.sizes.write_rate(&self.topics[topic].name, partition).map(Bytes::from);
        self.load.write_rates.get(&(topic, partition)).copied().or_else(measured)
    }
}
