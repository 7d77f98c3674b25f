//! One run of a case on a new cluster. The cluster's process reads and writes the files of one folder.

use std::fs;
use std::path::Path;
use std::rc::Rc;

use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use serde::{Deserialize, Serialize};

use super::case::Case;
use super::predict::{FullCheck, Prediction};
use crate::failure::{LabFailure, LabResult};
use crate::play::{self, LineEnd, PlayPlan};
use crate::releases::Release;
use crate::resolve::without_roles;
use crate::{compare, engine, files, recorder, room};

/// The argument that selects [`run_inside`].
pub(crate) const TRIAL: &str = "trial";
pub(super) const RECORDING: &str = "recording.txt";
const SCRIPT: &str = "scenario.hw";
const RESULT: &str = "result.json";

/// The result of a comparison.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) enum Verdict {
    Agreed,
    Differed(Difference),
    NotComparable(String),
}

/// The first thing that a cluster did differently.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct Difference {
    pub(super) step: usize,
    /// The keyword of the condition, by which the difference is recognized in a smaller case.
    pub(super) kind: String,
    pub(super) description: String,
}

/// Runs a case and waits for the result.
pub(super) fn run(prediction: &Prediction, folder: &Path) -> Verdict {
    let run = || {
        fs::create_dir_all(folder)
            .and_then(|()| fs::write(folder.join(RESULT), ""))
            .and_then(|()| fs::write(folder.join(SCRIPT), prediction.script(FullCheck::EveryStep)))
            .map_err(LabFailure::while_to(format!("write to {}", folder.display())))?;
        let mut process = room::enter(&[TRIAL.to_owned(), folder.display().to_string()])?;
        let status = process.wait().map_err(LabFailure::while_to("wait for a cluster"))?;
        serde_json::from_slice(&fs::read(folder.join(RESULT)).unwrap_or_default())
            .map_err(|_| LabFailure::new(format!("the cluster ended without a result ({status})")))
    };
    run().unwrap_or_else(|failure| Verdict::NotComparable(failure.to_string()))
}

/// The part that runs in the cluster's namespaces.
pub(crate) fn run_inside(folder: &Path, cache: &Path) -> LabResult<()> {
    room::furnish()?;
    let mut report = String::new();
    let verdict = compare(folder, cache, &mut |line| report.extend([line, "\n"]))
        .unwrap_or_else(|failure| Verdict::NotComparable(failure.to_string()));
    files::save_output(folder, &report)
        .and_then(|()| fs::write(folder.join(RESULT), serde_json::to_vec(&verdict)?))
        .map_err(LabFailure::while_to("save the result"))
}

fn compare(folder: &Path, cache: &Path, report: &mut dyn FnMut(&str)) -> LabResult<Verdict> {
    let script =
        fs::read_to_string(folder.join(SCRIPT)).map_err(LabFailure::while_to("read the script"))?;
    let scenario =
        Scenario::parse(&script).map_err(|errors| LabFailure::new(errors[0].to_string()))?;
    let (kafka, settings) = (scenario.kafka(), Settings::NONE);
    let run = engine::run(&Rc::new(scenario), kafka, settings, false).map_err(LabFailure::new)?;
    let plan = PlayPlan {
        scenario: Rc::new(without_roles(&run)),
        is_second: false,
        settles: true,
        settings,
        kafka,
        release: Release::of(kafka),
    };
    let mut played = play::play(&plan, cache, report)?;
    let verdict = verdict_of(&script, &played.lines);
    let real = recorder::witness(&plan, &mut played);
    played.cluster.archive_classes();
    if let Ok(real) = &real {
        fs::write(folder.join(RECORDING), real.to_string())
            .map_err(LabFailure::while_to("save the recording"))?;
    }
    if verdict != Verdict::Agreed {
        return Ok(verdict);
    }
    let real = real?;
    let predicted = engine::record(&plan.scenario, kafka).map_err(LabFailure::new)?;
    let differences = compare::differences(&real, &predicted);
    Ok(differences.into_iter().next().map_or(Verdict::Agreed, |description| {
        let step = Case::step_of(&script, u32::MAX);
        Verdict::Differed(Difference { step, kind: "recording".to_owned(), description })
    }))
}

/// A run agrees only if every line was observed to hold.
pub(super) fn verdict_of(script: &str, lines: &[(u32, LineEnd)]) -> Verdict {
    let mut verdict = Verdict::Agreed;
    for (line, end) in lines {
        let text = script.lines().nth(*line as usize - 1).unwrap_or_default();
        let reason = match end {
            LineEnd::Holds => continue,
            LineEnd::Differs(found) | LineEnd::Stuck(found) => {
                let kind = text.split(' ').find(|word| !["until", "expect", "not"].contains(word));
                return Verdict::Differed(Difference {
                    step: Case::step_of(script, *line),
                    kind: kind.unwrap_or_default().to_owned(),
                    description: format!("`{text}`; on the cluster: {found}"),
                });
            }
            LineEnd::Impossible(reason) => reason,
            LineEnd::Hidden | LineEnd::Fleeting => "it could not be observed",
        };
        verdict = Verdict::NotComparable(format!("`{text}`: {reason}"));
    }
    verdict
}
