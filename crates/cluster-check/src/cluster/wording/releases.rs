//! Names a set of versions in few words.

use highwater_protocol::KafkaVersion;
use highwater_protocol::version::Release;

use crate::cluster::versions::in_production;

/// Ranges such as `2.1 – 3.6` or `3.3 – 3.7 KRaft`. The versions of a single release are listed.
pub(super) fn names(versions: &[KafkaVersion]) -> Vec<String> {
    if is_one_release(versions) {
        return versions.iter().map(|kafka| kafka.label()).collect();
    }
    let suffix = |release: Release| {
        let is_of_release = |kafka: &KafkaVersion| kafka.release() == Some(release);
        let one = versions.iter().copied().find(is_of_release)?;
        let is_listed = |kafka: KafkaVersion| {
            let mut listed = versions.iter().copied().filter(is_of_release);
            listed.any(|other| (other.mode(), other.has_elr()) == (kafka.mode(), kafka.has_elr()))
        };
        let is_whole = in_production().filter(is_of_release).all(is_listed);
        Some(match (is_whole, release.supports_elr(), one.has_elr()) {
            (true, ..) => String::new(),
            (_, true, true) => " (ELR)".to_owned(),
            (_, true, false) => " (no ELR)".to_owned(),
            _ => format!(" {}", one.mode()),
        })
    };
    let releases = Vec::from_iter(Release::ALL.iter().map(|it| (it, suffix(*it))));
    let names = releases.chunk_by(|a, b| a.1 == b.1).filter_map(|range| match range {
        [(first, Some(suffix)), .., (last, _)] => Some(format!("{first} – {last}{suffix}")),
        [(only, Some(suffix))] => Some(format!("{only}{suffix}")),
        _ => None,
    });
    names.collect()
}

pub(super) fn is_one_release(versions: &[KafkaVersion]) -> bool {
    versions.iter().all(|kafka| kafka.release() == versions[0].release())
}

pub(super) fn are_those_with_elr(versions: &[KafkaVersion]) -> bool {
    in_production().filter(|kafka| kafka.has_elr()).eq(versions.iter().copied())
}
