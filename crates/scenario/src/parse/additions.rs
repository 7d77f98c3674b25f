//! Brokers and topics that are added during a run.

use highwater_engine::Command;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, BrokerSet};

use super::actions::ScriptHead;
use super::cursor::{Cursor, Parsed, whole_number};
use super::names::{Known, Names};
use super::topic::{self, TopicDraft};
use super::{finish, hosts};
use crate::budget::REPLICAS_MAX;
use crate::error::Problem;
use crate::script::TopicSetup;
use crate::settings::{MOST_BROKERS, with_count};

/// Gives an unused broker to each id that the script adds, and that does not continue the cluster's ids.
pub(super) fn reserve_ids(script: &[(ScriptHead, Cursor<'_>)], names: &mut Names) {
    let added = script.iter().filter_map(|(head, cursor)| {
        let mut cursor = cursor.clone();
        if *head != ScriptHead::AddBroker {
            cursor.skip_past("add-broker");
        }
        whole_number(cursor.peek_word()?.text).ok().filter(|id| *id <= NodeIds::MAX)
    });
    let (mut used, mut unknown) = (BrokerSet::from_iter(names.brokers.iter().copied()), Vec::new());
    for id in added {
        match names.config.node_ids.find(id) {
            Some(broker) => used = used.with(broker),
            None => unknown.push(id),
        }
    }
    unknown.sort_shared();
    unknown.dedup();
    let brokers = Vec::from_iter(used.iter());
    let grown = with_count(&brokers, brokers.len() + unknown.len());
    for (broker, id) in grown.into_iter().filter(|broker| !used.contains(*broker)).zip(unknown) {
        names.config.node_ids = names.config.node_ids.with(broker, id);
    }
}

/// `101 [broker.rack=b]`
pub(super) fn add_broker(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Command> {
    let too_many = cursor.fail(Problem::TooManyBrokers { most: MOST_BROKERS });
    // The ids that continue a cluster's ids can pass Kafka's maximum.
    let ids = &names.config.node_ids;
    let id =
        ids.find(cursor.number(0, NodeIds::MAX.max(ids.get(BrokerId::MAX)))?).ok_or(too_many)?;
    Ok(Command::AddBroker(id, hosts::optional_rack("broker.rack", cursor, names)?))
}

/// What follows `topic`, up to a restriction or an expected error.
fn draft(cursor: &mut Cursor<'_>) -> Parsed<TopicDraft> {
    let name = cursor.peek_word().map(|it| it.text);
    let ends = |word: &str, _: Option<&str>| {
        Some(word) != name && (word == "in" || word.starts_with(|c: char| c.is_ascii_uppercase()))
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
        && ["refused", "create-topic"]
            .into_iter()
            .all(|word| cursor.optional_choice(&[(word, ())]).is_some());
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
