//! Verdicts, differences, refusals.

use highwater_engine::application::ApplicationRefusal as App;
use highwater_engine::command::ProducerRefusal;
use highwater_engine::ledger::BatchId;
use highwater_engine::metadata_loss::{ForgottenTopic, MetadataLoss};
use highwater_engine::verdict::{Loss, LostBy, Verdict as V};
use highwater_engine::{EventId, Fact, Refusal as R};
use highwater_messages::difference::{AnswerWord as A, DifferenceWord as D, EndWord, FateWord};
use highwater_messages::tell::Card;
use highwater_protocol::produce::Acks;
use highwater_protocol::version::{LevelError, Release};
use highwater_protocol::{BrokerId, RecordId};

use super::facts::{LINKS, P, b, o};
use super::page::{Page, broker, locale, number, rounds};
use super::runs::{LOSSES, REMOVALS, Run};

pub(crate) fn put(page: &mut Page) {
    verdicts(page);
    differences(page);
    refusals(page);
}

fn verdicts(page: &mut Page) {
    page.heading("verdicts");
    let run = Run::calm();
    let say = |verdict: V| {
        let fact = Fact::Broken(verdict.clone());
        page.sentence(&verdict, |lang| run.tell(&fact, lang));
    };
    samples! { say; V;
        V::AckedRecordLost(_) => lost(),
        V::Diverged { .. } => rounds(diverged),
        V::ConsumedRecordLost { .. } => rounds(|i| V::ConsumedRecordLost { partition: P, offset: o(i), leader: b(i + 1) }),
        V::HighWatermarkWentBack { .. } => rounds(|i| V::HighWatermarkWentBack { partition: P, leader: b(i), from: o(i + 1), to: o(i + 2) }),
        V::TransactionEndedEarly { .. } => vec![V::TransactionEndedEarly { transaction: "t2".into() }],
        V::KeyOrderBroken { .. } => vec![V::KeyOrderBroken { key: "order-1".into(), record: RecordId(0), later: RecordId(1) }],
        V::MetadataLost(_) => [vec![], vec![("orders", 1), ("payments", 1), ("audit", 0)]].map(|topics| {
            let topics = topics.into_iter().map(|(name, disks)| ForgottenTopic { name: name.into(), disks: (0..disks).map(BrokerId).collect() });
            V::MetadataLost(MetadataLoss { leader: b(1), complete: [b(0)].into_iter().collect(), partitions: vec![P], topics: topics.collect() }.into())
        }).to_vec(),
        V::TombstoneMissed { .. } => vec![V::TombstoneMissed { partition: P, broker: b(2), key: "order-1".into(), record: RecordId(0) }],
    }

    page.heading("cards of verdicts");
    for text in LOSSES {
        let run = Run::of(text);
        let verdicts = run.cluster().verdicts();
        assert!(!verdicts.is_empty(), "{text}");
        page.text(verdicts.iter().map(|(_, verdict)| verdict.kind()).collect::<Vec<_>>(), |lang| {
            run.cards(lang).iter().map(card).collect::<Vec<_>>().join("\n     ")
        });
    }
}

fn card(card: &Card) -> String {
    let title = card.title.clone();
    card.rows.iter().fold(title, |out, (term, text)| format!("{out}\n     {term}: {text}"))
}

pub(crate) fn diverged(i: usize) -> V {
    V::Diverged { partition: P, leader: b(i), follower: b(i + 1), offset: o(i + 2) }
}

fn lost() -> Vec<V> {
    let ways = (0..REMOVALS.len() as u32).map(|event| LostBy::Removal(b(0), EventId(event)));
    let ways = ways.chain([LostBy::NeverHad(b(0)), LostBy::NeverHad(b(1))]);
    let copies: [&[u8]; 3] = [&[1], &[1, 2], &[]];
    let lost = |(i, by): (usize, LostBy)| {
        V::AckedRecordLost(Loss {
            batch: BatchId(i as u16 % 3),
            partition: P,
            first: o(i),
            end: o(i).plus([1, 2, 1_200][i % 3]),
            acks: [Acks::All, Acks::Leader, Acks::None][i % 3],
            by,
            last_copies: copies[i % 3].iter().map(|id| BrokerId(*id)).collect(),
        })
    };
    ways.enumerate().map(lost).collect()
}

fn differences(page: &mut Page) {
    page.heading("differences");
    let say = |word: D<'_>| page.text(&word, |lang| word.localize(&locale(lang)));
    let partition = "orders-0";
    samples! { say; D<'_>;
        D::End(_) => ends(),
        D::Fate { .. } => fates(),
        D::Answer { .. } => answers(),
        D::Leader { .. } => [(Some(1), None), (None, Some(2)), (Some(1), Some(3))]
            .map(|(before, after)| D::Leader { partition, before, after }),
        D::Epoch { .. } => rounds(|i| D::Epoch { partition, before: number(i), after: number(i + 1) }),
        D::Isr { .. } => [(&[1][..], &[1, 2][..]), (&[], &[3]), (&[3], &[])]
            .map(|(before, after)| D::Isr { partition, before, after }),
        D::LogEnd { .. } => rounds(|i| D::LogEnd { broker: broker(i), before: [Some(3), None, Some(1_000)][i], after: [Some(4), Some(1), None][i] }),
        D::HighWatermark { .. } => rounds(|i| D::HighWatermark { broker: broker(i), before: [Some(3), None, Some(1_000)][i], after: [Some(4), Some(1), None][i] }),
        D::Consumed { .. } => rounds(|i| D::Consumed { before: [Some(3), None, Some(1_000)][i], after: [Some(4), Some(1), None][i] }),
        D::Verdicts { .. } => rounds(|i| D::Verdicts { before: number(i), after: number(i + 1) }),
        D::Unclean { .. } => rounds(|i| D::Unclean { before: number(i), after: number(i + 1) }),
    }
}

fn ends() -> Vec<D<'static>> {
    let mut all = vec![D::End(EndWord::Finished)];
    for line in [1, 2, 1_000] {
        all.push(D::End(EndWord::Stuck(line, "until acked m2".to_owned())));
        all.push(D::End(EndWord::Stopped(line, "leader = none".to_owned())));
        all.push(D::End(EndWord::Refused(line, "하지 않았습니다.".to_owned())));
        all.push(D::End(EndWord::TooLong(line)));
    }
    all
}

fn fates() -> Vec<D<'static>> {
    let fates = [FateWord::Kept, FateWord::Lost, FateWord::Elsewhere, FateWord::Absent];
    let mut all = Vec::new();
    for before in fates {
        for after in fates {
            all.extend(["m2", "글"].map(|name| D::Fate { name, before, after }));
        }
    }
    all
}

fn answers() -> Vec<D<'static>> {
    let answers = [
        A::NotSent,
        A::Pending,
        A::Acked,
        A::Refused("NOT_ENOUGH_REPLICAS"),
        A::Unknown("REQUEST_TIMED_OUT"),
    ];
    let pair = |i: usize| D::Answer { name: "m2", before: answers[i], after: answers[(i + 1) % 5] };
    (0..5).map(pair).collect()
}

fn refusals(page: &mut Page) {
    page.heading("refusals");
    samples! { |refusal: R| page.text(&refusal, |lang| locale(lang).refusal(&refusal)); R;
        R::NoSuchBroker(_) => rounds(|i| R::NoSuchBroker(b(i))),
        R::NoSuchPartition(_) => [R::NoSuchPartition(P)],
        R::NotRunning(_) => rounds(|i| R::NotRunning(b(i))),
        R::AlreadyRunning(_) => rounds(|i| R::AlreadyRunning(b(i))),
        R::AlreadyStopping(_) => rounds(|i| R::AlreadyStopping(b(i))),
        R::StillRunning(_) => rounds(|i| R::StillRunning(b(i))),
        R::NotRegistered(_) => rounds(|i| R::NotRegistered(b(i))),
        R::Level(_) => [
            LevelError::NoRelease,
            LevelError::Unsupported { lowest: Release(3, 3), release: Release(4, 1) },
            LevelError::TooLowForElr,
            LevelError::Downgrade(Release(4, 4)),
            LevelError::NeedsRestart,
        ].map(R::Level),
        R::NoRemoteStorage => [R::NoRemoteStorage],
        R::NoMirror => [R::NoMirror],
        R::NotWithMirror => [R::NotWithMirror],
        R::Unchanged => [R::Unchanged],
        R::FailedOver => [R::FailedOver],
        R::NoUnregistering => [R::NoUnregistering],
        R::NameTaken(_) => ["m1", "m2", "m3", "글"].map(|name| R::NameTaken(name.into())),
        R::BadCount(_) => rounds(|i| R::BadCount(number(i))),
        R::BadRate(_) => [R::BadRate(100)],
        R::NoSuchLink(..) => LINKS.map(|(a, b)| R::NoSuchLink(a, b)),
        R::LinkUnchanged(..) => LINKS.map(|(a, b)| R::LinkUnchanged(a, b)),
        R::NoTransactions => [R::NoTransactions],
        R::TransactionNeedsAcksAll => [R::TransactionNeedsAcksAll],
        R::NoOpenTransaction(_) => ["t1", "t2", "t3"].map(|name| R::NoOpenTransaction(name.into())),
        R::Producer(_) => [
            ProducerRefusal::NotRunning, ProducerRefusal::AlreadyRunning, ProducerRefusal::BadMaxInFlight,
            ProducerRefusal::Fenced("t1".into()), ProducerRefusal::InvalidState("t1".into()),
            ProducerRefusal::StillOpen("t1".into()), ProducerRefusal::NoDelayedRequest("t1".into()),
        ].map(R::Producer),
        R::NotAllAcked(_) => [R::NotAllAcked("t1".into())],
        R::NoRoom(_) => rounds(|i| R::NoRoom(number(i))),
        R::BadMinInsyncReplicas => [R::BadMinInsyncReplicas],
        R::Full => [R::Full],
        R::NoSuchController(_) => rounds(|i| R::NoSuchController(b(i))),
        R::ControllerUnchanged(_) => rounds(|i| R::ControllerUnchanged(b(i))),
        R::NoActiveController => [R::NoActiveController],
        R::Frozen(_) => [R::Frozen(BrokerId(1))],
        R::HostUnchanged(_) => [R::HostUnchanged(BrokerId(2))],
        R::NoSuchLogDir(_) => [R::NoSuchLogDir(2)],
        R::NeedsElr => [R::NeedsElr],
        R::Unsupported(_) => [R::Unsupported(highwater_protocol::KafkaVersion::by_name("2.3").expect("a release"))],
        R::IdempotenceConflict => [R::IdempotenceConflict],
        R::MetadataAtRisk => [R::MetadataAtRisk],
        R::MetadataLost => [R::MetadataLost],
        R::FixedVoters => [R::FixedVoters],
        R::Application(_) => [
            App::NoSuchGroup, App::GroupExists, App::MemberTaken(2), App::NotAssigned, App::QueueTooShort, App::NoSnapshot, App::NoLeader,
        ].map(R::Application),
        R::NotDeletable => [R::NotDeletable],
        R::NoSuchMember(_) => rounds(|i| R::NoSuchMember(broker(i))),
        R::DiskTooSmall(_) => [R::DiskTooSmall(b(1))],
        R::BrokerExists(_) => [R::BrokerExists(b(1))],
        R::MemberUnchanged(_) => rounds(|i| R::MemberUnchanged(broker(i))),
    }
}
