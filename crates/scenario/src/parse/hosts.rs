//! The statements that act on a broker's machine, and the names of racks.

use highwater_engine::Command;
use highwater_engine::capacity::{Limit, LimitValue};
use highwater_engine::host::HostAction;
use highwater_protocol::control::RackId;

use super::brokers::broker;
use super::cursor::{Cursor, Parsed, Spot, whole_number};
use super::names::{Known, Names};
use crate::error::{Alternative, Kind, Problem};

/// The largest number in a rate.
const RATE_MAX: u32 = 1_000;

/// `BROKERS [ARGUMENT]`; the argument replaces the one in `action`.
pub(super) fn command(
    mut action: HostAction,
    cursor: &mut Cursor<'_>,
    names: &Names,
) -> Parsed<Command> {
    let id = broker(cursor, names, None)?;
    match &mut action {
        HostAction::FillDisk(dir) | HostAction::FailDisk(dir) if cursor.takes_word("dir") => {
            cursor.equals()?;
            *dir = cursor.number(1, names.config.log_dirs.into())? as u8;
        }
        HostAction::Limit(limit, value) if !cursor.takes_word("off") => {
            *value = Some(limit_value(*limit, cursor.limit(*limit)?, cursor, names)?)
        }
        HostAction::Throttle(_) if let Some(bytes) = cursor.optional_speed()? => {
            action = HostAction::Limit(
                Limit::FollowerThrottle,
                Some(limit_value(Limit::FollowerThrottle, bytes, cursor, names)?),
            )
        }
        HostAction::Throttle(rate) if !cursor.takes_word("off") => {
            *rate = Some(per_minute(cursor)?)
        }
        _ => {}
    }
    Ok(Command::Host(id, action))
}

/// `[topic=orders]`, after a throttle.
fn limit_value(
    limit: Limit,
    bytes: u64,
    cursor: &mut Cursor<'_>,
    names: &Names,
) -> Parsed<LimitValue> {
    let has_topic = limit.is_throttle() && cursor.takes_word("topic");
    let topic =
        has_topic.then(|| cursor.equals().and_then(|()| names.topic(cursor))).transpose()?;
    Ok(LimitValue { bytes, topic })
}

/// `5/s` or `6/min`
pub(super) fn per_minute(cursor: &mut Cursor<'_>) -> Parsed<u32> {
    let wrong = cursor.unexpected(vec![
        Alternative::Kind(Kind::Throttle),
        Alternative::Kind(Kind::Speed),
        Alternative::Word("off"),
    ]);
    let (digits, factor) =
        match cursor.word(Kind::Throttle).ok().and_then(|spot| spot.text.split_once('/')) {
            Some((digits, "s")) => (digits, 60),
            Some((digits, "min")) => (digits, 1),
            _ => return Err(wrong),
        };
    match whole_number(digits) {
        Ok(count @ 1..=RATE_MAX) => Ok(count * factor),
        other => Err(wrong.with_problem(other.err().unwrap_or(Problem::OutOfRange))),
    }
}

/// `[SETTING=b]`
pub(super) fn optional_rack(
    setting: &str,
    cursor: &mut Cursor<'_>,
    names: &Names,
) -> Parsed<Option<RackId>> {
    if !cursor.takes_word(setting) {
        return Ok(None);
    }
    cursor.equals()?;
    let spot = cursor.word(Kind::Rack)?;
    rack(cursor, names, spot, "").map(Some)
}

/// The rack that a word names after its prefix.
pub(super) fn rack(
    cursor: &Cursor<'_>,
    names: &Names,
    spot: Spot<'_>,
    prefix: &str,
) -> Parsed<RackId> {
    let config = &names.config;
    // The `cluster` line has an error of its own.
    let assumed =
        (names.brokers_known == Known::InPart && config.racks.is_empty()).then_some(RackId(0));
    config.rack_named(&spot.text[prefix.len()..]).or(assumed).ok_or_else(|| {
        let known =
            config.distinct_racks().map(|(_, name)| Alternative::Name(format!("{prefix}{name}")));
        cursor.fail_at(spot, Problem::UnknownRack).accepting(known.collect())
    })
}
