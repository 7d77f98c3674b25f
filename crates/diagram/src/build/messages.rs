//! Messages under way, in a reader's words.

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_engine::command::Node;
use highwater_engine::consumer::{Asks, ConsumerAnswer, ConsumerRequest};
use highwater_engine::network::EpochQuestion;
use highwater_engine::network::{InFlight, Message, MessageId, MetadataUpdate};
use highwater_messages::caption::MessageWord;
use highwater_messages::record_label;
use highwater_protocol::ErrorCode;
use highwater_protocol::control::heartbeat::WantedState;
use highwater_protocol::epoch_cache::EpochEnd;
use highwater_protocol::fetch::FetchReply;

use crate::model::{MessageShape, MessageView};

pub(super) fn all(cluster: &Cluster) -> Vec<Rc<MessageView>> {
    // What controllers say to each other has no place in the picture, and neither has what a group's consumers say.
    let is_shown = |m: &InFlight| {
        let is_member = [m.from, m.to].iter().any(|node| matches!(node, Node::Member(_)));
        !is_member && !matches!(m.message, Message::Letter(_))
    };
    let shown = cluster.in_flight().filter(|(_, message)| is_shown(message));
    shown.map(|(id, message)| Rc::new(view(cluster, id, message))).collect()
}

fn view(cluster: &Cluster, id: MessageId, message: &InFlight) -> MessageView {
    let skipped = cluster.now() - cluster.node_time();
    let Said { shape, word, epoch } = said(cluster, message.to, &message.message);
    MessageView {
        id: id.0,
        from: message.from,
        to: message.to,
        sent: message.sent + skipped,
        due: message.due + skipped,
        shape,
        word,
        epoch,
    }
}

struct Said {
    shape: MessageShape,
    word: MessageWord,
    epoch: Option<u32>,
}

impl Said {
    fn request(word: MessageWord) -> Said {
        Said { shape: MessageShape::Request, word, epoch: None }
    }

    fn answer(word: MessageWord) -> Said {
        Said { shape: MessageShape::Answer, word, epoch: None }
    }

    fn refusal(name: &'static str) -> Said {
        Said { shape: MessageShape::Refusal, word: MessageWord::Error { name }, epoch: None }
    }
}

fn said(cluster: &Cluster, to: Node, message: &Message) -> Said {
    match message {
        Message::Fetch(requests) => Said::request(match &requests[..] {
            [(_, only)] => MessageWord::Fetch { offset: only.offset.0 },
            many => MessageWord::FetchMany { partitions: many.len() as u32 },
        }),
        Message::FetchAnswer(answers) => match &answers[..] {
            [(_, _, only)] => fetch_reply(only),
            many => Said::answer(MessageWord::RecordsMany {
                partitions: many.len() as u32,
                count: many.iter().map(|(_, _, reply)| record_count(reply)).sum(),
            }),
        },
        Message::EpochEnds(questions) => epoch_request(questions.first()),
        Message::FencedEpochEnds(questions) => epoch_request(questions.first().map(|it| &it.0)),
        Message::EpochEndsAnswer(answers) => epoch_response(answers.first().map(|it| it.1)),
        Message::FencedEpochEndsAnswer(answers) => epoch_response(answers.first().map(|it| it.0.1)),
        Message::LocalStartAnswer { start, .. } => {
            Said::answer(MessageWord::LogEdge { name: "=", offset: Some(start.offset.0) })
        }
        Message::LocalStart { .. } | Message::LogBounds(_) => Said::request(MessageWord::LogBounds),
        Message::LogBoundsAnswer(_, Ok((start, end))) => {
            Said::answer(MessageWord::LogBoundsAnswer { bounds: Some((start.0, end.0)) })
        }
        Message::LogBoundsAnswer(_, Err(error)) => Said::refusal(error.name()),
        Message::Produce { .. } | Message::ProduceAnswer { .. } => produce(cluster, message),
        Message::ConsumerAsks(request) | Message::ConsumerAnswer(request, _) => {
            consumer(request, message)
        }
        _ => control(cluster, to, message),
    }
}

fn consumer(request: &ConsumerRequest, message: &Message) -> Said {
    match (request.asks, message) {
        (_, Message::ConsumerAnswer(_, Err(error))) => Said::refusal(error.name()),
        (
            Asks::Records(from) | Asks::RecordsIfValid(from, _),
            Message::ConsumerAnswer(_, Ok(ConsumerAnswer::Records(entries, _))),
        ) => Said {
            epoch: entries.last().map(|entry| entry.epoch.0),
            ..Said::answer(MessageWord::ReadAnswer {
                from: from.0,
                to: from.0 + entries.len() as u32,
            })
        },
        (_, Message::ConsumerAnswer(_, Ok(ConsumerAnswer::Offset(offset)))) => {
            Said::answer(MessageWord::LogEdge { name: "=", offset: Some(offset.0) })
        }
        (Asks::Where(edge), _) => {
            Said::request(MessageWord::LogEdge { name: edge.name(), offset: None })
        }
        (_, Message::ConsumerAnswer(_, Ok(ConsumerAnswer::Truncated))) => {
            Said::refusal("LogTruncation")
        }
        (_, Message::ConsumerAnswer(_, Ok(ConsumerAnswer::EpochEnd(found)))) => {
            Said::answer(MessageWord::LogEdge { name: "=", offset: found.map(|it| it.end.0) })
        }
        (Asks::EpochEnd(epoch), _) => Said::request(MessageWord::EpochEnd { epoch: epoch.0 }),
        (Asks::Records(from) | Asks::RecordsIfValid(from, _), _) => {
            Said::request(MessageWord::Read { offset: from.0 })
        }
    }
}

fn epoch_request(question: Option<&EpochQuestion>) -> Said {
    Said::request(MessageWord::EpochEnd { epoch: question.map_or(0, |question| question.asked.0) })
}

fn epoch_response(result: Option<Result<Option<EpochEnd>, ErrorCode>>) -> Said {
    match result.unwrap_or(Ok(None)) {
        Ok(end) => Said::answer(MessageWord::EpochEndAnswer {
            answer: end.map(|at| (at.epoch.0, at.end.0)),
        }),
        Err(error) => Said::refusal(error.name()),
    }
}

fn fetch_reply(reply: &FetchReply) -> Said {
    match reply {
        FetchReply::Error(error) => Said::refusal(error.name()),
        FetchReply::Diverging { at } => {
            Said::answer(MessageWord::Diverging { epoch: at.epoch.0, end: at.end.0 })
        }
        FetchReply::Records { entries, high_watermark, .. } => Said {
            epoch: entries.last().map(|entry| entry.epoch.0),
            ..Said::answer(MessageWord::Records {
                count: entries.len() as u32,
                hw: high_watermark.0,
            })
        },
    }
}

fn record_count(reply: &FetchReply) -> u32 {
    match reply {
        FetchReply::Records { entries, .. } => entries.len() as u32,
        _ => 0,
    }
}

fn produce(cluster: &Cluster, message: &Message) -> Said {
    match message {
        Message::Produce { batch, .. } => {
            let batch = cluster.ledger().batch(*batch);
            Said::request(MessageWord::Produce {
                name: record_label(&batch.name),
                count: batch.count,
            })
        }
        Message::ProduceAnswer { result: Err(error), .. } => Said::refusal(error.name()),
        Message::ProduceAnswer { batch, .. } => {
            let name = record_label(&cluster.ledger().batch(*batch).name);
            Said::answer(MessageWord::Ack { name })
        }
        _ => Said::request(MessageWord::Metadata),
    }
}

fn control(cluster: &Cluster, to: Node, message: &Message) -> Said {
    match message {
        Message::AlterPartition(_, requests) => Said::request(match &requests[..] {
            [only] => MessageWord::AlterIsr {
                isr: only.request.new_isr.iter().map(|member| member.broker.0).collect(),
            },
            many => MessageWord::IsrMany { partitions: many.len() as u32 },
        }),
        Message::AlterPartitionAnswer(answers) => match &answers[..] {
            [only] => match &only.answer.result {
                Ok(state) => Said::answer(MessageWord::IsrAnswer {
                    isr: state.isr.iter().map(|id| id.0).collect(),
                }),
                Err(error) => Said::refusal(error.name()),
            },
            many => Said::answer(MessageWord::IsrMany { partitions: many.len() as u32 }),
        },
        Message::Register(_) => Said::request(MessageWord::Register),
        Message::RegisterAnswer(Ok(_)) => Said::answer(MessageWord::Registered),
        Message::RegisterAnswer(Err(error)) => Said::refusal(error.name()),
        Message::Heartbeat(beat) => Said::request(match beat.wanted {
            WantedState::ShutDown | WantedState::FenceAndShutDown => MessageWord::WantShutdown,
            WantedState::Run | WantedState::Fence => MessageWord::Ready,
        }),
        Message::MayShutdown => Said::answer(MessageWord::MayShutdown),
        Message::MetadataRecords(update) => {
            Said { shape: MessageShape::Metadata, word: novelty(cluster, to, update), epoch: None }
        }
        _ => Said::request(MessageWord::Metadata),
    }
}

/// What is new in metadata for whom it goes to, if one thing is.
fn novelty(cluster: &Cluster, to: Node, update: &MetadataUpdate) -> MessageWord {
    let Node::Broker(id) = to else { return MessageWord::Metadata };
    let Some(known) = cluster.broker(id).map(|home| &*home.image) else {
        return MessageWord::Metadata;
    };
    let mut image = known.clone();
    update.apply_to(&mut image);
    let mut changed = image
        .partitions
        .iter()
        .zip(&known.partitions)
        .filter(|(new, old)| (new.leader_epoch, &new.isr) != (old.leader_epoch, &old.isr));
    match (changed.next(), changed.next()) {
        (Some((new, old)), None) if new.leader_epoch != old.leader_epoch => {
            MessageWord::NewEpoch { epoch: new.leader_epoch.0 }
        }
        (Some((new, _)), None) => {
            MessageWord::IsrAnswer { isr: new.isr.iter().map(|id| id.0).collect() }
        }
        _ => MessageWord::Metadata,
    }
}
