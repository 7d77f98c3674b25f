//! A status as a sentence.

use highwater_engine::Cluster;
use highwater_engine::capacity::CatchUp;
use highwater_engine::traffic::{BlockCause, Slowdown};
use highwater_messages::metadata;
use highwater_messages::tiers;
use highwater_messages::{Lang, Locale, Sentence, capacity, status as words};
use highwater_trials::caveats;

use super::{Status, StatusLine};

impl StatusLine {
    pub(crate) fn sentence(&self, cluster: &Cluster, lang: Lang) -> Sentence {
        let Sentence { mut what, mut why } = self.what.sentence(cluster, lang);
        if let Status::Obstacle(id, _)
        | Status::Reassigning(id, _)
        | Status::CatchUp(CatchUp { partition: id, .. })
        | Status::Slowdown(Slowdown { partition: id, .. })
        | Status::UnderReplicated { partition: id, .. } = self.what
            && cluster.config().must_name(id)
        {
            what = format!("{}: {what}", cluster.config().partition_name(id));
        }
        if !self.why.is_empty() {
            why = self
                .why
                .iter()
                .map(|it| it.sentence(cluster, lang).what)
                .collect::<Vec<_>>()
                .join(" ");
        }
        Sentence { what, why }
    }
}

impl Status {
    fn sentence(&self, cluster: &Cluster, lang: Lang) -> Sentence {
        let locale = &Locale::of(lang, cluster);
        let what = match self {
            Status::Obstacle(_, obstacle) => return words::obstacle(locale, obstacle),
            Status::Group(index, _) => {
                let group = cluster.groups().nth(*index);
                return group
                    .and_then(|it| words::group_obstacle(cluster, it, lang))
                    .unwrap_or_default();
            }
            Status::Reassigning(_, missing) => return words::reassignment(locale, missing),
            Status::SlowMember { member, lag } => {
                return words::slow_member(lang, (*member).into(), *lag);
            }
            Status::NoController { running, total } => words::no_controller(lang, running, total),
            Status::QuorumLost { running, total } => words::quorum_lost(lang, running, total),
            Status::QuorumDisksLost { running, total } => {
                words::quorum_disks_lost(lang, running, total)
            }
            Status::MetadataLost => {
                return cluster
                    .metadata_loss()
                    .map(|loss| metadata::loss(cluster, loss, lang))
                    .unwrap_or_default();
            }
            Status::KeyRequired(_) => words::key_required(lang),
            Status::ProducerDown => words::producer_down(lang),
            Status::BehindAppend(_) => words::behind_append(lang),
            Status::ConsumersWait(_) => words::consumers_wait(lang),
            Status::ProducerErrors(id) => words::producer_errors(cluster, *id, lang).join(" "),
            Status::OutOfSequence(_) => words::out_of_sequence(lang),
            Status::LeaderUnknown(_) => words::leader_unknown(lang),
            Status::Slowdown(slowdown) => return capacity::slowdown(locale, slowdown),
            Status::SendBlocks(BlockCause::Ack) => capacity::status_awaits_ack(lang),
            Status::SendBlocks(BlockCause::NoMetadata) => capacity::status_no_metadata(lang),
            Status::SendBlocks(_) => capacity::status_buffer_full(lang),
            Status::CatchUp(copy) => capacity::catch_up(locale, copy),
            Status::Bottleneck(copy) => capacity::bottleneck(locale, copy),
            Status::LogRecovery(id, ms) => {
                capacity::recovers(lang, locale.id(*id), capacity::estimate(lang, *ms))
            }
            Status::RemoteStorageDown => tiers::is_down(lang),
            Status::FollowerAwaitsRemoteStorage(_, id) => {
                tiers::follower_waits(lang, locale.id(*id))
            }
            Status::ReadsAwaitRemoteStorage(_) => tiers::reads_wait(lang),
            Status::Healthy => words::healthy(lang),
            Status::UnderReplicated { isr, replicas, .. } => {
                words::under_replicated(lang, isr, replicas)
            }
            Status::OneCopy(_) => words::single_replica(lang),
            Status::OneRack(_, rack) => words::one_rack(lang, rack),
            Status::AtMinimum(_) => words::at_minimum(lang),
            Status::SlowFollower(id) => words::slow_follower(lang, locale.id(*id)),
            Status::SlowBystander(id) => words::slow_bystander(lang, locale.id(*id)),
            Status::RetryHarm { duplicated } => {
                caveats::of_retries(cluster, *duplicated, lang).unwrap_or_default()
            }
        };
        Sentence { what, why: String::new() }
    }
}
