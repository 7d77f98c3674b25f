//! The kinds of fault. Their magnitudes and places vary, and the engine decides which do harm.

use super::case::{Case, Gap, MOVED, Metadata, Mistake, OTHER, Question, Scope, SetThrottle, Side};
use super::disks::{Room, SmallDisk};
use super::print::{Format, comma_separated};
use super::random::Random;
use super::state::dir_path;
use super::{GB, MB};

macro_rules! faults {
    ($($name:ident,)*) => {
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub(super) enum Fault { $($name,)* }

        impl Fault {
            pub(super) const ALL: &[Fault] = &[$(Fault::$name,)*];
        }
    };
}

faults! {
    Healthy,
    BrokerDown,
    BrokerNotFencedYet,
    BrokerRebuilding,
    HighMinimum,
    FewReplicas,
    OtherReassignment,
    FailedDirectory,
    NearlyFullDisk,
    GrowingDisk,
    SmallDestination,
    GrowingDestination,
    HeavyWrites,
    LeaderThrottle,
    FollowerThrottle,
    TypedThrottle,
    PastedThrottle,
    StoppedSinceDescribed,
    EmptiedSinceDescribed,
    ShrunkSinceDescribed,
    DirectoryFailedSinceDescribed,
    UndescribedTopic,
    TopicWithoutSizes,
    PlanVersion,
    PlanPartitions,
    PlanReplicas,
    PlanLogDirs,
    VoterDown,
    VoterNotFencedYet,
    TwoVoters,
    MistypedVoters,
    ZooKeeperBrokerDown,
    SharedRacks,
    MistypedRacks,
    InheritedMinimum,
    MinimumRaisedSinceDescribed,
    TopicCreatedSinceDescribed,
}

use Fault::*;

impl Fault {
    pub(super) fn questions(self) -> &'static [Question] {
        match self {
            TypedThrottle | PastedThrottle | PlanVersion | PlanPartitions | PlanReplicas
            | PlanLogDirs | SharedRacks | MistypedRacks => &[Question::Reassign],
            VoterDown
            | VoterNotFencedYet
            | TwoVoters
            | MistypedVoters
            | InheritedMinimum
            | MinimumRaisedSinceDescribed
            | TopicCreatedSinceDescribed => &[Question::Restart, Question::Replace],
            SmallDestination | GrowingDestination | HeavyWrites | OtherReassignment => {
                &[Question::Replace, Question::Reassign]
            }
            FewReplicas | UndescribedTopic => &[Question::Restart, Question::Replace],
            TopicWithoutSizes => &[Question::Replace],
            _ => &[Question::Restart, Question::Replace, Question::Reassign],
        }
    }

    /// The formats that can show the fault.
    pub(super) fn formats(self) -> &'static [Format] {
        match self {
            NearlyFullDisk | GrowingDisk => Format::SNAPSHOTS,
            OtherReassignment => &[Format::Topics, Format::Snapshot, Format::TwoSnapshots],
            StoppedSinceDescribed
            | EmptiedSinceDescribed
            | ShrunkSinceDescribed
            | DirectoryFailedSinceDescribed
            | UndescribedTopic
            | TopicWithoutSizes
            | MinimumRaisedSinceDescribed
            | TopicCreatedSinceDescribed => Format::TOOLS,
            _ => Format::ALL,
        }
    }

    pub(super) fn needs_spare_broker(self) -> bool {
        matches!(self, OtherReassignment | SharedRacks | MistypedRacks)
    }

    pub(super) fn inject(self, case: &mut Case, random: &mut Random) {
        let any_broker = random.pick(&case.brokers);
        match self {
            Healthy => {}
            BrokerDown => stop_broker(case, random),
            BrokerNotFencedYet => {
                case.incident = format!("wait 20s\nstop {} crash\nwait 3s", victim(case, random));
            }
            BrokerRebuilding => empty_broker(case, random),
            HighMinimum => case.topics[1].min_isr = 3,
            FewReplicas => reduce_replicas(case, random),
            OtherReassignment => start_reassignment(case, random),
            FailedDirectory => fail_directory(case, any_broker),
            NearlyFullDisk => {
                let room = Room::PermilleUsed(random.pick(&[700, 900, 960, 995, 999]));
                case.small_disk = Some(SmallDisk { broker: any_broker, room });
            }
            GrowingDisk => {
                case.topics[1].set_total_write_rate(20 * MB);
                let room = Room::MinutesOfWrites(random.pick(&[2, 15, 45, 90, 600]));
                let broker = random.pick(&case.topics[1].replicas);
                case.small_disk = Some(SmallDisk { broker, room });
            }
            SmallDestination => limit_destination(case, random.pick(&[30, 60, 95, 130, 300])),
            GrowingDestination => {
                case.topics[0].size *= random.pick(&[1, 10]);
                case.topics[1].set_total_write_rate(random.pick(&[5, 20]) * MB);
                limit_destination(case, random.pick(&[120, 150, 400]));
            }
            HeavyWrites => {
                case.plan.throttle = None;
                let rate = case.spare_bandwidth() * random.pick(&[20, 60, 120, 300]) / 100;
                case.topics[0].set_total_write_rate(rate);
            }
            LeaderThrottle => set_throttle(case, Side::Leader, random),
            FollowerThrottle => set_throttle(case, Side::Follower, random),
            TypedThrottle | PastedThrottle => {
                case.plan.throttle = Some(throttle_rate(case, random));
                case.plan.is_throttle_pasted = self == PastedThrottle;
            }
            StoppedSinceDescribed => {
                stop_broker(case, random);
                case.gap = Some(random.pick(&[Gap::OldTopics, Gap::OnlyBrokersAreNew]));
            }
            EmptiedSinceDescribed => {
                empty_broker(case, random);
                case.gap = Some(Gap::OldTopics);
            }
            ShrunkSinceDescribed => {
                let kept = comma_separated(&case.topics[1].replicas[..2]);
                case.incident = format!("reassign {OTHER}-0 = {kept}\nwait 20s");
                case.gap = Some(Gap::OldTopics);
            }
            DirectoryFailedSinceDescribed => {
                fail_directory(case, any_broker);
                case.gap = Some(Gap::OldTopics);
            }
            UndescribedTopic => {
                reduce_replicas(case, random);
                case.gap = Some(random.pick(&[Gap::TopicOnlyInLogDirs, Gap::TopicOnlyInConfigs]));
            }
            TopicWithoutSizes => {
                case.topics[1].size *= random.pick(&[1, 10]);
                case.topics[1].min_isr = random.pick(&[2, 2, 3]);
                case.gap = Some(Gap::TopicWithoutSizes);
            }
            PlanVersion => case.plan.version = random.pick(&[None, Some(0), Some(2)]),
            PlanPartitions => add_plan_entry(case, random),
            PlanReplicas => change_plan_replicas(case, random),
            PlanLogDirs => name_log_dirs(case, random),
            VoterDown | VoterNotFencedYet => {
                combine_nodes(case, 3, random);
                let voter = random.pick(&case.voters()[1..]);
                case.subject = random.pick(&case.brokers_except(&[voter]));
                let seconds = if self == VoterDown { 30 } else { 4 };
                case.incident = format!("wait 20s\nstop {voter} crash\nwait {seconds}s");
            }
            TwoVoters => combine_nodes(case, 2, random),
            MistypedVoters => {
                combine_nodes(case, 2, random);
                case.mistake =
                    Some(random.pick(&[Mistake::AllBrokersVote, Mistake::NoBrokerVotes]));
            }
            ZooKeeperBrokerDown => {
                (case.metadata, case.has_elr) = (Metadata::ZooKeeper, false);
                vary_minimums(case, random);
                stop_broker(case, random);
            }
            SharedRacks => share_racks(case, random),
            MistypedRacks => {
                share_racks(case, random);
                case.mistake = Some(Mistake::DistinctRacks);
            }
            InheritedMinimum => {
                // With ELR, Kafka replaces the brokers' own minimums by that of the cluster.
                case.has_elr = false;
                case.topics[1].min_isr = random.pick(&[2, 3]);
                case.inherited_minimum = Some(case.topics[1].min_isr);
            }
            MinimumRaisedSinceDescribed => {
                case.topics[1].min_isr = 3;
                case.gap = Some(Gap::MinimumRaised);
            }
            TopicCreatedSinceDescribed => {
                reduce_replicas(case, random);
                case.gap = Some(Gap::TopicCreated);
            }
        }
    }
}

/// With a minimum of 1, only the quorum can forbid a second broker to stop.
fn vary_minimums(case: &mut Case, random: &mut Random) {
    if !random.one_in(3) {
        case.topics.iter_mut().for_each(|topic| topic.min_isr = 1);
    }
}

fn combine_nodes(case: &mut Case, voters: usize, random: &mut Random) {
    case.metadata = Metadata::Combined(voters);
    vary_minimums(case, random);
}

/// The plan's destination shares a rack with one replica of the moved topic, which the plan may remove.
fn share_racks(case: &mut Case, random: &mut Random) {
    const RACKS: [&str; 3] = ["az1", "az2", "az3"];
    let spread = case.topics[0].replicas.iter().copied().zip(RACKS);
    case.racks = spread.collect();
    for broker in case.brokers.clone() {
        case.racks.entry(broker).or_insert(random.pick(&RACKS));
    }
}

/// Any broker but the one that is to be restarted or replaced.
fn victim(case: &Case, random: &mut Random) -> u32 {
    match case.question {
        Question::Reassign => random.pick(&case.brokers),
        Question::Restart | Question::Replace => random.pick(&case.brokers_except(&[case.subject])),
    }
}

fn stop_broker(case: &mut Case, random: &mut Random) {
    let (broker, how) = (victim(case, random), random.pick(&["clean", "crash"]));
    case.incident = format!("stop {broker} {how}\nwait 30s");
}

fn empty_broker(case: &mut Case, random: &mut Random) {
    let broker = victim(case, random);
    case.incident = format!(
        "stop {broker} clean\nuntil down {broker}\nreplace-disk {broker}\nstart {broker}\nwait 25s"
    );
}

/// The second directory fails, since a broker halts without the one that has the metadata log.
fn fail_directory(case: &mut Case, broker: u32) {
    case.log_dirs = 2;
    case.incident = format!("fail-disk {broker} dir=2\nwait 30s");
}

fn reduce_replicas(case: &mut Case, random: &mut Random) {
    let (replicas, min_isr) = random.pick(&[(1, 1), (2, 1), (2, 2)]);
    case.topics[1].replicas.truncate(replicas);
    case.topics[1].min_isr = min_isr;
    let topic = &case.topics[random.pick(&[0, 1, 1])];
    case.subject = random.pick(&topic.replicas);
}

/// A large partition is being copied to a broker, whose disk may be too small for it.
fn start_reassignment(case: &mut Case, random: &mut Random) {
    case.topics[1].size = 200 * GB;
    let replicas = &case.topics[1].replicas;
    let broker = random.pick(&case.brokers_except(replicas));
    case.incident =
        format!("reassign {OTHER}-0 = {},{broker}\nwait 30s", comma_separated(replicas));
    if Format::SNAPSHOTS.contains(&case.format) {
        let room = Room::Bytes(random.pick(&[60, 120, 180, 2000]) * GB);
        case.small_disk = Some(SmallDisk { broker, room });
    }
}

fn limit_destination(case: &mut Case, percent: u64) {
    case.small_disk = Some(SmallDisk { broker: case.subject, room: Room::PercentOfCopy(percent) });
}

/// A rate between half of the first topic's write rate and many times that rate.
fn throttle_rate(case: &Case, random: &mut Random) -> u64 {
    case.topics[0].total_write_rate() * random.pick(&[50, 90, 170, 800, 5000]) / 100
}

fn set_throttle(case: &mut Case, side: Side, random: &mut Random) {
    // The `--throttle` of a plan would overwrite the settings.
    case.plan.throttle = None;
    let count = random.pick(&[2, case.brokers.len(), case.brokers.len()]);
    let scopes = [
        Scope::NoTopic,
        Scope::Topic(OTHER),
        Scope::Topic(MOVED),
        Scope::AllTopics,
        Scope::AllTopics,
    ];
    case.set_throttle = Some(SetThrottle {
        side,
        rate: throttle_rate(case, random),
        brokers: random.sample(&case.brokers, count),
        scope: random.pick(&scopes),
        lists_replicas: random.one_in(2),
        is_default: count == case.brokers.len() && random.one_in(3),
    });
}

/// The new entry is a duplicate, names an unknown partition or topic, or changes nothing.
fn add_plan_entry(case: &mut Case, random: &mut Random) {
    let mut entry = case.plan.entries[0].clone();
    (entry.topic, entry.partition) =
        random.pick(&[(MOVED, 0), (MOVED, 3), ("order", 0), (OTHER, 0)]);
    entry.replicas = case.topics[1].assignment(0);
    case.plan.entries.push(entry);
}

/// The first entry gets an unknown broker, a broker twice, fewer replicas or another order.
fn change_plan_replicas(case: &mut Case, random: &mut Random) {
    let changes: [fn(&mut Vec<u32>); 6] = [
        |replicas| replicas[0] = 9,
        |replicas| replicas.push(9),
        |replicas| replicas[0] = replicas[1],
        |replicas| replicas.truncate(1),
        |replicas| replicas.clear(),
        |replicas| replicas.reverse(),
    ];
    random.pick(&changes)(&mut case.plan.entries[0].replicas);
}

/// The first entry names a directory for its new replica, in a list that may be too short.
fn name_log_dirs(case: &mut Case, random: &mut Random) {
    // The engine chooses a replica's directory itself, so there must be no choice.
    case.log_dirs = 1;
    let entry = &mut case.plan.entries[0];
    let mut paths = vec!["any".to_owned(); entry.replicas.len() - random.pick(&[1, 1, 1, 2])];
    paths.push(dir_path(random.pick(&[1, 2])));
    entry.log_dirs = Some(paths);
}
