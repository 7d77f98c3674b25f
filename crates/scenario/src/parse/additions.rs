//! Brokers and topics that are added during a run.

use highwater_engine::Command;
use highwater_protocol::BrokerId;

use super::actions::ScriptHead;
use super::cursor::{Cursor, Parsed, whole_number};
use super::names::{Known, Names};
use super::topic::{self, TopicDraft};
use super::{finish, hosts};
use crate::budget::REPLICAS_MAX;
use crate::error::{Alternative, Kind, Problem};
use crate::script::TopicSetup;

/// `3 [broker.rack=b]`
pub(super) fn add_broker(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Command> {
    let (spot, ids) = (cursor.word(Kind::Broker)?, &names.deployment.node_ids);
    let Some(id) = whole_number(spot.text).ok().and_then(|id| ids.find(id)) else {
        let next = names.brokers.iter().max().map_or(0, |last| last.0 + 1);
        let range = Kind::Number {
            least: ids.get(BrokerId(next).min(BrokerId::MAX)),
            most: ids.get(BrokerId::MAX),
        };
        return Err(cursor
            .fail_at(spot, Problem::OutOfRange)
            .accepting(vec![Alternative::Kind(range)]));
    };
    Ok(Command::AddBroker(id, hosts::optional_rack("broker.rack", cursor, names)?))
}

/// What follows `topic`, up to a restriction or an expected error.
fn draft(cursor: &mut Cursor<'_>) -> Parsed<TopicDraft> {
    let name = cursor.peek_word().map(|it| it.text);
    let ends = |word: &str, _: Option<&str>| {
        Some(word) != name && (word == "in" || word.starts_with(char::is_uppercase))
    };
    cursor.up_to(ends, |cursor| topic::read(cursor.clone()).inspect(|_| cursor.skip_rest()))
}

/// `payments partitions=3 rf=3`
pub(super) fn create_topic(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Command> {
    let mut start = cursor.clone();
    let TopicSetup { partitions, replication_factor, .. } = draft(cursor)?.setup;
    Ok(Command::CreateTopic {
        topic: names.topic(&mut start)?,
        partitions: partitions as u32,
        replication_factor,
    })
}

/// Makes room for the topic of a `create-topic`, also after `expect refused`. Its configuration is that of the last one.
pub(super) fn make_room(head: ScriptHead, mut cursor: Cursor<'_>, names: &mut Names) -> Parsed<()> {
    let is_expected = head == ScriptHead::Expect
        && ["refused", "create-topic"].into_iter().all(|word| cursor.choice(&[(word, ())]).is_ok());
    if head != ScriptHead::CreateTopic && !is_expected {
        return Ok(());
    }
    // Until it has room, uses of its name are let through. A syntax error is reported when the line's turn comes.
    let known = std::mem::replace(&mut names.topics_known, Known::InPart);
    let too_many = cursor.fail(Problem::TooManyReplicas { most: REPLICAS_MAX as u32 });
    let Ok(draft) = draft(&mut cursor) else { return Ok(()) };
    if names.topics.iter().chain([&draft.setup]).map(TopicSetup::replica_count).sum::<usize>()
        > REPLICAS_MAX
    {
        return Err(too_many);
    }
    match names.topics.iter().position(|it| it.name == draft.setup.name) {
        Some(index) if names.topics[index].is_created_later() => {
            let slots = names.topics[index].assignments.len().max(draft.setup.partitions);
            if !is_expected {
                names.topics[index] =
                    TopicSetup { partitions: 0, ..finish::configure(&draft, names)? };
            }
            names.topics[index].assignments.resize(slots, None);
        }
        Some(_) => {}
        None => {
            let setup = finish::configure(&draft, names)?;
            names.topics.push(TopicSetup { partitions: 0, ..setup });
        }
    }
    names.topics_known = known;
    Ok(())
}
