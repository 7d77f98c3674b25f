//! Finds the request of each client that matters at a moment: the last one that changed something, or else the one that waits.

use std::rc::Rc;

use highwater_engine::event::{Fact, HighWatermarkCause};
use highwater_engine::fact::RemovedBy;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::network::Message;
use highwater_engine::{Cluster, Node, PartitionId};
use highwater_messages::record_label;
use highwater_protocol::epoch_cache::EpochEnd;
use highwater_protocol::fetch::FetchReply;
use highwater_protocol::follower::{CutRule, FollowPhase};
use highwater_protocol::log::Entry;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, LeaderEpoch, Offset};

use super::Past;
use crate::build::record_name;
use crate::exchange::{Exchange, Request, Response};
use crate::focus::Requests;

pub(super) fn of(
    cluster: &Cluster,
    partition: PartitionId,
    requests: Requests,
    past: &Past<'_>,
) -> Vec<Exchange> {
    let mut exchanges = Vec::new();
    for broker in cluster.brokers().iter().filter(|broker| broker.is_up()) {
        let Some(replica) = broker.replica(partition) else { continue };
        let Some(leader) = replica.following().and_then(|following| following.leader) else {
            continue;
        };
        let follower = Follower { cluster, partition, replica, leader, recent: &past.recent };
        let truncation = if requests.epoch { follower.truncation() } else { None };
        exchanges.extend(truncation.or_else(|| follower.fetch().filter(|_| requests.fetch)));
    }
    if requests.retry {
        exchanges.extend(retry(cluster, &past.recent));
    }
    if requests.commit {
        let members = cluster.members().iter();
        let commits = members.filter_map(|member| commit(member.id.consumer, &past.recent));
        // A response can arrive after the next commit has been stored, and would then contradict the group's row.
        exchanges.extend(commits.filter(|commit| {
            commit.response != Response::Stored
                || cluster.groups().any(|group| {
                    group.committed(partition).map(|offset| Request::Commit(offset.0)).as_ref()
                        == Some(&commit.request)
                })
        }));
    }
    exchanges
}

/// Each follower's log end according to its last fetch, which is all that the leader knows of it.
pub(super) fn known_ends(cluster: &Cluster, partition: PartitionId) -> Vec<(u8, Option<u32>)> {
    let leadership = cluster.acting_leader(partition).and_then(Replica::leadership);
    let remotes = leadership.into_iter().flat_map(|leadership| &leadership.remotes);
    remotes.map(|remote| (remote.id.0, remote.log_end.map(|end| end.0))).collect()
}

fn exchange(client: Node, server: BrokerId, request: Request, response: Response) -> Exchange {
    Exchange { client, server: Some(Node::Broker(server)), request, response, is_in_flight: false }
}

/// The state of a request that has had no response.
fn unanswered(cluster: &Cluster, client: Node, server: BrokerId) -> Response {
    let is_up = cluster.broker(server).is_some_and(|broker| broker.is_up());
    if is_up && !cluster.is_cut(client, Node::Broker(server)) {
        Response::Pending
    } else {
        Response::Unreachable
    }
}

fn epoch_end(end: EpochEnd) -> Response {
    Response::EpochEnd { epoch: end.epoch.0, offset: end.end.0 }
}

struct Follower<'a> {
    cluster: &'a Cluster,
    partition: PartitionId,
    replica: &'a Replica,
    leader: BrokerId,
    recent: &'a [&'a Fact],
}

impl Follower<'_> {
    fn node(&self) -> Node {
        Node::Broker(self.replica.broker)
    }

    /// The recent facts about this replica and about its requests.
    fn facts(&self) -> impl Iterator<Item = &Fact> {
        self.recent.iter().copied().filter(|fact| match fact {
            Fact::EpochAnswered { follower: id, .. }
            | Fact::DivergenceReported { follower: id, .. }
            | Fact::FetchNoted { follower: id, .. }
            | Fact::BecameFollower { broker: id, .. }
            | Fact::Removed { broker: id, .. } => {
                *id == self.replica.broker && fact.partition() == Some(self.partition)
            }
            _ => false,
        })
    }

    /// How the follower has found the end of the log that it shares with its leader, or is finding it.
    fn truncation(&self) -> Option<Exchange> {
        if let FollowPhase::Truncating { asked } = self.replica.following()?.phase {
            return Some(self.open_epoch_request(asked));
        }
        let (mut truncated_from, mut checked_by) = (None, None);
        for fact in self.facts() {
            let (server, request, response) = match *fact {
                Fact::EpochAnswered { leader, asked, answer, .. } => {
                    (leader, Request::EpochEnd(asked.0), self.epoch_response(asked, answer))
                }
                Fact::DivergenceReported { leader, at, .. } => {
                    let offset = truncated_from.unwrap_or(self.replica.log.end());
                    (leader, Request::Fetch { offset: offset.0, after: None }, epoch_end(at))
                }
                Fact::Removed {
                    by: RemovedBy::Cut(CutRule::OwnHighWatermark), from, to, ..
                } if to < from => (self.leader, Request::OwnHighWatermark(to.0), Response::Pending),
                Fact::Removed { from, .. } => {
                    truncated_from = Some(from);
                    continue;
                }
                Fact::FetchNoted { leader, .. } => {
                    checked_by = Some(leader);
                    continue;
                }
                Fact::BecameFollower { log_end, .. } if truncated_from.is_none() => {
                    (checked_by?, self.checked_fetch(log_end)?, Response::NoDivergence)
                }
                _ => return None,
            };
            return Some(exchange(self.node(), server, request, response));
        }
        None
    }

    fn epoch_response(&self, asked: LeaderEpoch, end: Option<EpochEnd>) -> Response {
        // Before KIP-279, the response has only the offset.
        let has_epoch = self.cluster.kafka().names_epoch_of_end_offset();
        let end = end.map(|end| if has_epoch { end } else { EpochEnd { epoch: asked, ..end } });
        end.map_or(Response::UnknownEpoch, epoch_end)
    }

    /// The request for the end of an epoch that the follower waits for.
    fn open_epoch_request(&self, asked: LeaderEpoch) -> Exchange {
        let (client, server) = (self.node(), Node::Broker(self.leader));
        let sent = self.cluster.in_flight().filter(|(_, it)| (it.from, it.to) == (server, client));
        let mut answers = sent.flat_map(|(_, sent)| match &sent.message {
            Message::EpochEndsAnswer(answers) => answers.clone(),
            Message::FencedEpochEndsAnswer(answers) => answers.iter().map(|it| it.0).collect(),
            _ => Vec::new(),
        });
        let answer = answers.find(|(it, _)| (it.partition, it.asked) == (self.partition, asked));
        let response = match (unanswered(self.cluster, client, self.leader), answer) {
            (Response::Pending, Some((_, Ok(end)))) => self.epoch_response(asked, end),
            (Response::Pending, Some((_, Err(error)))) => Response::Error(error.name()),
            (other, _) => other,
        };
        let (request, is_in_flight) = (Request::EpochEnd(asked.0), response.is_sent());
        Exchange { is_in_flight, ..exchange(client, self.leader, request, response) }
    }

    /// The first fetch from a new leader, in a release whose leader checks the epoch in that fetch.
    fn checked_fetch(&self, offset: Offset) -> Option<Request> {
        let last = self.replica.log.entry(Offset(offset.0.checked_sub(1)?))?;
        let request = Request::FetchInEpoch { offset: offset.0, epoch: last.epoch.0 };
        self.cluster.kafka().truncates_on_fetch().then_some(request)
    }

    fn fetch(&self) -> Option<Exchange> {
        if self.replica.following()?.phase != FollowPhase::Fetching {
            return None;
        }
        let log = &self.replica.log;
        let Some((from, high_watermark)) = self.last_response() else {
            return Some(self.open_fetch());
        };
        let response = self.records(log.range(from, log.end()), high_watermark);
        Some(exchange(self.node(), self.leader, self.fetch_from(from), response))
    }

    /// The fetch offset and the high watermark of the response that last changed the follower, unless more has happened since.
    fn last_response(&self) -> Option<(Offset, Offset)> {
        let (own, log) = (self.replica.broker, &self.replica.log);
        let mut learned = None;
        for fact in self.recent {
            match **fact {
                Fact::HighWatermarkMoved {
                    broker,
                    cause: HighWatermarkCause::FollowerResponse { leader_value },
                    ..
                } if broker == own => learned = learned.or(Some(leader_value)),
                Fact::Replicated { broker, from, .. } if broker == own => {
                    return Some((from, learned.unwrap_or(log.high_watermark())));
                }
                Fact::FetchNoted { follower: broker, .. } | Fact::Removed { broker, .. }
                    if broker == own =>
                {
                    break;
                }
                Fact::Appended { .. }
                | Fact::Stopped { .. }
                | Fact::LinkCut { .. }
                | Fact::BecameFollower { .. } => break,
                _ => {}
            }
        }
        Some((log.end(), learned?))
    }

    /// The fetch that the follower waits for.
    fn open_fetch(&self) -> Exchange {
        let (client, server) = (self.node(), Node::Broker(self.leader));
        let reply = self.cluster.in_flight().find_map(|(_, sent)| match &sent.message {
            Message::FetchAnswer(replies) if (sent.from, sent.to) == (server, client) => {
                replies.iter().find(|(partition, ..)| *partition == self.partition)
            }
            _ => None,
        });
        let is_held = self.cluster.broker(self.leader).is_some_and(|leader| {
            leader.parked.iter().any(|fetch| fetch.follower == self.replica.broker)
        });
        let response = match (unanswered(self.cluster, client, self.leader), reply) {
            (Response::Unreachable, _) => Response::Unreachable,
            (_, Some((.., FetchReply::Records { entries, high_watermark, .. }))) => {
                self.records(entries, *high_watermark)
            }
            (_, Some((.., FetchReply::Diverging { at }))) => epoch_end(*at),
            (_, Some((.., FetchReply::Error(error)))) => Response::Error(error.name()),
            (_, None) if is_held => Response::WaitsForRecords,
            (pending, None) => pending,
        };
        let (request, is_in_flight) = (self.fetch_from(self.replica.log.end()), response.is_sent());
        Exchange { is_in_flight, ..exchange(client, self.leader, request, response) }
    }

    fn fetch_from(&self, offset: Offset) -> Request {
        let before = offset.0.checked_sub(1).and_then(|last| self.replica.log.entry(Offset(last)));
        Request::Fetch { offset: offset.0, after: before.map(|entry| self.name(&entry)) }
    }

    fn records(&self, entries: &[Entry], high_watermark: Offset) -> Response {
        let ends = entries.first().zip(entries.last());
        let names = ends.map(|(first, last)| [self.name(first), self.name(last)]);
        Response::Records { names, high_watermark: high_watermark.0 }
    }

    fn name(&self, entry: &Entry) -> Rc<str> {
        record_name(self.cluster, entry.record)
    }
}

/// The producer's last retry of a batch that a leader had appended before.
fn retry(cluster: &Cluster, recent: &[&Fact]) -> Option<Exchange> {
    let ledger = cluster.ledger();
    let (index, id, server) = recent.iter().enumerate().find_map(|(index, fact)| match **fact {
        Fact::ProduceSent { batch, to, attempt: 2.., .. }
            if !ledger.batch(batch).appends.is_empty()
                && ledger.commit_in(ledger.batch(batch).first).is_none() =>
        {
            Some((index, batch, to))
        }
        _ => None,
    })?;
    let batch = ledger.batch(id);
    let result = recent[..index].iter().find_map(|fact| match **fact {
        Fact::Recognized { batch, .. } if batch == id => Some(Response::Recognized),
        Fact::Appended { batch: appended, broker, .. } if appended == id => {
            let log = &cluster.replica(broker, batch.partition)?.log;
            let copies = log.entries().iter().filter(|entry| entry.record == batch.first);
            Some(Response::Appended { is_duplicate: copies.count() > 1 })
        }
        _ => None,
    });
    let response = match (batch.outcome, result) {
        (ProduceOutcome::Acked(_), Some(result)) => result,
        (ProduceOutcome::Refused(error) | ProduceOutcome::Unknown(error), _) => {
            Response::Error(cluster.kafka().error_name(error))
        }
        _ => unanswered(cluster, Node::Producer, server),
    };
    let sequence = batch.numbered.map(|numbers| numbers.first.number());
    let request = Request::Retry { record: record_label(&batch.name).into(), sequence };
    Some(exchange(Node::Producer, server, request, response))
}

fn commit(id: u8, recent: &[&Fact]) -> Option<Exchange> {
    let (offset, response) = recent.iter().find_map(|fact| match **fact {
        Fact::OffsetCommitted { member, offset, .. } if member == id => {
            Some((offset, Response::Stored))
        }
        Fact::OffsetCommitRefused { member, offset, error, .. } if member == id => {
            Some((offset, Response::Error(error.name())))
        }
        _ => None,
    })?;
    let (client, request) = (Node::Member(id), Request::Commit(offset.0));
    Some(Exchange { client, server: None, request, response, is_in_flight: false })
}
