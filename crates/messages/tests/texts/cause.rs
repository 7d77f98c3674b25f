//! Where chains of causes begin, and what they add.

use highwater_engine::application::{ApplicationCommand as A, Safeguard};
use highwater_engine::command::PairCommand;
use highwater_engine::command::ProducerCommand;
use highwater_engine::command::{Command as C, Election, Node, Produce, Stop};
use highwater_engine::consumer::StartAt;
use highwater_engine::fact::Root as R;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::mirror::Site;
use highwater_engine::traffic::{Partitioning, Traffic, TrafficPlan};
use highwater_engine::transactions::TransactionEnd;
use highwater_messages::cause::{self, Actor, Detail as D, StandingWord as S, Title as T};
use highwater_protocol::PartitionId;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::control::RackId;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_protocol::quorum::VoterChange;
use highwater_protocol::read::Isolation;
use highwater_protocol::unclean_recovery::RecoveryStrategy;
use highwater_protocol::{BrokerId, Offset};

use super::facts::P;
use super::page::{Page, broker, locale, number, rounds};

const SETS: [&[u8]; 3] = [&[0, 1], &[2], &[3]];
const ENDS: [(u8, u32); 2] = [(1, 5), (2, 4)];
const STOPS: [Stop; 3] = [Stop::Clean, Stop::Crash, Stop::PowerCut];

pub(crate) fn put(page: &mut Page) {
    page.heading("where chains of causes begin");
    roots(page);
    page.heading("titles of answers");
    titles(page);
    page.heading("how things stand");
    states(page);
    page.heading("what chains add");
    details(page);
    page.text("not_moving", |lang| cause::not_moving(lang).to_owned());
    page.text("last_change", |lang| cause::last_change(lang).to_owned());
    page.text("log_end_of", |lang| locale(lang).log_end_of(1, 5));
    page.text("ask_record", |lang| cause::ask_record(lang, "m2"));
}

fn roots(page: &mut Page) {
    let say = |root: R| page.text(root, |lang| locale(lang).root_cause(root, None));
    samples! { say; R;
        R::Command(_) => [R::Command(0)],
        R::Time => [R::Time],
        R::PreferredTask => [R::PreferredTask],
        R::UncleanTask => [R::UncleanTask],
        R::Fetching => [R::Fetching],
    }
    let command = C::Consume(P, StartAt::Offset(Offset(0)), Isolation::ReadCommitted);
    page.text("by a reader", |lang| {
        locale(lang).root_cause(R::Command(0), Some((Actor::Reader, &command)))
    });
    let by_script = |command: C| {
        page.text(&command, |lang| {
            locale(lang).root_cause(R::Command(0), Some((Actor::Script, &command)))
        });
    };
    let (one, two) = (BrokerId(1), BrokerId(2));
    let (a, b) = (Node::Broker(two), Node::Controller);
    samples! { by_script; C;
        C::StartTraffic(_) => [C::StartTraffic(Traffic { partition: PartitionId(0), rate: 5, acks: Acks::All })],
        C::StartTrafficWithRetries(..) => [C::StartTrafficWithRetries(Traffic { partition: P, rate: 5, acks: Acks::All }, 3)],
        C::StartTopicTraffic(..) => [C::StartTopicTraffic(Traffic { partition: P, rate: 5, acks: Acks::All }, Partitioning::RoundRobin, None)],
        C::StopTraffic => [C::StopTraffic],
        C::Stop(..) => STOPS.map(|how| C::Stop(one, how)),
        C::Restart(..) => STOPS.map(|how| C::Restart(two, how)),
        C::Start(_) => rounds(|i| C::Start(BrokerId(broker(i)))),
        C::Produce(_) => [1, 200].map(produce),
        C::Consume(..) => [C::consume_from(P, Offset(0))],
        C::CutLink(..) => [C::CutLink(a, b)],
        C::HealLink(..) => [C::HealLink(b, a)],
        C::Slow(..) => [0, 300].map(|extra| C::Slow(one, extra)),
        C::SetMinInsyncReplicas(..) => [C::SetMinInsyncReplicas(P, 1)],
        C::SetUncleanElection(..) => [C::SetUncleanElection(P, UncleanElection::Enabled)],
        C::SetIdempotence(_) => [C::SetIdempotence(Idempotence::Off)],
        C::Elect(..) => [Election::Unclean, Election::Preferred].map(|kind| C::Elect(P, kind)),
        C::Reassign(..) => SETS.map(|ids| C::Reassign(P, ids.iter().map(|id| BrokerId(*id)).collect())),
        C::CancelReassignment(_) => [C::CancelReassignment(P)],
        C::Producer(_) => [
            ProducerCommand::SetMaxInFlight(1), ProducerCommand::Crash, ProducerCommand::Start,
            ProducerCommand::Begin { name: "t2".into(), after: "t1".into() }, ProducerCommand::Deliver("t1".into()),
            ProducerCommand::SetClient(ClientLibrary::Sarama),
        ].map(C::Producer),
        C::EndTransaction(..) => [TransactionEnd::Commit, TransactionEnd::Abort].map(|end| C::EndTransaction("t1".into(), end)),
        C::Grow(..) => [C::Grow(P, 6)],
        C::Host(..) => super::HOST_ACTIONS.map(|action| C::Host(one, action)),
        C::ConsumeInRack(..) => [C::ConsumeInRack(P, StartAt::Offset(Default::default()), Isolation::ReadCommitted, RackId(0))],
        C::SetRecoveryStrategy(..) => RecoveryStrategy::ALL.map(|it| C::SetRecoveryStrategy(P, it)),
        C::Flush(_) => [C::Flush(one)],
        C::Unregister(_) => [C::Unregister(one)],
        C::ReplaceDisk(_) => [C::ReplaceDisk(one)],
        C::StopController(..) => [C::StopController(one, Stop::Crash)],
        C::StartController(_) => [C::StartController(two)],
        C::ChangeVoters(..) => [VoterChange::Add, VoterChange::Remove].map(|change| C::ChangeVoters(two, change)),
        C::ReplaceControllerDisk(_) => [C::ReplaceControllerDisk(two)],
        C::DeleteRecords(..) => [C::DeleteRecords(P, Offset(3))],
        C::StopMember(..) => [C::StopMember(1, Stop::Crash)],
        C::Application(_) => [
            A::SetSafeguard(None, Safeguard::Inbox, true),
            A::Pause(1),
            A::Resume(2),
            A::TakeSnapshot(None),
            A::CloseGate(P),
            A::RefreshMetadata,
        ].map(C::Application),
        C::StartMember(_) => [C::StartMember(2)],
        C::StartSizedTraffic(_) => [C::from(TrafficPlan { traffic: Traffic { partition: P, rate: 1, acks: Acks::All }, retries: None, partitioning: None, record_size: None, bytes: Some(500_000), producers: None })],
        C::AddBroker(..) => [C::AddBroker(two, None)],
        C::StopRemoteStorage => [C::StopRemoteStorage],
        C::Finalize(_) => [C::Finalize(None)],
        C::SetClusterMinIsr(_) => [C::SetClusterMinIsr(2)],
        C::StartRemoteStorage => [C::StartRemoteStorage],
        C::Pair(_) => [PairCommand::FailOver, PairCommand::StopMirror(Stop::Crash), PairCommand::CutMirror(Site::Source)].map(C::Pair),
        C::OnTarget(_) => [C::Start(two).on(Site::Target)],
        C::RetireBroker(_) => [C::RetireBroker(two)],
        C::CreateTopic { .. } => [C::CreateTopic { topic: P, partitions: 1, replication_factor: 3 }],
        C::SlowMember(..) => [C::SlowMember(1, 300)],
    }
}

fn produce(count: u32) -> C {
    C::Produce(Produce { count, ..Produce::new("m2", P) })
}

fn titles(page: &mut Page) {
    let say = |title: T| page.text(title, |lang| title.localize(&locale(lang)));
    samples! { say; T;
        T::Event => [T::Event],
        T::HighWatermark { .. } => rounds(|i| T::HighWatermark { broker: broker(i), at: number(i + 1) }),
        T::LogEnd { .. } => [T::LogEnd { broker: 1, at: 4 }],
        T::Leads { .. } => rounds(|i| T::Leads { broker: broker(i), epoch: number(i + 1) }),
        T::Follows { .. } => [T::Follows { broker: 2, epoch: 5 }],
        T::Idle { .. } => [T::Idle { broker: 2 }],
        T::InIsr { .. } => [T::InIsr { broker: 3 }],
        T::InElr { .. } => [T::InElr { broker: 1 }],
        T::Outside { .. } => [T::Outside { broker: 2 }],
    }
}

fn states(page: &mut Page) {
    let say = |state: S<'_>| page.text(state, |lang| state.localize(&locale(lang)));
    samples! { say; S<'_>;
        S::HeldBy { .. } => SETS.map(|holders| S::HeldBy { ends: &ENDS, at: 4, log_end: 5, holders }),
        S::AllCommitted { .. } => [S::AllCommitted { ends: &ENDS, at: 4 }],
        S::BehindLeader { .. } => [S::BehindLeader { at: 3, leader: 1, leaders: 4 }],
        S::LikeLeader { .. } => [S::LikeLeader { at: 3, leader: 1 }],
        S::Still { .. } => rounds(|i| S::Still { at: number(i) }),
        S::Down { .. } => [S::Down { at: 1 }],
        S::LogAsBegun { .. } => [0, 100].map(|at| S::LogAsBegun { at }),
        S::RoleAsBegun { .. } => [Some(1), Some(2), None]
            .map(|leader| S::RoleAsBegun { replicas: &[1, 0], leader }),
        S::IsrAsBegun { .. } => [S::IsrAsBegun { isr: SETS[0] }],
        S::OutsideAsBegun { .. } => [S::OutsideAsBegun { isr: SETS[1] }],
        S::NotRecomputed { .. } => [S::NotRecomputed { at: 4 }],
    }
}

fn details(page: &mut Page) {
    let say = |detail: D<'_>| page.text(detail, |lang| detail.localize(&locale(lang)));
    let alive: &[u8] = &[2];
    samples! { say; D<'_>;
        D::Candidates { .. } => [None, Some(SETS[1])]
            .map(|elr| D::Candidates { replicas: &[2, 1, 0], isr: SETS[0], elr, alive }),
        D::SessionOver { .. } => [D::SessionOver { setting: "broker.session.timeout.ms", millis: 9_000 }],
        D::WaitedFor { .. } => rounds(|i| D::WaitedFor { required: number(i + 1), at: number(i) }),
        D::HwFromCheckpoint { .. } => rounds(|i| D::HwFromCheckpoint { hw: number(i), checkpoint: number(i + 1) }),
        D::ElrEmptied { .. } => SETS.map(|elr| D::ElrEmptied { isr: 2, min_isr: 2, elr }),
        D::ElrLeft { .. } => SETS.map(|brokers| D::ElrLeft { brokers }),
        D::Silent { .. } => [D::Silent { broker: 0, millis: 30_000 }],
        D::ReadsUpTo { .. } => [D::ReadsUpTo { lso: 3, hw: 5 }],
    }
}
