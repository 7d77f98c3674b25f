//! The statements for the applications around the clients.

use std::rc::Rc;

use highwater_engine::Command;
use highwater_engine::application::{ApplicationCommand, GroupName, Safeguard, SeekTarget};
use highwater_engine::consumer::LogEdge;
use highwater_engine::group::GroupConfig;
use highwater_protocol::Offset;
use highwater_protocol::produce::Acks;

use super::actions::MOST_OFFSET;
use super::cursor::{Cursor, Parsed, words};
use super::finish::record_name;
use super::group::read_added;
use super::names::{Known, Names};
use crate::error::{Alternative, Kind, Problem};
use crate::script::Action;
use crate::settings::MOST_QUEUED;
use crate::settings::Setting;

pub(super) const BOOLEANS: &[(&str, bool)] = &[("false", false), ("true", true)];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ApplicationHead {
    AddGroup,
    App,
    Pause,
    Seek,
    Snapshot,
    Gate,
    RefreshMetadata,
    Publish,
}

pub(super) fn read(
    head: ApplicationHead,
    cursor: &mut Cursor<'_>,
    names: &mut Names,
) -> Parsed<Action> {
    Ok(Action::Command(Command::Application(match head {
        ApplicationHead::AddGroup => add_group(cursor, names)?,
        ApplicationHead::App => setting(cursor, names)?,
        ApplicationHead::Pause => ApplicationCommand::Pause(member(cursor, names)?),
        ApplicationHead::Seek => seek(cursor, names)?,
        ApplicationHead::Snapshot => {
            let takes = cursor.choice(&[("take", true), ("load", false)])?;
            let group = group_option(cursor, names)?;
            if takes {
                ApplicationCommand::TakeSnapshot(group)
            } else {
                ApplicationCommand::LoadSnapshot(group)
            }
        }
        ApplicationHead::Gate => {
            let topic = names.topic(cursor)?;
            let closes = cursor.choice(&[("close", true), ("open", false)])?;
            if closes {
                ApplicationCommand::CloseGate(topic)
            } else {
                ApplicationCommand::OpenGate(topic)
            }
        }
        ApplicationHead::RefreshMetadata => ApplicationCommand::RefreshMetadata,
        ApplicationHead::Publish => publish(cursor, names)?,
    })))
}

fn require_group(cursor: &Cursor<'_>, names: &Names) -> Parsed<()> {
    if names.has_group { Ok(()) } else { Err(cursor.fail(Problem::Missing { statement: "group" })) }
}

pub(super) fn member(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<u8> {
    require_group(cursor, names)?;
    names.member(cursor)
}

/// The name of a group that an earlier line has added.
pub(super) fn added_group(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Rc<str>> {
    let unknown = if names.groups.is_empty() {
        cursor.fail(Problem::Missing { statement: "add-group" })
    } else {
        cursor.unexpected(
            names.groups.iter().map(|(name, _)| Alternative::Name(name.to_string())).collect(),
        )
    };
    let is_known = |name: &&str| {
        names.batches_known == Known::InPart || names.groups.iter().any(|(it, _)| **it == **name)
    };
    record_name(cursor).ok().map(|spot| spot.text).filter(is_known).map(Rc::from).ok_or(unknown)
}

/// `[group=audit]`
fn group_option(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<GroupName> {
    require_group(cursor, names)?;
    if !cursor.takes_word("group") {
        return Ok(None);
    }
    cursor.equals()?;
    added_group(cursor, names).map(Some)
}

/// `add-group audit orders members=g3,g4 each=1s`
fn add_group(cursor: &mut Cursor<'_>, names: &mut Names) -> Parsed<ApplicationCommand> {
    require_group(cursor, names)?;
    let spot = record_name(cursor)?;
    if let Some((_, since)) = names.groups.iter().find(|(name, _)| **name == *spot.text) {
        return Err(cursor.fail_at(spot, Problem::NameTaken { since: *since }));
    }
    names.groups.push((spot.text.into(), cursor.line));
    let topic = names.topic(cursor)?;
    cursor.choice(&[("members", ())])?;
    cursor.equals()?;
    let mut members = vec![names.member(cursor)?];
    while cursor.takes_comma() {
        let repeated = cursor.fail(Problem::Repeated { before: cursor.line });
        members
            .push(Some(names.member(cursor)?).filter(|id| !members.contains(id)).ok_or(repeated)?);
    }
    let config =
        read_added(cursor, spot.text, GroupConfig::new(topic, names.offsets_partition()), names)?;
    Ok(ApplicationCommand::AddGroup(spot.text.into(), members, Box::new(config)))
}

/// `app inbox=true [group=audit]`
fn setting(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<ApplicationCommand> {
    let mut settings = Safeguard::ALL.map(|it| (it.name(), Some(it))).to_vec();
    settings.push(("resume-at", None));
    let safeguard = cursor.choice(&settings)?;
    cursor.equals()?;
    let Some(safeguard) = safeguard else {
        let level = cursor.number(0, MOST_QUEUED)?;
        return Ok(ApplicationCommand::SetResumeAt(group_option(cursor, names)?, level));
    };
    let is_on = cursor.choice(BOOLEANS)?;
    let group = if safeguard == Safeguard::Outbox { None } else { group_option(cursor, names)? };
    Ok(ApplicationCommand::SetSafeguard(group, safeguard, is_on))
}

/// `seek [orders-0] to 5|earliest|latest|snapshot [group=audit]`
fn seek(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<ApplicationCommand> {
    const TARGETS: &[(&str, SeekTarget)] = &[
        ("earliest", SeekTarget::Edge(LogEdge::Earliest)),
        ("latest", SeekTarget::Edge(LogEdge::Latest)),
        ("snapshot", SeekTarget::Snapshot),
    ];
    let mut partition = None;
    if cursor.peek_word().is_some_and(|spot| spot.text != "to") {
        let spot = cursor.word(Kind::Partition)?;
        partition = Some(names.partition_called(cursor, spot)?);
    }
    cursor.choice(&[("to", ())])?;
    let target = cursor
        .choice(TARGETS)
        .or_else(|_| cursor.number(0, MOST_OFFSET).map(|at| SeekTarget::Offset(Offset(at))));
    let target = target.map_err(|error| {
        let accepted = [error.accepted.clone(), words(TARGETS)].concat();
        error.accepting(accepted)
    })?;
    Ok(ApplicationCommand::Seek(group_option(cursor, names)?, partition, target))
}

/// `publish e to old-0,new-0 [acks=1]`
fn publish(cursor: &mut Cursor<'_>, names: &mut Names) -> Parsed<ApplicationCommand> {
    let spot = record_name(cursor)?;
    let name = names.add_batch(cursor, spot, 1)?;
    cursor.choice(&[("to", ())])?;
    let spot = cursor.word(Kind::Partition)?;
    let first = names.partition_called(cursor, spot)?;
    if !cursor.takes_comma() {
        return Err(cursor.unexpected(vec![Alternative::Word(",")]));
    }
    let spot = cursor.word(Kind::Partition)?;
    let second = names.partition_called(cursor, spot)?;
    if first == second && names.topics_known == Known::All {
        return Err(cursor.fail_at(spot, Problem::Repeated { before: cursor.line }));
    }
    let mut acks = Acks::All;
    if cursor.takes_word("acks") {
        cursor.equals()?;
        acks = cursor.value_as(Setting::Acks)?;
    }
    Ok(ApplicationCommand::Publish(name, [first, second], acks))
}
