//! The keys that are not simulated, and what they mean to a client.

use std::sync::LazyLock;

use regex_lite::Regex;

use super::{ALL, Setting, Side, side_of_key, uniform};
use crate::files::{Entry, Place};

/// A key that is not simulated. Its value is not kept.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Other {
    pub(crate) key: String,
    pub(crate) place: Place,
    pub(crate) effect: Effect,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Effect {
    /// No answer depends on it.
    None,
    /// No client gets it. It may be meant for this setting.
    Ignored(Option<&'static Setting>),
    /// By Spring's rules another key takes precedence, or its document is not active.
    Overridden,
    /// A log, another client or the user's choice takes the place of this value of a setting.
    Replaced(&'static Setting, String),
}

/// The keys that the Java clients lack, and that librdkafka has. Source: its `CONFIGURATION.md`.
const OF_LIBRDKAFKA: &str = r"(?:api\.version|broker\.(?:address|version)|builtin|consume\.callback|coordinator\.query|delivery\.report|https\.ca|offset\.store|plugin\.library|produce\.offset|queue\.buffering|queued|queuing|topic\.metadata|sticky\.partitioning|statistics\.interval)\..*|auto\.commit\.enable|batch\.num\.messages|compression\.(?:codec|level)|enable\.(?:auto\.offset|gapless|partition|random|sasl|ssl)\..*|fetch\.(?:error|message|queue|wait)\..*|group\.protocol\.type|log\.(?:connection\.close|queue|thread\.name)|max\.in\.flight|(?:receive\.)?message\.(?:copy\.max\.bytes|max\.bytes|send\.max\.retries|timeout\.ms)|metadata\.broker\.list|partitioner|request\.required\.acks|topic\.blacklist|reconnect\.backoff\.jitter\.ms|sasl\.(?:mechanisms|username|password|kerberos\.(?:keytab|principal)|oauthbearer\.(?:client\.id|client\.secret|config|extensions|grant\.type|method))|socket\.(?:blocking|keepalive|max|nagle|receive|send|timeout)\..*|ssl\.(?:(?:ca|certificate|crl|curves|sigalgs)\..*|engine\.(?:id|location)|key\.(?:location|pem)|providers)";

/// Those of Kafka Streams, Kafka Connect, share groups, and the clients for Python and Node.js.
const OF_OTHER_CLIENTS: &str = r"application\.id|processing\.guarantee|key\.converter|connector\.class|share\.acknowledgement\.mode|bootstrap_servers|group_id|client_id|clientId|groupId|brokers";

pub(super) const INTERCEPTORS: &str = "interceptor.classes";

/// A log has every setting, so those on which no answer depends are left out.
pub(crate) fn is_read_from_log(key: &str) -> bool {
    key == INTERCEPTORS || Setting::of_client(key).is_some()
}

/// `None` for a key that does not look like the name of a setting, since it can be a part of a secret.
pub(crate) fn printable(key: &str) -> Option<&str> {
    let is_word =
        |word: &str| word.len() <= 30 && word.chars().all(|it| it.is_ascii_alphanumeric());
    let is_name = key.contains(['.', '_']) && key.split(['.', '-', '_', '[', ']']).all(is_word);
    (is_name || lookalike(key).is_some()).then_some(key)
}

impl Other {
    pub(super) fn new(entry: &Entry, effect: Effect) -> Option<Other> {
        let key = printable(&entry.key).or((effect != Effect::None).then_some("…"))?;
        Some(Other { key: key.to_owned(), place: entry.place.clone(), effect })
    }
}

/// Whether a key shows that its file is for a client with other defaults than the Java client's.
pub(super) fn is_of_other_library(key: &str) -> bool {
    static KEYS: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(&format!("^(?:{OF_LIBRDKAFKA}|{OF_OTHER_CLIENTS})$")).expect("a valid pattern")
    });
    KEYS.is_match(key)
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
    match lookalike(key) {
        Some(setting)
            if setting.name != key || setting.is_of_container() || side_of_key(key).is_some() =>
        {
            Effect::Ignored(Some(setting))
        }
        None if let Some(setting) = sides.iter().find_map(|side| meant_by(key, Some(*side))) => {
            Effect::Ignored(Some(setting))
        }
        _ => Effect::None,
    }
}
