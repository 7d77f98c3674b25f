//! Every command, with how often it is chosen and how its arguments are chosen.

mod arguments;

use highwater_engine::application::{ApplicationCommand as App, RetentionLimit, TopicChange};
use highwater_engine::command::{
    Election, PairCommand as Pair, Produce, ProducerCommand as Producer,
};
use highwater_engine::host::HostAction as Host;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::mirror::Site;
use highwater_engine::{Command as C, Node, Stop};
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::log_config::LogSetting;
use highwater_protocol::quorum::VoterChange;
use highwater_protocol::unclean_recovery::RecoveryStrategy;
use highwater_protocol::version::Release;

pub(crate) use arguments::Arguments;

/// Commands that are turned on together. A seed uses only some families, so that their commands meet often.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Family {
    Clients,
    Brokers,
    Network,
    Machines,
    Admin,
    Traffic,
    Transactions,
    Quorum,
    Groups,
    Applications,
    Retention,
    /// The defaults of client libraries.
    Libraries,
    /// Bytes, speeds and long waits.
    Sizes,
    /// Brokers and topics that come and go.
    Growth,
    Tiers,
    Mirror,
    /// A cluster whose upgrade is not finalized yet.
    Upgrade,
    /// Faults after which Kafka may lose acknowledged records.
    Destructive,
}

/// A kind of command.
pub(crate) struct Kind {
    pub(crate) name: &'static str,
    pub(crate) family: Family,
    /// How often it is chosen, relative to the others.
    pub(crate) weight: usize,
    pub(crate) choose: Choose,
}

/// Chooses the arguments of a command.
pub(crate) type Choose = fn(&mut Arguments<'_>) -> C;

/// The commands of [`Faults::Failovers`](crate::Faults::Failovers), with their weights.
pub(crate) const FAILOVERS: &[(usize, Choose)] = &[
    (6, |a| C::Produce(Produce { count: 1, ..a.produce() })),
    (4, |a| C::Reassign(a.partition(), a.all_brokers())),
    (6, |a| C::Elect(a.partition(), Election::Preferred)),
    (2, |a| C::CutLink(Node::Broker(a.broker()), Node::Broker(a.broker()))),
    (1, |a| {
        let (from, to) = a.link();
        C::CutLink(from, to)
    }),
    (2, |a| {
        let (from, to) = a.cut_link();
        C::HealLink(from, to)
    }),
    (1, |a| C::Restart(a.broker(), a.stop())),
    (2, |a| C::Start(a.broker())),
];

/// The commands of [`Faults::UncleanShutdowns`](crate::Faults::UncleanShutdowns), with their weights.
pub(crate) const UNCLEAN_SHUTDOWNS: &[(usize, Choose)] = &[
    (8, |a| C::Produce(Produce { count: 1, ..a.produce() })),
    (4, |a| C::Stop(a.broker(), a.any_stop())),
    (3, |a| C::Restart(a.broker(), Stop::PowerCut)),
    (2, |a| C::ReplaceDisk(a.broker())),
    (10, |a| C::Start(a.broker())),
    (1, |a| C::Reassign(a.partition(), a.replicas())),
    (2, |a| {
        let (from, to) = a.link();
        C::CutLink(from, to)
    }),
    (3, |a| {
        let (from, to) = a.cut_link();
        C::HealLink(from, to)
    }),
];

/// The commands of [`crate::Faults::ControllerDisks`], with their weights.
pub(crate) const CONTROLLER_DISKS: &[(usize, Choose)] = &[
    (4, |arguments| C::Produce(arguments.produce())),
    (5, |arguments| C::StopController(arguments.controller(), arguments.any_stop())),
    (4, |arguments| C::ReplaceControllerDisk(arguments.controller())),
    (9, |arguments| C::StartController(arguments.controller())),
    (1, |arguments| C::Restart(arguments.broker(), Stop::Clean)),
    (1, |arguments| C::Grow(highwater_engine::PartitionId(0), arguments.random.number(2..=4))),
    (2, |arguments| {
        let (from, to) = arguments.link();
        C::CutLink(from, to)
    }),
    (2, |arguments| {
        let (from, to) = arguments.cut_link();
        C::HealLink(from, to)
    }),
];

/// Makes the table, and a `match` without a wildcard: a new command does not compile until it has a row.
macro_rules! kinds {
    ($a:ident; $($pattern:pat => $family:ident, $weight:literal, $choose:expr;)*) => {
        pub(crate) const KINDS: &[Kind] = &[$(Kind {
            name: stringify!($pattern),
            family: Family::$family,
            weight: $weight,
            choose: |#[allow(unused_variables, reason = "some commands have no arguments")] $a| $choose,
        }),*];

        /// The name and family of a command's row.
        pub(crate) fn kind_of(command: &C) -> (&'static str, Family) {
            match command {
                $($pattern => (stringify!($pattern), Family::$family),)*
            }
        }
    };
}

kinds! { a;
    C::Produce(Produce { transaction: None, .. }) => Clients, 14, C::Produce(a.produce());
    C::Consume(..) => Clients, 1, C::Consume(a.partition(), a.start_at(), a.isolation());
    C::ConsumeInRack(..) => Clients, 1, a.consume_in_rack();
    C::SetIdempotence(_) => Clients, 1, C::SetIdempotence(a.pick(&[Idempotence::On, Idempotence::Off]));
    C::Producer(Producer::SetMaxInFlight(_)) => Clients, 1, C::Producer(Producer::SetMaxInFlight(a.pick(&[1, 2, 5])));

    C::Stop(_, Stop::Clean | Stop::Crash) => Brokers, 6, C::Stop(a.broker(), a.stop());
    C::Restart(_, Stop::Clean | Stop::Crash) => Brokers, 6, C::Restart(a.broker(), a.stop());
    C::Start(_) => Brokers, 14, C::Start(a.broker());
    C::Flush(_) => Brokers, 1, C::Flush(a.broker());
    C::Elect(_, Election::Preferred) => Brokers, 2, C::Elect(a.partition(), Election::Preferred);

    C::CutLink(..) => Network, 8, { let (from, to) = a.link(); C::CutLink(from, to) };
    C::HealLink(..) => Network, 6, { let (from, to) = a.cut_link(); C::HealLink(from, to) };
    C::Slow(..) => Network, 2, C::Slow(a.broker(), a.delay(2_000));

    C::Host(_, Host::Freeze) => Machines, 3, C::Host(a.broker(), Host::Freeze);
    C::Host(_, Host::Resume) => Machines, 8, C::Host(a.broker(), Host::Resume);
    C::Host(_, Host::FillDisk(_)) => Machines, 1, C::Host(a.broker(), Host::FillDisk(a.log_dir()));
    C::Host(_, Host::FailDisk(_)) => Machines, 2, C::Host(a.broker(), Host::FailDisk(a.log_dir()));
    C::Host(_, Host::RepairDisk) => Machines, 8, C::Host(a.broker(), Host::RepairDisk);
    C::Host(_, Host::Throttle(_)) => Machines, 2, C::Host(a.broker(), Host::Throttle(a.pick(&[None, Some(6), Some(60)])));

    C::Reassign(..) => Admin, 5, C::Reassign(a.partition(), a.replicas());
    C::CancelReassignment(_) => Admin, 2, C::CancelReassignment(a.partition());
    C::SetMinInsyncReplicas(..) => Admin, 1, C::SetMinInsyncReplicas(a.topic(), a.pick(&[1, 2, 3]));
    C::Grow(..) => Admin, 1, a.grow();

    C::AddBroker(..) => Growth, 2, a.add_broker();
    C::RetireBroker(_) => Growth, 2, C::RetireBroker(a.broker());
    C::CreateTopic { .. } => Growth, 2, a.create_topic();

    C::StartSizedTraffic(_) => Sizes, 4, a.sized_traffic();
    C::Host(_, Host::Limit(..)) => Sizes, 6, a.limit();

    C::StartTraffic(_) => Traffic, 3, C::StartTraffic(a.traffic());
    C::StartTopicTraffic(..) => Traffic, 1, a.topic_traffic();
    C::StopTraffic => Traffic, 2, C::StopTraffic;

    C::Producer(Producer::SetClient(_)) => Libraries, 2, C::Producer(Producer::SetClient(a.pick(&ClientLibrary::ALL)));
    C::StartTrafficWithRetries(..) => Libraries, 1, C::StartTrafficWithRetries(a.traffic(), a.pick(&[0, 3]));

    C::Produce(Produce { transaction: Some(_), .. }) => Transactions, 10, C::Produce(a.produce_in_transaction());
    C::EndTransaction(..) => Transactions, 4, C::EndTransaction(a.transaction(), a.transaction_end());
    C::Producer(Producer::EndDelayed(..)) => Transactions, 5, C::Producer(Producer::EndDelayed(a.transaction(), a.transaction_end()));
    C::Producer(Producer::Begin { .. }) => Transactions, 8, C::Producer(Producer::Begin { after: a.transaction(), name: a.next_transaction() });
    C::Producer(Producer::Deliver(_)) => Transactions, 4, C::Producer(Producer::Deliver(a.previous_transaction()));
    C::Producer(Producer::Crash) => Transactions, 1, C::Producer(Producer::Crash);
    C::Producer(Producer::Start) => Transactions, 8, C::Producer(Producer::Start);

    C::StopController(..) => Quorum, 6, C::StopController(a.controller(), a.any_stop());
    C::StartController(_) => Quorum, 16, C::StartController(a.controller());
    C::ChangeVoters(..) => Quorum, 2, C::ChangeVoters(a.controller(), a.pick(&[VoterChange::Add, VoterChange::Remove]));
    C::ReplaceControllerDisk(_) => Quorum, 1, C::ReplaceControllerDisk(a.controller());

    C::StopMember(..) => Groups, 6, C::StopMember(a.member(), a.any_stop());
    C::StartMember(_) => Groups, 8, C::StartMember(a.member());
    C::SlowMember(..) => Groups, 3, C::SlowMember(a.member(), a.delay(20_000));

    C::Application(App::AddGroup(..)) => Applications, 1, C::Application(a.add_group());
    C::Application(App::SetSafeguard(..)) => Applications, 6, C::Application(a.set_safeguard());
    C::Application(App::SetResumeAt(..)) => Applications, 1, C::Application(App::SetResumeAt(a.group(), a.pick(&[0, 1])));
    C::Application(App::Pause(_)) => Applications, 1, C::Application(App::Pause(a.member()));
    C::Application(App::Resume(_)) => Applications, 2, C::Application(App::Resume(a.member()));
    C::Application(App::Seek(..)) => Applications, 2, C::Application(a.seek());
    C::Application(App::TakeSnapshot(_)) => Applications, 1, C::Application(App::TakeSnapshot(a.group()));
    C::Application(App::LoadSnapshot(_)) => Applications, 1, C::Application(App::LoadSnapshot(a.group()));
    C::Application(App::CloseGate(_)) => Applications, 1, C::Application(App::CloseGate(a.topic()));
    C::Application(App::OpenGate(_)) => Applications, 2, C::Application(App::OpenGate(a.topic()));
    C::Application(App::RefreshMetadata) => Applications, 1, C::Application(App::RefreshMetadata);
    C::Application(App::Publish(..)) => Applications, 3, C::Application(a.publish());

    C::DeleteRecords(..) => Retention, 3, C::DeleteRecords(a.partition(), a.offset());
    C::Application(App::SetRetention(..) | App::AlterTopic(..)) => Retention, 1, {
        let limits = [RetentionLimit::Time(Some(1_000)), RetentionLimit::Time(None), RetentionLimit::Records(Some(2))];
        let (topic, limit) = (a.topic(), a.pick(&limits));
        let flush = (limit == RetentionLimit::Time(None)).then_some(TopicChange::Log(LogSetting::FlushMessages, i64::MAX));
        C::alter_topic(topic, flush.into_iter().chain([limit.into()]).collect())
    };

    C::Finalize(_) => Upgrade, 3, C::Finalize(a.pick(&[None, None, Some(Release(3, 7)), Some(Release(4, 0))]));
    C::SetClusterMinIsr(_) => Upgrade, 1, C::SetClusterMinIsr(a.pick(&[1, 2]));

    C::StopRemoteStorage => Tiers, 2, C::StopRemoteStorage;
    C::StartRemoteStorage => Tiers, 6, C::StartRemoteStorage;

    C::Pair(Pair::StopMirror(_)) => Mirror, 3, C::Pair(Pair::StopMirror(a.stop()));
    C::Pair(Pair::StartMirror) => Mirror, 10, C::Pair(Pair::StartMirror);
    C::Pair(Pair::CutMirror(_)) => Mirror, 2, C::Pair(Pair::CutMirror(a.pick(&Site::ALL)));
    C::Pair(Pair::HealMirror(_)) => Mirror, 8, C::Pair(Pair::HealMirror(a.pick(&Site::ALL)));
    C::Pair(Pair::StopCluster(..)) => Mirror, 1, C::Pair(Pair::StopCluster(a.pick(&Site::ALL), a.stop()));
    C::Pair(Pair::StartCluster(_)) => Mirror, 6, C::Pair(Pair::StartCluster(a.pick(&Site::ALL)));
    C::Pair(Pair::FailOver) => Mirror, 1, C::Pair(Pair::FailOver);
    // The generator also gives the target a share of all other commands.
    C::OnTarget(_) => Mirror, 2, C::Start(a.broker()).on(Site::Target);

    C::Stop(_, Stop::PowerCut) => Destructive, 3, C::Stop(a.broker(), Stop::PowerCut);
    C::Restart(_, Stop::PowerCut) => Destructive, 3, C::Restart(a.broker(), Stop::PowerCut);
    C::ReplaceDisk(_) => Destructive, 2, C::ReplaceDisk(a.broker());
    C::Unregister(_) => Destructive, 2, C::Unregister(a.broker());
    C::Elect(_, Election::Unclean) => Destructive, 2, C::Elect(a.partition(), Election::Unclean);
    C::SetUncleanElection(..) => Destructive, 1, C::SetUncleanElection(a.topic(), a.pick(&[UncleanElection::Enabled, UncleanElection::Disabled]));
    C::SetRecoveryStrategy(..) => Destructive, 2, {
        let strategies = [RecoveryStrategy::Aggressive, RecoveryStrategy::Balanced, RecoveryStrategy::None];
        C::SetRecoveryStrategy(a.topic(), a.pick(&strategies))
    };
}
