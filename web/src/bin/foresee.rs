//! What `before.html` asks, as a program of its own: which single event would lose what, now or during a change.
//!
//! It takes texts and gives HTML. It knows nothing of the page or of workers.

use highwater_answers::html;
use highwater_before::standing::{self, EventKind};
use highwater_before::{Objection, PlannedChange, foresee, read_plan, told};
use highwater_phrase::{Lang, pack};
use highwater_wire::by_name;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

/// As quick as the standard library's, and smaller.
#[global_allocator]
static ALLOCATOR: rlsf::SmallGlobalTlsf = rlsf::SmallGlobalTlsf::new();

#[derive(Deserialize)]
struct Request {
    #[serde(with = "by_name")]
    lang: Lang,
    /// The output of `kafka-topics.sh --describe`.
    description: String,
    change: Change,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Change {
    /// No change: the current state is assessed against these faults.
    Now(#[serde(deserialize_with = "faults")] Vec<EventKind>),
    /// A reassignment plan, as JSON.
    Plan(String),
    /// A new `min.insync.replicas`.
    Minimum(u8),
}

fn faults<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<EventKind>, D::Error> {
    let fault = |name: &String| {
        EventKind::by_name(name)
            .ok_or_else(|| D::Error::custom(format_args!("unknown fault `{name}`")))
    };
    Vec::<String>::deserialize(deserializer)?.iter().map(fault).collect()
}

/// An error in a field of the form.
#[derive(Serialize)]
struct InputError {
    field: &'static str,
    message: String,
}

/// Handles a `Request`. The response is a `Result` of the report's HTML or an `InputError`.
#[wasm_bindgen]
pub fn assess(request: JsValue) -> Result<JsValue, JsValue> {
    let request: Request = from_value(request)?;
    let response = report(&request).map_err(|objection| {
        let is_planned = matches!(request.change, Change::Plan(_));
        let field = match objection {
            Objection::Plan(_) | Objection::NotDescribed(_) => "plan",
            Objection::TooManyBrokers(..) if is_planned => "plan",
            Objection::Description(_)
            | Objection::BadMinimum(..)
            | Objection::TooManyBrokers(..) => "description",
        };
        InputError { field, message: objection.say(request.lang) }
    });
    Ok(to_value(&response)?)
}

/// The language whose catalog must be installed before a `Request` is handled, if any.
#[wasm_bindgen(js_name = missingCatalog)]
pub fn missing_catalog(request: JsValue) -> Result<Option<String>, JsValue> {
    let Request { lang, .. } = from_value(request)?;
    Ok((!pack::is_installed(lang)).then(|| lang.tag().to_owned()))
}

/// Installs a language's catalog.
#[wasm_bindgen(js_name = installCatalog)]
pub fn install_catalog(tag: &str, catalog: String) -> Result<(), JsError> {
    let lang =
        Lang::by_tag(tag).ok_or_else(|| JsError::new(&format!("unknown language `{tag}`")))?;
    Ok(pack::install(lang, catalog)?)
}

fn report(Request { lang, description, change }: &Request) -> Result<String, Objection> {
    let change = match change {
        Change::Plan(plan) => PlannedChange::Reassign(read_plan(plan).map_err(Objection::Plan)?),
        Change::Minimum(minimum) => PlannedChange::MinInsyncReplicas(*minimum),
        Change::Now(faults) => {
            let diagnosis = standing::diagnose(description, faults, None)?;
            return Ok(html::write(&standing::told::of(&diagnosis, *lang)));
        }
    };
    Ok(html::write(&told::of(&foresee(description, change, None)?, *lang)))
}

fn main() {}
