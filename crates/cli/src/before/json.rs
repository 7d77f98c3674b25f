//! What was found out, for programs.

use highwater_application::{Answer, FileAccount, Finding};
use highwater_assessment::danger::Fault;
use highwater_cluster_check::cluster::{Analysis, Report};
use highwater_cluster_check::files::Explanation;
use highwater_cluster_check::{Blow, Endurance, Remedy};
use highwater_cluster_check::{
    Forecast, Incident, LostShare, Precaution, Prospect, Situation, Toll, words,
};
use highwater_engine::Stop;
use highwater_messages::Lang;
use serde::{Serialize, Serializer};

use crate::report::pretty;

/// Beyond this many partitions the output is not indented, which halves its size.
const MAX_INDENTED: usize = 10_000;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Output<'a> {
    verdict: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    adds_harm: Option<bool>,
    generation: &'static str,
    #[serde(flatten)]
    report: &'a Report,
    advice: Vec<Recommendation>,
    partitions: Partitions<'a>,
    #[serde(flatten)]
    inputs: Inputs<'a>,
}

/// What the inputs say apart from the topics.
#[derive(Serialize)]
pub(super) struct Inputs<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    explanation: Option<&'a Explanation>,
    files: &'a [FileAccount],
    ranking: &'a [Finding],
}

impl Inputs<'_> {
    pub(super) fn of(answer: &Answer) -> Inputs<'_> {
        let explanation = answer.cluster.as_ref().and_then(|it| it.explanation.as_ref());
        Inputs { explanation, files: &answer.files, ranking: &answer.findings }
    }
}

/// Serialized one at a time, since there can be hundreds of thousands.
struct Partitions<'a> {
    analysis: &'a Analysis,
    has_change: bool,
    lang: Lang,
}

#[derive(Serialize)]
#[serde(tag = "outcome", rename_all = "lowercase")]
enum PartitionChange {
    Unplayable { partition: String },
    Refused { partition: String, error: String },
    Played { partition: String, events: Vec<ChangeEvent>, precautions: Vec<PrecautionResult> },
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ChangeEvent {
    event: &'static str,
    broker: Option<u32>,
    during: Harm,
    without_change: Harm,
    adds_harm: bool,
}

#[derive(Serialize)]
struct PrecautionResult {
    kind: &'static str,
    text: String,
    left: Vec<ChangeEvent>,
}

#[derive(Serialize)]
#[serde(tag = "outcome", rename_all = "lowercase", rename_all_fields = "camelCase")]
enum PartitionState {
    Unplayable {
        partition: String,
    },
    Played {
        partition: String,
        takes_writes: bool,
        dying_until_writes_stop: Option<u8>,
        dying_until_record_lost: Option<String>,
        events: Vec<StateEvent>,
    },
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct StateEvent {
    event: &'static str,
    brokers: Vec<u32>,
    writes_meanwhile: bool,
    harm: Harm,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Recommendation {
    topic: String,
    #[serde(flatten)]
    setting: Setting,
    must_wait: bool,
}

#[derive(Serialize)]
#[serde(tag = "set", content = "to")]
enum Setting {
    #[serde(rename = "replicas")]
    Replicas(u8),
    #[serde(rename = "min.insync.replicas")]
    MinIsr(u8),
    #[serde(rename = "unclean.leader.election.enable")]
    Unclean(bool),
    #[serde(rename = "rack-aware")]
    RackAware(bool),
}

#[derive(Serialize)]
struct Harm {
    lost: &'static str,
    leaderless: bool,
    diverged: bool,
    unsettled: bool,
}

impl Serialize for Partitions<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.has_change {
            let forecasts = self.analysis.forecasts();
            return serializer.collect_seq(
                forecasts.map(|(situation, forecast)| partition(&situation, &forecast, self.lang)),
            );
        }
        serializer.collect_seq(self.analysis.states().map(|(situation, endurance, until_lost)| {
            match endurance {
                None => PartitionState::Unplayable { partition: situation.name },
                Some(endurance) => PartitionState::Played {
                    takes_writes: endurance.takes_writes,
                    dying_until_writes_stop: endurance.until_blocked,
                    dying_until_record_lost: until_lost.map(|fewest| fewest.to_string()),
                    events: events(&situation, &endurance),
                    partition: situation.name,
                },
            }
        }))
    }
}

pub(super) fn write(
    analysis: &Analysis,
    report: &Report,
    answer: &Answer,
    has_change: bool,
    lang: Lang,
) -> String {
    let advice = analysis.advice().into_iter().flat_map(|(topic, advice)| {
        advice.into_iter().map(move |advice| {
            let setting = match advice.remedy {
                Remedy::Replicas(count) => Setting::Replicas(count),
                Remedy::Minimum(count) => Setting::MinIsr(count),
                Remedy::CleanElections => Setting::Unclean(false),
                Remedy::SpreadOverRacks => Setting::RackAware(true),
            };
            Recommendation { topic: topic.clone(), setting, must_wait: advice.must_wait }
        })
    });
    let output = Output {
        verdict: &report.headline,
        adds_harm: has_change.then(|| analysis.adds_harm()),
        generation: analysis.generation().name(),
        report,
        advice: advice.collect(),
        inputs: Inputs::of(answer),
        partitions: Partitions { analysis, has_change, lang },
    };
    if report.input.partitions <= MAX_INDENTED {
        pretty(&output)
    } else {
        serde_json::to_string(&output).expect("the report has only string keys") + "\n"
    }
}

fn events(situation: &Situation, endurance: &Endurance) -> Vec<StateEvent> {
    let event = |blow: &Blow| {
        let brokers = blow.brokers.iter().map(|broker| situation.id(*broker));
        StateEvent {
            event: blow.kind.name(),
            brokers: brokers.collect::<Vec<u32>>(),
            writes_meanwhile: blow.takes_writes,
            harm: toll(blow.toll),
        }
    };
    endurance.blows.iter().map(event).collect()
}

fn partition(situation: &Situation, forecast: &Forecast, lang: Lang) -> PartitionChange {
    let partition = situation.name.clone();
    match forecast {
        Forecast::Unplayable => PartitionChange::Unplayable { partition },
        Forecast::Refused(error) => {
            PartitionChange::Refused { partition, error: error.to_string() }
        }
        Forecast::Played(prospects, helpful) => {
            let helpful = helpful.iter().map(|help| {
                let left = help.left.iter().map(|found| event(situation, found));
                PrecautionResult {
                    kind: kind(help.precaution),
                    text: words::precaution(lang, situation, help.precaution),
                    left: left.collect(),
                }
            });
            PartitionChange::Played {
                partition,

                events: prospects.iter().map(|found| event(situation, found)).collect::<Vec<_>>(),
                precautions: helpful.collect(),
            }
        }
    }
}

fn kind(precaution: Precaution) -> &'static str {
    match precaution {
        Precaution::EmptyElr => "empty-elr",
        Precaution::EmptyElrAfter => "empty-elr-after",
        Precaution::EverybodyBack => "everybody-back",
        Precaution::CopiesFinished => "copies-finished",
    }
}

fn event(situation: &Situation, prospect: &Prospect) -> ChangeEvent {
    let (event, broker) = match prospect.incident {
        Incident::Nothing => ("none", None),
        Incident::Returns(broker) => ("first-return", Some(broker)),
        Incident::EmptyDisk(broker) => ("empty-disk", Some(broker)),
        Incident::Of(fault) => {
            let name = match fault {
                Fault::Stop(_, Stop::Clean) => "clean-restart",
                Fault::Stop(_, how) => how.name(),
                Fault::Cut(..) | Fault::Elect(_) => "isolation",
            };
            (name, fault.broker())
        }
    };
    ChangeEvent {
        event,
        broker: broker.map(|broker| situation.id(broker)),
        during: toll(prospect.toll),
        without_change: toll(prospect.otherwise),
        adds_harm: prospect.is_added(),
    }
}

fn toll(toll: Toll) -> Harm {
    let lost = match toll.lost {
        LostShare::Nothing => "nothing",
        LostShare::Newest => "newest",
        LostShare::Everything => "everything",
    };
    Harm {
        lost,
        leaderless: toll.is_leaderless,
        diverged: toll.is_diverged,
        unsettled: toll.is_unsettled,
    }
}
