//! The answer for an application's configuration, for before.html and the npm package.

use highwater_application::{
    Input, Kind, MAX_LOG_BYTES, Options, Outcome, Report, Verdict, check, kind_of,
};
use highwater_assessment::html;
use highwater_cluster_check::cluster::Risk;
use highwater_input::normalize;
use highwater_messages::{Lang, before as text};
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;
use highwater_web::cluster::link_href;
use highwater_web::cluster::messages::{ApplicationAnswer, Check, InputError};
use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

use super::catalog::language;

/// The output of `highwater app --json`, for pairs of a name and a text, settings as in a link, and pairs of a name and a value.
#[wasm_bindgen(js_name = checkApplication)]
pub fn check_application(
    files: JsValue,
    settings: &str,
    values: JsValue,
    lang: &str,
) -> Result<String, JsError> {
    let files: Vec<(String, String)> = from_value(files)?;
    let inputs = Vec::from_iter(files.iter().map(|(name, text)| Input { name, text }));
    let overrides = Settings::read(settings)
        .map_err(|_| JsError::new(&format!("invalid settings `{settings}`")))?;
    let options = Options { overrides, values: from_value(values)?, ..Options::default() };
    let report =
        check(&inputs, &options, language(lang)?).map_err(|message| JsError::new(&message))?;
    Ok(highwater_report::pretty(&report))
}

/// `None` if the form has nothing of an application. Otherwise whether it may be about the cluster too, and the answer.
pub(super) fn of_form(form: &Check) -> Option<(bool, Result<Report, InputError>)> {
    let files = form.attachments.iter().filter(|file| file.size <= MAX_LOG_BYTES);
    let files = Vec::from_iter(files.map(|file| (&*file.name, String::from(&file.text))));
    let files = Vec::from_iter(files.iter().map(|(name, text)| (*name, normalize(text))));
    let typed = (!form.text.trim().is_empty()).then_some(Input { name: "", text: &form.text });
    let inputs = Vec::from_iter(
        typed.into_iter().chain(files.iter().map(|(name, text)| Input { name, text })),
    );
    let kinds = Vec::from_iter(inputs.iter().copied().filter_map(kind_of));
    (!kinds.is_empty()).then(|| (!kinds.contains(&Kind::Configuration), report(form, &inputs)))
}

fn report(form: &Check, inputs: &[Input<'_>]) -> Result<Report, InputError> {
    let overrides = match &form.options.kafka {
        Some(kafka) => Settings::read(&format!("kafka={kafka}"))
            .map_err(|_| InputError::new("kafka", text::invalid_version(form.lang, kafka)))?,
        None => Settings::NONE,
    };
    let [rf, min_isr] = form.application.sliders.map_or([None; 2], |values| values.map(Some));
    let fallback = Settings::NONE.with_replication_factor(rf).with_min_insync_replicas(min_isr);
    let options = Options { overrides, fallback, values: form.application.values.clone() };
    check(inputs, &options, form.lang).map_err(|message| InputError::new("description", message))
}

pub(super) fn answer(report: &Report, lang: Lang) -> ApplicationAnswer {
    let losses = [Outcome::Lost, Outcome::NeverProcessed].map(|outcome| report.verdict(outcome));
    let is_open = losses.contains(&Verdict::NotKnown) || losses == [Verdict::NoClient; 2];
    let risk = match report.keeps_records {
        true => Risk::Safe,
        false if is_open && !losses.contains(&Verdict::Yes) => Risk::Unknown,
        false => Risk::LosesData,
    };
    ApplicationAnswer {
        headline: report.headline.clone(),
        risk,
        html: html::render(
            &report.document(Some(&|link| link_href(link, lang))),
            &NodeIds::default(),
        ),
        sliders: report.sliders,
        questions: report.questions.clone(),
        switches: report.switches.clone(),
    }
}
