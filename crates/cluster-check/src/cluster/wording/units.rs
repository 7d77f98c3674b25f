//! Sizes, rates and durations in words.

use highwater_input::units::format_size;
use highwater_messages::{Lang, copies as text, grouped};
use highwater_protocol::catch_up::Bytes;

use crate::cluster::copies::reported;

pub(super) fn size(bytes: Bytes) -> String {
    format_size(reported(bytes))
}

pub(super) fn rate(bytes: Bytes) -> String {
    size(bytes) + "/s"
}

pub(super) fn time(seconds: u128, lang: Lang) -> String {
    in_unit_of(seconds, seconds, false, lang)
}

/// The ends are rounded outwards, and have the same unit unless they are far apart.
pub(super) fn range(least: u128, most: u128, lang: Lang) -> [String; 2] {
    [time(least, lang), in_unit_of(if most / 3 < least { least } else { most }, most, true, lang)]
}

/// In the largest unit that leaves about two digits of `reference`.
fn in_unit_of(reference: u128, seconds: u128, rounds_up: bool, lang: Lang) -> String {
    let count =
        |unit| grouped(reported(if rounds_up { seconds.div_ceil(unit) } else { seconds / unit }));
    match reference {
        ..300 => text::seconds(lang, count(1)),
        300..18_000 => highwater_messages::capacity::minutes(lang, count(60)),
        18_000..432_000 => text::hours(lang, count(3_600)),
        _ => text::days(lang, count(86_400)),
    }
}
