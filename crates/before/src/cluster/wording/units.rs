//! Sizes, rates and durations in words.

use highwater_input::units::format_size;
use highwater_phrase::{Lang, copies as text, grouped};
use highwater_protocol::catch_up::Bytes;

use crate::cluster::copies::reported;

pub(super) fn size(bytes: Bytes) -> String {
    format_size(reported(bytes))
}

pub(super) fn rate(bytes: Bytes) -> String {
    size(bytes) + "/s"
}

/// In the largest unit that leaves about two digits. The ends of a range are rounded outwards.
pub(super) fn time(seconds: u128, rounds_up: bool, lang: Lang) -> String {
    let count =
        |unit| grouped(reported(if rounds_up { seconds.div_ceil(unit) } else { seconds / unit }));
    match seconds {
        ..300 => text::seconds(lang, count(1)),
        300..18_000 => text::minutes(lang, count(60)),
        18_000..432_000 => text::hours(lang, count(3_600)),
        _ => text::days(lang, count(86_400)),
    }
}
