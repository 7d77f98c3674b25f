//! The answer for an application's configuration, for the npm package.

use highwater_application::{Input, Options, Part, Request, answer};
use highwater_cluster_check::cluster;
use highwater_scenario::Settings;
use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

use super::catalog::language;

/// The output of `highwater app --json`, for pairs of a name and a text, settings as in a link, and pairs of a name and a value.
/// The user has typed the names of `typed`.
#[wasm_bindgen(js_name = checkApplication)]
pub fn check_application(
    files: JsValue,
    settings: &str,
    values: JsValue,
    typed: JsValue,
    lang: &str,
) -> Result<String, JsError> {
    let files: Vec<(String, String)> = from_value(files)?;
    let inputs = Vec::from_iter(files.iter().map(|(name, text)| Input::new(name, text)));
    let overrides = Settings::read(settings)
        .map_err(|_| JsError::new(&format!("invalid settings `{settings}`")))?;
    let (values, typed) = (from_value(values)?, from_value(typed)?);
    let application = &Options { overrides, values, typed, ..Options::default() };
    let mut cluster = cluster::Options::default();
    (cluster.is_brief, cluster.now) = (true, Some(js_sys::Date::new_0().to_iso_string().into()));
    let request = Request {
        part: Some(Part::Application),
        cluster: &cluster,
        application,
        lang: language(lang)?,
    };
    let answer = answer(&inputs, request, &mut |_| {});
    let report = answer.report().map_err(|message| JsError::new(&message))?;
    Ok(highwater_report::pretty(&answer.with_report(report)))
}
