//! The requests between a follower and its leader, on both sides.

use super::{Replica, Role};
use crate::epoch_cache::EpochEnd;
use crate::error::ErrorCode;
use crate::fetch::{FetchReply, FetchRequest};
use crate::follower::{self, Cut, FetchErrorReaction, FetchOutcome, FollowPhase, Following};
use crate::generation::Truncation;
use crate::ids::{BrokerEpoch, LeaderEpoch};
use crate::leader::{self, Leadership};
use crate::version::KafkaVersion;

impl Replica {
    /// The fetch this follower would send now.
    #[must_use]
    pub fn fetch_request(
        &self,
        broker_epoch: BrokerEpoch,
        kafka: impl Into<KafkaVersion>,
    ) -> Option<FetchRequest> {
        let kafka: KafkaVersion = kafka.into();
        if self.following()?.phase != FollowPhase::Fetching {
            return None;
        }
        let on_fetch = kafka.truncation() == crate::generation::Truncation::OnFetch;
        let latest = self.log.epochs().latest().map(|entry| entry.epoch);
        Some(FetchRequest {
            replica: self.broker,
            offset: self.log.end(),
            leader_epoch: self.leader_epoch.filter(|_| kafka.fences_fetch()),
            last_fetched_epoch: latest.filter(|_| on_fetch),
            log_start: self.log.start(),
            broker_epoch: kafka.checks_broker_epoch().then_some(broker_epoch),
        })
    }

    /// Whether this replica, as a leader, may answer a request that carries `carried`.
    ///
    /// # Errors
    /// The epoch errors first, then `NOT_LEADER_OR_FOLLOWER`. Source: `Partition.getLocalLog`.
    pub fn check_leads(&self, carried: Option<LeaderEpoch>) -> Result<&Leadership, ErrorCode> {
        leader::check_leader_epoch(carried, self.leader_epoch)?;
        self.leadership().ok_or(ErrorCode::NotLeaderOrFollower)
    }

    /// What this replica answers to a follower's fetch, without noting it.
    #[must_use]
    pub fn answer_fetch(
        &self,
        request: &FetchRequest,
        limit: u32,
        kafka: impl Into<KafkaVersion>,
    ) -> FetchReply {
        let leadership = match self.check_leads(request.leader_epoch) {
            Ok(leadership) => leadership,
            Err(error) => return FetchReply::Error(error),
        };
        if leadership.remote(request.replica).is_none() {
            let error = match request.leader_epoch {
                Some(_) => ErrorCode::UnknownLeaderEpoch,
                None => ErrorCode::NotLeaderOrFollower,
            };
            return FetchReply::Error(error);
        }
        leader::read_for_follower(&self.log, request, limit, kafka)
    }

    /// What this replica answers to "where does this epoch end?". With KIP-101 alone it can't tell the end of an epoch
    /// that is older than all it knows: 0.11.0.3 answers that it is undefined, 2.0.1 names the end.
    ///
    /// # Errors
    /// As [`Replica::check_leads`].
    pub fn answer_epoch_end(
        &self,
        asked: LeaderEpoch,
        carried: Option<LeaderEpoch>,
        kafka: impl Into<KafkaVersion>,
    ) -> Result<Option<EpochEnd>, ErrorCode> {
        self.check_leads(carried)?;
        let oldest = self.log.epochs().entries().first();
        let is_told = kafka.into().truncation() != Truncation::ByEpochEndOffset
            || oldest.is_some_and(|oldest| oldest.epoch <= asked);
        Ok(leader::epoch_end(&self.log, asked).filter(|_| is_told))
    }

    /// Takes the answer to "where does this epoch end?"; `None` if the replica isn't waiting for it.
    pub fn accept_epoch_end(
        &mut self,
        asked: LeaderEpoch,
        answer: Option<EpochEnd>,
        kafka: impl Into<KafkaVersion>,
    ) -> Option<Cut> {
        let following = self.following()?;
        if following.phase != (FollowPhase::Truncating { asked }) {
            return None;
        }
        let (phase, cut) = follower::accept_epoch_end(&mut self.log, answer, kafka);
        self.role = Role::Follower(Following { phase, ..following });
        Some(cut)
    }

    /// Whether a response to `request` still fits: same offset and, from 3.9.1 on (here: wherever
    /// fetches carry it), the same leader epoch (KAFKA-18991).
    #[must_use]
    pub fn awaits(&self, request: &FetchRequest, kafka: impl Into<KafkaVersion>) -> bool {
        let fetching = self.following().is_some_and(|f| f.phase == FollowPhase::Fetching);
        let same_epoch = !kafka.into().fences_fetch() || request.leader_epoch == self.leader_epoch;
        fetching && same_epoch && request.offset == self.log.end()
    }

    /// Takes the answer to a fetch. Source: `AbstractFetcherThread.processFetchRequest`.
    pub fn accept_fetch(
        &mut self,
        request: &FetchRequest,
        reply: &FetchReply,
        kafka: impl Into<KafkaVersion>,
    ) -> FetchOutcome {
        let kafka: KafkaVersion = kafka.into();
        if !self.awaits(request, kafka) {
            return FetchOutcome::Ignored;
        }
        match reply {
            FetchReply::Error(error) => {
                let reaction = follower::on_fetch_error(*error);
                if reaction == FetchErrorReaction::Fail
                    && let Role::Follower(following) = &mut self.role
                {
                    following.phase = FollowPhase::Failed;
                }
                FetchOutcome::Refused(*error, reaction)
            }
            FetchReply::Diverging { at } => {
                FetchOutcome::Cut(follower::accept_divergence(&mut self.log, *at))
            }
            FetchReply::Records { entries, high_watermark, log_start } => {
                FetchOutcome::Accepted(follower::accept_records(
                    &mut self.log,
                    entries,
                    *high_watermark,
                    *log_start,
                    self.leader_epoch,
                    kafka,
                ))
            }
        }
    }
}
