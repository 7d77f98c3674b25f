//! The statements of a script: commands, waiting, narration, expectations.

use highwater_engine::application::ApplicationCommand;
use highwater_engine::command::{Command, Election, Node, ProducerCommand, Stop};
use highwater_engine::config::PartitionId;
use highwater_engine::consumer::{LogEdge, StartAt};
use highwater_engine::host::HostAction;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::transactions::TransactionEnd;
use highwater_protocol::quorum::VoterChange;
use highwater_protocol::read::Isolation;
use highwater_protocol::{ErrorCode, Offset};

use super::application;
use super::brokers::{broker, brokers};
use super::conditions::{condition, optional_error, partition_equals};
use super::cursor::{Cursor, Parsed, words};
use super::finish::partition_before;
use super::mirror;
use super::names::Names;
use super::produce::{PRODUCE_OPTIONS, produce, traffic};
use super::producer;
use super::reconfigure::{alter_topic, finalize, set, set_cluster};
pub(crate) use super::script_heads::{SCRIPT_HEADS, ScriptHead};
use super::{additions, hosts, templates};
use crate::budget::RUN_MAX;
use crate::condition::{Claim, Condition};
use crate::error::{Alternative, Problem};
use crate::generations::Generations;
use crate::roles::TemplateKind;
use crate::script::Action;
use crate::settings::{Setting, Settings};

/// The largest offset to consume from.
pub(super) const MOST_OFFSET: u32 = 1_000_000;

pub(super) const STOPS: &[(&str, Stop)] =
    &[("clean", Stop::Clean), ("crash", Stop::Crash), ("power-cut", Stop::PowerCut)];

/// For which generations and under which setting a line is.
pub(crate) type Restriction = (Generations, Settings);

/// A line that is for every run.
pub(crate) const ALWAYS: Restriction = (Generations::ALL, Settings::NONE);

/// `in hw,kip101`, `in min.insync.replicas=2`, the second and then the first, or nothing, which means always; then
/// the line ends.
pub(super) fn restriction_and_end(
    cursor: &mut Cursor<'_>,
    options: &[Alternative],
) -> Parsed<Restriction> {
    let mut ahead = cursor.clone();
    if ahead.takes_word("in")
        && let Ok(setting) = ahead.compared_setting()
        // `in elr` is about the generation.
        && (setting != Setting::Elr || ahead.clone().equals().is_ok())
    {
        *cursor = ahead;
        cursor.equals()?;
        let under = cursor.side(setting)?;
        return cursor.generations_and_end(&[]).map(|set| (set, under));
    }
    cursor.generations_and_end(options).map(|set| (set, Settings::default()))
}

/// Reads the rest of a line that begins with `head`.
pub(crate) fn read(
    head: ScriptHead,
    mut cursor: Cursor<'_>,
    names: &mut Names,
) -> Parsed<(Action, Restriction)> {
    let cursor = &mut cursor;
    let mut options: &[Alternative] = &[];
    let action = match head {
        ScriptHead::Target => return mirror::on_target(cursor, names),
        ScriptHead::Produce => {
            options = PRODUCE_OPTIONS;
            Action::Command(produce(cursor, names)?)
        }
        ScriptHead::Traffic => Action::Command(traffic(cursor, names)?),
        ScriptHead::Application(head) => application::read(head, cursor, names)?,
        ScriptHead::Say => templates::say(cursor, names)?,
        ScriptHead::Isolate => templates::isolation(cursor, names, TemplateKind::Isolate)?,
        ScriptHead::Reconnect => templates::isolation(cursor, names, TemplateKind::Reconnect)?,
        ScriptHead::Let => templates::binding(cursor, names, TemplateKind::Let)?,
        ScriptHead::For => templates::binding(cursor, names, TemplateKind::For)?,
        ScriptHead::End => return cursor.end(Vec::new()).map(|()| (Action::End, ALWAYS)),
        ScriptHead::Wait => Action::Wait(cursor.duration_up_to(RUN_MAX)?),
        ScriptHead::Steps => Action::Steps(cursor.number(1, 10_000)?),
        ScriptHead::Until => Action::Until(condition(cursor, names)?),
        ScriptHead::Stop if cursor.takes_word("if") => Action::StopIf(condition(cursor, names)?),
        ScriptHead::Finally => Action::Finally,
        ScriptHead::Expect => Action::Expect(match refused_command(cursor, names)? {
            Some(claim) => Condition::is(claim),
            None => condition(cursor, names)?,
        }),
        ScriptHead::Predict => templates::predict(cursor, names)?,
        ScriptHead::Reveal => Action::Reveal,
        ScriptHead::Consume => {
            let partition =
                partition_before(cursor, names, &["from", "isolation", "client.rack", "in"])?;
            options = match cursor.peek_word().map(|spot| spot.text) {
                Some("from") => &[Alternative::Word("isolation")],
                Some("isolation") => &[],
                _ => &[Alternative::Word("from"), Alternative::Word("isolation")],
            };
            let (from, isolation) = (start_at(cursor)?, isolation(cursor)?);
            Action::Command(match hosts::optional_rack("client.rack", cursor, names)? {
                Some(rack) => Command::ConsumeInRack(partition, from, isolation, rack),
                None => Command::Consume(partition, from, isolation),
            })
        }
        ScriptHead::Set => set(cursor, names)?,
        ScriptHead::Commit | ScriptHead::Abort => {
            options = &[Alternative::Word("delayed")];
            Action::Command(producer::end(cursor, names, transaction_end(head))?)
        }
        ScriptHead::Begin => Action::Command(producer::begin(cursor, names)?),
        ScriptHead::Deliver => Action::Command(producer::deliver(cursor, names)?),
        ScriptHead::Producer => Action::Command(producer::setting(cursor)?),
        _ => Action::Command(fault(head, cursor, names)?),
    };
    if let Action::Command(Command::Finalize(level)) = action {
        names.finalized = names.kafka().map(|kafka| kafka.finalize(level).unwrap_or(kafka));
    }
    mirror::check_supported(&action, head, cursor, names)?;
    Ok((templates::with_roles(cursor, action)?, restriction_and_end(cursor, options)?))
}

/// What the controller answers to a command that it refuses.
const REFUSALS: &[ErrorCode] = &[
    ErrorCode::UnknownServerError,
    ErrorCode::InvalidPartitions,
    ErrorCode::InvalidReplicaAssignment,
    ErrorCode::PreferredLeaderNotAvailable,
    ErrorCode::EligibleLeadersNotAvailable,
    ErrorCode::ElectionNotNeeded,
    ErrorCode::NoReassignmentInProgress,
    ErrorCode::RequestTimedOut,
    ErrorCode::UnsupportedVersion,
    ErrorCode::DuplicateVoter,
    ErrorCode::VoterNotFound,
    ErrorCode::InvalidReplicationFactor,
    ErrorCode::ProducerFenced,
    ErrorCode::TopicAlreadyExists,
    ErrorCode::InvalidTopicException,
    ErrorCode::InvalidConfig,
    ErrorCode::InvalidUpdateVersion,
];

/// `refused reassign orders-0 = 9 [ERROR]`, unless a record is called as the command.
fn refused_command(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Option<Claim>> {
    let mut ahead = cursor.clone();
    if ahead.optional_choice(&[("refused", ())]).is_none()
        || names.record(&mut ahead.clone()).is_ok()
    {
        return Ok(None);
    }
    let Some(head) = ahead.optional_choice(SCRIPT_HEADS).filter(|head| head.can_be_refused())
    else {
        return Ok(None);
    };
    *cursor = ahead;
    let command = fault(head, cursor, names)?;
    Ok(Some(Claim::CommandRefused(command, optional_error(cursor, REFUSALS)?)))
}

/// `[from 5|earliest|latest]`
fn start_at(cursor: &mut Cursor<'_>) -> Parsed<StartAt> {
    if !cursor.takes_word("from") {
        return Ok(StartAt::Offset(Offset::ZERO));
    }
    if let Some(edge) = cursor.optional_choice(EDGES) {
        return Ok(StartAt::Edge(edge));
    }
    let offset = cursor.number(0, MOST_OFFSET).map_err(|mistake| {
        let mut accepted = mistake.accepted.clone();
        accepted.extend(words(EDGES));
        mistake.accepting(accepted)
    })?;
    Ok(StartAt::Offset(Offset(offset)))
}

const EDGES: &[(&str, LogEdge)] = &[("earliest", LogEdge::Earliest), ("latest", LogEdge::Latest)];

/// `[isolation=read_committed]`
fn isolation(cursor: &mut Cursor<'_>) -> Parsed<Isolation> {
    if !cursor.takes_word("isolation") {
        return Ok(Isolation::ReadUncommitted);
    }
    cursor.equals()?;
    cursor.choice(&[
        ("read_committed", Isolation::ReadCommitted),
        ("read_uncommitted", Isolation::ReadUncommitted),
    ])
}

/// Everything that is done to a broker or a link.
fn fault(head: ScriptHead, cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Command> {
    Ok(match head {
        _ if let Some(command) = mirror::command(head, cursor, names)? => Command::Pair(command),
        ScriptHead::Stop if names.takes_keyword(cursor, "remote-storage") => {
            Command::StopRemoteStorage
        }
        ScriptHead::Start if names.takes_keyword(cursor, "remote-storage") => {
            Command::StartRemoteStorage
        }
        ScriptHead::Set => alter_topic(cursor, names)?,
        ScriptHead::SetCluster => set_cluster(cursor)?,
        ScriptHead::Finalize => finalize(cursor)?,
        ScriptHead::Cut => {
            let (a, b) = link(cursor, names)?;
            Command::CutLink(a, b)
        }
        ScriptHead::Heal => {
            let (a, b) = link(cursor, names)?;
            Command::HealLink(a, b)
        }
        ScriptHead::Elect => {
            let kind = cursor
                .choice(&[("preferred", Election::Preferred), ("unclean", Election::Unclean)])?;
            let ends = [
                "in",
                ErrorCode::PreferredLeaderNotAvailable.name(),
                ErrorCode::EligibleLeadersNotAvailable.name(),
                ErrorCode::ElectionNotNeeded.name(),
            ];
            Command::Elect(partition_before(cursor, names, &ends)?, kind)
        }
        ScriptHead::Reassign => {
            let partition = partition_equals(cursor, names)?;
            Command::Reassign(partition, brokers(cursor, names, Some(partition))?)
        }
        ScriptHead::Cancel => {
            cursor.choice(&[("reassignment", ())])?;
            let ends = ["in", ErrorCode::NoReassignmentInProgress.name()];
            Command::CancelReassignment(partition_before(cursor, names, &ends)?)
        }
        ScriptHead::Grow => {
            let (topic, count) = grow(cursor, names)?;
            Command::Grow(topic, count)
        }
        ScriptHead::DeleteRecords => {
            let partition = partition_equals(cursor, names)?;
            Command::DeleteRecords(partition, Offset(cursor.number(0, MOST_OFFSET)?))
        }
        ScriptHead::Commit | ScriptHead::Abort => {
            Command::EndTransaction(names.transaction(cursor)?, transaction_end(head))
        }
        ScriptHead::Stop if cursor.takes_word("producer") => producer::stop(cursor)?,
        ScriptHead::Start if cursor.takes_word("producer") => {
            Command::Producer(ProducerCommand::Start)
        }
        ScriptHead::Stop => match (names.controller(cursor), names.member(cursor)) {
            (Ok(id), _) => Command::StopController(id, cursor.choice(STOPS)?),
            (_, Ok(id)) => Command::StopMember(id, cursor.choice(STOPS)?),
            _ => Command::Stop(broker(cursor, names, None)?, cursor.choice(STOPS)?),
        },
        ScriptHead::Restart => {
            let broker = broker(cursor, names, None)?;
            Command::Restart(broker, cursor.choice(STOPS)?)
        }
        ScriptHead::Slow if let Ok(member) = names.member(cursor) => {
            Command::SlowMember(member, cursor.duration()?)
        }
        ScriptHead::Slow => {
            let broker = broker(cursor, names, None)?;
            Command::Slow(broker, cursor.duration()?)
        }
        ScriptHead::Host(HostAction::Resume) if let Ok(id) = names.member(cursor) => {
            Command::Application(ApplicationCommand::Resume(id))
        }
        ScriptHead::Host(action) => hosts::command(action, cursor, names)?,
        ScriptHead::AddBroker => additions::add_broker(cursor, names)?,
        ScriptHead::RetireBroker => Command::RetireBroker(broker(cursor, names, None)?),
        ScriptHead::CreateTopic => additions::create_topic(cursor, names)?,
        ScriptHead::Flush => Command::Flush(broker(cursor, names, None)?),
        ScriptHead::Unregister => Command::Unregister(broker(cursor, names, None)?),
        ScriptHead::ReplaceDisk if let Ok(id) = names.controller(cursor) => {
            Command::ReplaceControllerDisk(id)
        }
        ScriptHead::ReplaceDisk => Command::ReplaceDisk(broker(cursor, names, None)?),
        ScriptHead::AddController => {
            Command::ChangeVoters(names.controller(cursor)?, VoterChange::Add)
        }
        ScriptHead::RemoveController => {
            Command::ChangeVoters(names.controller(cursor)?, VoterChange::Remove)
        }
        ScriptHead::Idempotence => Command::SetIdempotence(
            cursor.choice(&[("on", Idempotence::On), ("off", Idempotence::Off)])?,
        ),
        _ => match (names.controller(cursor), names.member(cursor)) {
            (Ok(id), _) => Command::StartController(id),
            (_, Ok(id)) => Command::StartMember(id),
            _ => Command::Start(broker(cursor, names, None)?),
        },
    })
}

/// `grow orders to=4`
fn grow(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<(PartitionId, u32)> {
    let topic = names.topic(cursor)?;
    cursor.choice(&[("to", ())])?;
    cursor.equals()?;
    Ok((topic, cursor.value(Setting::Partitions)?))
}

/// Makes room for the partitions that a `grow` or an `expect refused grow` asks for: they are numbered before anything happens.
pub(crate) fn make_room(head: ScriptHead, mut cursor: Cursor<'_>, names: &mut Names) {
    let is_expected = head == ScriptHead::Expect
        && ["refused", "grow"]
            .into_iter()
            .all(|word| cursor.optional_choice(&[(word, ())]).is_some());
    if head != ScriptHead::Grow && !is_expected {
        return;
    }
    // What is wrong with the line is said when its turn comes.
    let Ok((id, count)) = grow(&mut cursor, names) else { return };
    names.make_room(id, count as usize);
}

fn transaction_end(head: ScriptHead) -> TransactionEnd {
    if head == ScriptHead::Commit { TransactionEnd::Commit } else { TransactionEnd::Abort }
}

/// `0 1`, `1 controller` or `c1 c2`
fn link(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<(Node, Node)> {
    let a = node(cursor, names)?;
    let here = cursor.fail(Problem::NoSuchLink);
    let b = node(cursor, names)?;
    let are_roles = cursor.has_roles && matches!((a, b), (Node::Broker(_), Node::Broker(_)));
    if are_roles || a.talks_to(b) { Ok((a, b)) } else { Err(here) }
}

fn node(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Node> {
    const NODES: &[(&str, Node)] = &[
        ("controller", Node::Controller),
        ("producer", Node::Producer),
        ("consumer", Node::Consumer),
    ];
    if let Some(node) = cursor.optional_choice(NODES) {
        return Ok(node);
    }
    if let Ok(id) = names.controller(cursor) {
        return Ok(Node::Voter(id));
    }
    if let Ok(id) = names.member(cursor) {
        return Ok(Node::Member(id));
    }
    broker(cursor, names, None).map(Node::Broker).map_err(|error| {
        let mut accepted = match error.problem {
            Problem::UnknownBroker => error.accepted.clone(),
            Problem::Unexpected => names.broker_names(),
            _ => return error,
        };
        accepted.extend(words(NODES));
        error.with_problem(Problem::UnknownBroker).accepting(accepted)
    })
}
