//! The names of releases on the command line, and the nearest one for a mistyped name.

use highwater_protocol::version::Release;
use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::near;
use highwater_scenario::settings::Setting;

/// What can follow a release and a hyphen in the name of a version.
const SUFFIXES: [&str; 4] = ["zookeeper", "kraft", "elr", "no-elr"];

/// Every release, alone and with each mode and ELR setting that it has.
pub(crate) fn names() -> Vec<String> {
    let mut names = Vec::new();
    for release in Release::ALL {
        names.push(release.to_string());
        let suffixes =
            SUFFIXES.iter().filter(|suffix| release.supports_elr() || !suffix.ends_with("elr"));
        let suffixed = suffixes.map(|suffix| format!("{release}-{suffix}"));
        names.extend(suffixed.filter(|name| KafkaVersion::by_name(name).is_some()));
    }
    names
}

/// The release that is nearest to the numbers in a text, such as `v3.6`, `3,6`, `36` or `3.10`.
fn nearest_release(text: &str) -> Option<Release> {
    let digits = text.split(|letter: char| !letter.is_ascii_digit());
    let mut numbers = digits.filter_map(|number| number.parse::<u32>().ok());
    let release = match (numbers.next()?, numbers.next()) {
        (major, Some(minor)) => Release(major, minor),
        (joined @ 10.., None) => Release(joined / 10, joined % 10),
        (major, None) => Release(major, 0),
    };
    Some(release.nearest())
}

/// The name of the release, with its mode or ELR setting, that is nearest to a text.
#[must_use]
pub fn nearest(text: &str) -> Option<String> {
    let release =
        if text.eq_ignore_ascii_case("latest") { Release::LATEST } else { nearest_release(text)? };
    let suffix = text.trim_start_matches(|letter: char| !letter.is_ascii_digit());
    let suffix = suffix.trim_start_matches(|letter: char| !letter.is_alphabetic());
    let mut other_words = Setting::Metadata.row().other_words.iter();
    let suffix = other_words.find(|(other, _)| *other == suffix).map_or(suffix, |(_, word)| word);
    let suffixed =
        near::similar(suffix, SUFFIXES).first().map(|suffix| format!("{release}-{suffix}"));
    Some(
        suffixed
            .filter(|name| KafkaVersion::by_name(name).is_some())
            .unwrap_or(release.to_string()),
    )
}

/// The error for a text that `--kafka` or `--finalized` does not take.
pub(crate) fn not_a_release(text: &str) -> String {
    let expected = format!("expected a release from {} to {}", Release::ALL[0], Release::LATEST);
    if Generation::by_name(text).is_some() {
        return format!("{expected}; did you mean `--generation {text}`?");
    }
    let Some(name) = nearest(text) else { return expected };
    let meant = match name.split_once('-') {
        None => name,
        Some((release, "elr")) => format!("{release} --elr on"),
        Some((release, "no-elr")) => format!("{release} --elr off"),
        Some((release, mode)) => format!("{release} --metadata {mode}"),
    };
    format!("{expected}; did you mean `{meant}`?")
}
