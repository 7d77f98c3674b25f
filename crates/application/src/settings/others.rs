//! The settings that are not simulated, and the answers that they could change.

use super::{ALL, Setting, Side, side_of_key, uniform};
use crate::files::{Entry, Place};
use crate::outcomes::Outcome;

/// A setting that is not simulated. Its value is not kept.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Other {
    pub(crate) key: String,
    pub(crate) place: Place,
    pub(crate) effect: Effect,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Effect {
    /// No answer depends on it.
    None,
    /// No client gets it. It may be meant for this setting.
    Ignored(Option<&'static Setting>),
    /// It can turn a no for these into a yes.
    Adds(&'static [Outcome]),
    /// It can change these answers either way.
    Changes(&'static [Outcome]),
}

/// The keys of Kafka Streams, Kafka Connect and librdkafka, whose clients have other defaults.
const OF_OTHER_CLIENTS: [&str; 11] = [
    "application.id",
    "processing.guarantee",
    "key.converter",
    "connector.class",
    "metadata.broker.list",
    "request.required.acks",
    "message.timeout.ms",
    "message.send.max.retries",
    "queue.buffering.max.ms",
    "enable.auto.offset.store",
    "share.acknowledgement.mode",
];

const INTERCEPTORS: &str = "interceptor.classes";

/// A log has every setting, so those on which no answer depends are left out.
pub(crate) fn is_read_from_log(key: &str) -> bool {
    key == INTERCEPTORS || Setting::of_client(key).is_some()
}

impl Other {
    /// `None` for a key that does not look like the name of a setting, since it can be a part of a secret.
    pub(super) fn new(entry: &Entry, effect: Effect) -> Option<Other> {
        let is_word =
            |word: &str| word.len() <= 30 && word.chars().all(|it| it.is_ascii_alphanumeric());
        let is_name = entry.key.contains(['.', '_'])
            && entry.key.split(['.', '-', '_', '[', ']']).all(is_word);
        let key =
            if is_name || effect == Effect::None { entry.key.clone() } else { "…".to_owned() };
        (is_name || effect != Effect::None).then(|| Other {
            key,
            place: entry.place.clone(),
            effect,
        })
    }

    /// Whether it leaves open an answer that the simulation gives.
    pub(crate) fn leaves_open(&self, outcome: Outcome, is_possible: bool) -> bool {
        match self.effect {
            Effect::Adds(outcomes) => !is_possible && outcomes.contains(&outcome),
            Effect::Changes(outcomes) => outcomes.contains(&outcome),
            Effect::None | Effect::Ignored(_) => false,
        }
    }
}

/// The setting whose name a key has in another spelling, such as `enable-idempotence` or `session-timeout`.
pub(super) fn lookalike(key: &str) -> Option<&'static Setting> {
    let key = uniform(key);
    let has_name =
        |it: &&Setting| uniform(it.name).trim_end_matches("ms") == key.trim_end_matches("ms");
    ALL.iter().copied().filter(|setting| setting.side != Side::Topic).find(has_name)
}

/// The same, or else the setting of a client whose name differs by a typing mistake.
pub(super) fn meant_by(key: &str, side: Option<Side>) -> Option<&'static Setting> {
    let key = uniform(key);
    let is_near = |it: &&Setting| {
        Some(it.side) == side
            && strsim::damerau_levenshtein(&uniform(it.name), &key) <= 1 + key.len() / 12
    };
    lookalike(&key).or_else(|| ALL.iter().copied().find(is_near))
}

/// The effect of a key that these clients get, and that is not simulated.
pub(super) fn effect_in_client(key: &str, sides: &[Side]) -> Effect {
    match key {
        _ if OF_OTHER_CLIENTS.contains(&key) => Effect::Changes(&Outcome::ALL),
        // `ConsumerInterceptor.onConsume` can remove records.
        INTERCEPTORS if sides.contains(&Side::Consumer) => Effect::Adds(&[Outcome::NeverProcessed]),
        _ => match lookalike(key) {
            Some(setting)
                if setting.name != key
                    || setting.is_of_container()
                    || side_of_key(key).is_some() =>
            {
                Effect::Ignored(Some(setting))
            }
            None if let Some(setting) =
                sides.iter().find_map(|side| meant_by(key, Some(*side))) =>
            {
                Effect::Ignored(Some(setting))
            }
            _ => Effect::None,
        },
    }
}

/// The client and the effect of a key such as `app.kafka.acks`, which the application's own code may pass to that client.
pub(super) fn in_own_code(key: &str) -> Option<(Side, Effect)> {
    const OF_PRODUCER: Effect = Effect::Changes(&[Outcome::Lost, Outcome::WrittenTwice]);
    const OF_CONSUMER: Effect =
        Effect::Changes(&[Outcome::NeverProcessed, Outcome::ProcessedTwice]);
    let key = uniform(key);
    let has = |words: &[&str]| words.iter().any(|word| key.contains(word));
    let ends =
        |words: &[&str]| words.iter().any(|word| key.trim_end_matches("config").ends_with(word));
    if !has(&["kafka", "producer", "consumer"]) {
        None
    } else if ends(&["acks", "idempotence", "idempotent"])
        || ends(&["retries"]) && has(&["producer"])
    {
        Some((Side::Producer, OF_PRODUCER))
    } else {
        ends(&["autocommit", "ackmode"]).then_some((Side::Consumer, OF_CONSUMER))
    }
}
