//! For each kind of fact, the sources that can state it, and a fault whose answer depends on it.

use crate::generated::case::{Case, Gap, Metadata, Question};
use crate::generated::faults::Fault::{self, *};
use crate::generated::print::Format;
use crate::generated::sources::Source::{self, *};
use crate::generated::sources::Sources;

macro_rules! kinds {
    ($($name:ident,)*) => {
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub(super) enum Kind { $($name,)* }

        impl Kind {
            pub(super) const ALL: &[Kind] = &[$(Kind::$name,)*];
        }
    };
}

kinds! {
    Replicas, Offline, Offset, LeftIsr, Log, Rates, TopicSettings, ThrottledReplicas,
    Running, RunningBrokers, AnsweringBrokers, UnexplainedList, Fenced, Unreachable,
    Rack, Directories, Cordoned, Volumes, Setting, Throttle, DefaultThrottle, PlannedThrottle,
    Quorum, QuorumFailed, Voters, CombinedNodes, Controller, Mode, Release, Feature,
    Format, RacksListed, TopicCount, Gap, ServerLog, Changed, Stopped, Logged, Doubt,
}

/// How a cell's answer relates to the snapshot's.
#[derive(Clone, Copy)]
pub(super) enum Relation {
    /// The verdict, the safe restarts and the rules are the same.
    Same,
    /// A snapshot also shows the disks of the other brokers, which decide whether their restarts are marked as safe.
    SameVerdict,
    /// The source shows that something has happened, but not the state that followed.
    NoBetter,
}

#[derive(Clone, Copy)]
pub(super) struct Cell {
    fault: Fault,
    question: Question,
    pub(super) format: Format,
    pub(super) source: Source,
    /// Makes the source state the fact.
    set: fn(&mut Case, Source),
    pub(super) relation: Relation,
}

impl Cell {
    pub(super) fn case(&self, seed: usize) -> Case {
        let mut case = Case {
            format: self.format,
            sources: Sources::USUAL,
            ..Case::with(self.fault, self.question, seed)
        };
        (self.set)(&mut case, self.source);
        case
    }

    fn asking(self, question: Question) -> Cell {
        Cell { question, ..self }
    }

    fn described_by(self, format: Format) -> Cell {
        Cell { format, ..self }
    }

    fn in_formats(self, formats: &[Format]) -> Vec<Cell> {
        formats.iter().map(|format| self.described_by(*format)).collect()
    }

    fn in_sources(self, sources: &[Source], set: fn(&mut Case, Source)) -> Vec<Cell> {
        sources.iter().map(|&source| Cell { source, set, ..self }).collect()
    }
}

fn cell(fault: Fault, relation: Relation) -> Cell {
    Cell {
        fault,
        question: fault.questions()[0],
        format: Format::Topics,
        source: Nothing,
        set: |_, _| {},
        relation,
    }
}

fn liveness(case: &mut Case, source: Source) {
    case.sources.liveness = source;
}

fn quorum(case: &mut Case, source: Source) {
    case.sources.quorum = source;
}

/// Two of three voters have crashed, and are still in the metadata.
fn lose_quorum(case: &mut Case, source: Source) {
    let voters = case.voters();
    (case.sources.quorum, case.subject) = (source, voters[0]);
    case.incident = format!("wait 20s\nstop {},{} crash\nwait 20s", voters[1], voters[2]);
}

fn throttle_by_default(case: &mut Case, is_default: bool) {
    let brokers = case.brokers.clone();
    let throttle = case.set_throttle.as_mut().expect("a throttle");
    (throttle.brokers, throttle.is_default) = (brokers, is_default);
}

impl Kind {
    pub(super) fn cells(self) -> Vec<Cell> {
        use Relation::{NoBetter, Same, SameVerdict};
        const DEFINITIONS: &[Source] = &[Configs, Properties, Compose, Strimzi];
        const KCAT: &[Format] = &[Format::Kcat, Format::KcatJson];
        let outdated =
            Cell { set: |case, _| case.gap = Some(Gap::OldTopics), ..cell(BrokerDown, NoBetter) };
        let stopped = |source| {
            outdated.in_sources(&[source], |case, source| {
                (case.gap, case.sources.liveness) = (Some(Gap::OldOutputs), source)
            })
        };
        match self {
            Kind::Replicas => cell(BrokerRebuilding, Same).in_formats(Format::TOOLS),
            Kind::Offline => cell(FailedDirectory, Same).in_sources(&[OfflineColumn], liveness),
            Kind::Offset => cell(UndescribedTopic, NoBetter)
                .in_sources(&[Nothing], |case, _| case.gap = Some(Gap::TopicOnlyInOffsets)),
            Kind::LeftIsr => cell(BrokerDown, NoBetter).in_sources(&[Nothing], |case, _| {
                let broker = case.topics[0]
                    .replicas
                    .iter()
                    .find(|id| **id != case.subject)
                    .expect("a replica");
                (case.incident, case.gap) =
                    (format!("stop {broker} crash\nwait 30s"), Some(Gap::OneTopicDescribedAgain));
            }),
            Kind::Log => vec![cell(SmallDestination, SameVerdict).asking(Question::Replace)],
            Kind::Rates => vec![cell(HeavyWrites, Same).described_by(Format::TwoSnapshots)],
            Kind::TopicSettings => cell(HighMinimum, Same).in_formats(Format::TOOLS),
            Kind::ThrottledReplicas => cell(LeaderThrottle, Same).in_formats(Format::TOOLS),
            Kind::Running => {
                cell(BrokerRebuilding, Same).in_sources(&[ApiVersions, Endpoints], liveness)
            }
            Kind::RunningBrokers => {
                let down = cell(ZooKeeperBrokerDown, Same);
                [down.in_formats(KCAT), down.in_sources(&[ZooKeeperShell], liveness)].concat()
            }
            Kind::AnsweringBrokers => vec![outdated],
            Kind::UnexplainedList => stopped(BareList),
            Kind::Fenced => cell(BrokerDown, Same).in_sources(&[Endpoints], liveness),
            Kind::Unreachable => {
                cell(BrokerNotFencedYet, NoBetter).in_sources(&[ApiVersions], |case, source| {
                    (case.sources.liveness, case.sources.quorum) = (source, Typed);
                })
            }
            Kind::Rack => {
                let sources = [Typed, ApiVersions, Endpoints, Configs, Properties, Compose];
                cell(SharedRacks, Same)
                    .in_sources(&sources, |case, source| case.sources.racks = source)
            }
            Kind::Directories => vec![cell(FailedDirectory, Same)],
            Kind::Cordoned => vec![cell(Healthy, Same).asking(Question::Reassign)],
            // A declared size gives only an upper bound of the free space.
            Kind::Volumes => cell(SmallDestination, NoBetter)
                .asking(Question::Reassign)
                .in_sources(&[Strimzi], |case, source| {
                    (case.log_dirs, case.sources.disk_size) = (1, source);
                }),
            Kind::Setting => cell(InheritedMinimum, Same)
                .described_by(Format::Kcat)
                .in_sources(DEFINITIONS, |case, source| case.sources.minimum = source),
            Kind::Throttle => {
                cell(FollowerThrottle, Same).in_sources(&[Configs, Command], |case, source| {
                    throttle_by_default(case, false);
                    case.sources.throttles = source;
                })
            }
            Kind::DefaultThrottle => cell(FollowerThrottle, Same)
                .in_sources(&[Configs], |case, _| throttle_by_default(case, true)),
            Kind::PlannedThrottle => vec![cell(PastedThrottle, Same)],
            Kind::Quorum => [
                cell(VoterDown, Same).in_sources(&[QuorumTable], quorum),
                cell(TwoVoters, Same).in_sources(&[QuorumTable, QuorumStatus], quorum),
                cell(VoterNotFencedYet, NoBetter).in_sources(&[QuorumTable, QuorumStatus], quorum),
                // A snapshot also fails to connect to the silent broker, and so knows that it is down.
                cell(BrokerNotFencedYet, NoBetter).in_sources(&[QuorumTable], quorum),
                cell(BrokerNotFencedYet, SameVerdict).in_sources(&[ApiVersions], liveness),
            ]
            .concat(),
            Kind::QuorumFailed => {
                cell(VoterDown, SameVerdict).in_sources(&[QuorumTable, QuorumStatus], lose_quorum)
            }
            Kind::Voters => {
                cell(TwoVoters, Same).in_sources(&[DEFINITIONS, &[Typed]].concat(), quorum)
            }
            Kind::CombinedNodes => cell(VoterDown, Same).in_sources(DEFINITIONS, quorum),
            Kind::Controller => cell(VoterDown, SameVerdict)
                .described_by(Format::KcatJson)
                .in_sources(&[Typed], lose_quorum),
            Kind::Mode => {
                let sources = [DEFINITIONS, &[Typed, ZooKeeperShell]].concat();
                cell(ZooKeeperBrokerDown, Same)
                    .in_sources(&sources, |case, source| case.sources.mode = source)
            }
            Kind::Release => cell(Healthy, Same).in_sources(
                &[Typed, Features, Compose, Strimzi],
                |case, source| {
                    // Only the features and an option say whether ELR is enabled.
                    case.has_elr &= [Typed, Features].contains(&source);
                    (case.metadata, case.sources.release) = (Metadata::Combined(3), source);
                },
            ),
            Kind::Feature => cell(BrokerDown, Same)
                .in_sources(&[Features], |case, source| case.sources.release = source),
            Kind::Changed => vec![
                cell(MinimumRaisedSinceDescribed, NoBetter),
                cell(TopicCreatedSinceDescribed, NoBetter),
            ],
            Kind::Stopped => stopped(Command),
            Kind::Format => vec![cell(BrokerRebuilding, Same)],
            Kind::RacksListed => cell(SharedRacks, Same)
                .in_sources(&[ApiVersions, Endpoints], |case, source| case.sources.racks = source),
            Kind::TopicCount => vec![cell(HighMinimum, Same).described_by(Format::Kcat)],
            Kind::Gap => cell(UndescribedTopic, NoBetter)
                .in_sources(&[Nothing], |case, _| case.gap = Some(Gap::Ellipsis)),
            Kind::ServerLog | Kind::Logged => stopped(Source::Log),
            Kind::Doubt => cell(VoterDown, Same)
                .described_by(Format::TwoSnapshots)
                .in_sources(&[Nothing], lose_quorum),
        }
    }
}
