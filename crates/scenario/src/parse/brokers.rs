//! Brokers in a line of the script: ids, roles, names and lists of them.

use std::rc::Rc;

use highwater_protocol::{BrokerId, BrokerList, PartitionId};

use super::cursor::{Cursor, Parsed, Spot, whole_number, words};
use super::finish::record_name;
use super::names::Names;
use crate::error::{Alternative, Kind, Problem};
use crate::roles::{BrokerRef, PLACEMENT_NAMES, Role, Selector};

/// Words that mean something else where a broker can stand, or in the braces of a caption.
const RESERVED: &[&str] = &[
    "all",
    "always",
    "and",
    "as",
    "consumer",
    "controller",
    "except",
    "hw",
    "if",
    "in",
    "isr",
    "min",
    "none",
    "or",
    "producer",
    "rf",
];

/// A place for one broker. Anything but a single id is noted in the cursor, and a placeholder is returned.
///
/// Roles are those of `partition`, where the line is about one.
pub(super) fn broker(
    cursor: &mut Cursor<'_>,
    names: &Names,
    partition: Option<PartitionId>,
) -> Parsed<BrokerId> {
    let ids = select(cursor, names, partition, Kind::Broker)?;
    cursor.has_roles |= ids.len() > 1;
    Ok(ids[0])
}

/// A place for a list of brokers.
pub(super) fn brokers(
    cursor: &mut Cursor<'_>,
    names: &Names,
    partition: Option<PartitionId>,
) -> Parsed<BrokerList> {
    select(cursor, names, partition, Kind::Brokers)
}

/// `LIST [except LIST]`; the result is never empty.
fn select(
    cursor: &mut Cursor<'_>,
    names: &Names,
    partition: Option<PartitionId>,
    kind: Kind,
) -> Parsed<BrokerList> {
    let include = list(cursor, names, partition, kind)?;
    let has_except = cursor.takes_word("except");
    let except = if has_except { list(cursor, names, partition, kind)? } else { Vec::new() };
    let selector = Selector { include, except };
    let ids = selector.ids();
    cursor.has_roles |= ids.is_none();
    cursor.selectors.push(selector);
    Ok(ids.unwrap_or_else(|| vec![BrokerId(0)]))
}

fn list(
    cursor: &mut Cursor<'_>,
    names: &Names,
    partition: Option<PartitionId>,
    kind: Kind,
) -> Parsed<Vec<BrokerRef>> {
    let mut items = Vec::new();
    loop {
        let spot = cursor.word(kind)?;
        let item = item(cursor, names, partition, spot)?;
        // `follower,follower` are two followers.
        let can_repeat = matches!(item, BrokerRef::Role(Role::Follower | Role::LastFollower, _));
        if items.contains(&item) && (!can_repeat || items.len() > usize::from(BrokerId::MAX.0)) {
            return Err(cursor.fail_at(spot, Problem::Repeated { before: cursor.line }));
        }
        items.push(item);
        if !cursor.takes_comma() {
            return Ok(items);
        }
    }
}

fn item(
    cursor: &Cursor<'_>,
    names: &Names,
    partition: Option<PartitionId>,
    spot: Spot<'_>,
) -> Parsed<BrokerRef> {
    if let Some(role) = role(spot.text) {
        let partition = match (spot.text.split_once(':'), partition) {
            (Some((_, text)), _) => names.partition_called(cursor, Spot { text, ..spot })?,
            (None, Some(partition)) => partition,
            (None, None) => names.only_partition(cursor).map_err(|error| {
                let qualified = |name| Alternative::Name(format!("{}:{name}", spot.text));
                let accepted = error.accepted.iter().map(qualified).collect();
                cursor.fail_at(spot, Problem::WhichPartition).accepting(accepted)
            })?,
        };
        return Ok(BrokerRef::Role(role, partition));
    }
    if spot.text.starts_with("rack:") {
        return super::hosts::rack(cursor, names, spot, "rack:").map(BrokerRef::Rack);
    }
    if spot.text == "all" {
        return Ok(BrokerRef::All);
    }
    if let Some(name) = names.aliases.iter().find(|name| ***name == *spot.text) {
        return Ok(BrokerRef::Name(Rc::clone(name)));
    }
    if PLACEMENT_NAMES.contains(&spot.text) {
        return Ok(BrokerRef::Name(spot.text.into()));
    }
    names.broker_called(cursor, spot).map(BrokerRef::Id).map_err(|error| {
        let mut accepted = error.accepted.clone();
        if spot.text.starts_with(char::is_alphabetic) {
            accepted.extend(words(&Role::WORDS));
            accepted.push(Alternative::Word("all"));
            accepted.extend(names.aliases.iter().map(|name| Alternative::Name(name.to_string())));
        }
        error.accepting(accepted)
    })
}

/// `leader` or `leader:orders-1`
fn role(word: &str) -> Option<Role> {
    let word = word.split_once(':').map_or(word, |(role, _)| role);
    Role::WORDS.iter().find(|(known, _)| *known == word).map(|(_, role)| *role)
}

/// The name that `as`, `let` or `for` gives.
pub(super) fn alias(cursor: &mut Cursor<'_>) -> Parsed<Rc<str>> {
    let spot = record_name(cursor)?;
    let is_node = spot.text.strip_prefix(['c', 'g']).is_some_and(|id| whole_number(id).is_ok());
    if is_node || RESERVED.contains(&spot.text) || role(spot.text).is_some() {
        return Err(cursor.fail_at(spot, Problem::ReservedName));
    }
    Ok(spot.text.into())
}
