//! The assessment of a run as JSON. Field names are a public interface.

use std::collections::BTreeMap;

use highwater_assessment::assessment::{Assessment, Harm, Measure, Status, Undecided, Value};
use highwater_messages::Lang;
use highwater_protocol::sorting::InsertAll;
use serde::{Serialize, Serializer};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct AssessmentEntry {
    status: &'static str,
    harms: Vec<&'static str>,
    keeps_records: bool,
    undecided: Option<Undecided>,
    ends_in_outage: bool,
    summary: String,
    measures: BTreeMap<&'static str, Value>,
}

pub(crate) fn serialize<S: Serializer>(run: &Assessment, serializer: S) -> Result<S::Ok, S::Error> {
    let entry = AssessmentEntry {
        status: match run.status() {
            Status::Harmed(_) => "harmed",
            Status::Undecided(_) => "undecided",
            Status::Clear => "clear",
        },
        harms: run.harms(Harm::Records).chain(run.harms(Harm::Service)).map(Measure::key).collect(),
        keeps_records: run.keeps_records(),
        undecided: run.undecided(),
        ends_in_outage: run.waits_for().is_some(),
        summary: format!("{}.", run.summary(Lang::En)),
        measures: Measure::ALL
            .iter()
            .filter_map(|measure| Some((measure.key(), measure.of(run)?)))
            .insert_all(),
    };
    entry.serialize(serializer)
}
