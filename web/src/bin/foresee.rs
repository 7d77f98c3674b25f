//! The worker of before.html: analyzes the input, and keeps the analysis for requests about its findings.

use std::cell::RefCell;

use highwater_before::cluster::{Analysis, Options, Progress};
use highwater_before::files::Input;
use highwater_before::inputs::{self, AnalysisError, Checked};
use highwater_input::decode_lossy;
use highwater_phrase::{Lang, cluster as text, files, pack};
use highwater_web::cluster::EXAMPLE;
use highwater_web::cluster::messages::{Answer, Check, Details, InputError, Request, Response};
use js_sys::Function;
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

/// Enough copies of the example for the browser to optimize the readers.
const WARM_UP_COPIES: usize = 500;

thread_local! {
    static LATEST: RefCell<Option<(Analysis, Lang)>> = const { RefCell::new(None) };
}

/// Handles a `Request`. The callback gets each `Response` before the last.
#[wasm_bindgen]
pub fn assess(request: JsValue, on_progress: Option<Function>) -> Result<JsValue, JsValue> {
    let mut notify = |progress| {
        if let (Some(callback), Ok(message)) =
            (&on_progress, to_value(&Response::Progress(progress)))
        {
            // The answer doesn't depend on whether its progress is shown.
            let _ = callback.call1(&JsValue::NULL, &message);
        }
    };
    let response = match from_value(request)? {
        Request::WarmUp(lang) => {
            let renamed = |copy| EXAMPLE.replace("Topic: ", &format!("Topic: {copy}-"));
            let example = Check {
                lang,
                text: (0..WARM_UP_COPIES).map(renamed).collect(),
                attachments: Vec::new(),
                options: Options::default(),
            };
            check(example, &mut |_| {}).map_err(|error| error.message)?;
            Response::Ready
        }
        Request::Check(request) => Response::Checked(Box::new(check(*request, &mut notify))),
        Request::Details(index) => Response::Details(index, details(index).ok_or("no report")?),
    };
    Ok(to_value(&response)?)
}

/// The language whose catalog must be installed before a `Request` is handled, if any.
#[wasm_bindgen(js_name = missingCatalog)]
pub fn missing_catalog(request: JsValue) -> Result<Option<String>, JsValue> {
    let lang = match from_value(request)? {
        Request::WarmUp(lang) => lang,
        Request::Check(check) => check.lang,
        Request::Details(_) => return Ok(None),
    };
    Ok((!pack::is_installed(lang)).then(|| lang.tag().to_owned()))
}

/// Installs a language's catalog.
#[wasm_bindgen(js_name = installCatalog)]
pub fn install_catalog(tag: &str, catalog: String) -> Result<(), JsError> {
    let lang =
        Lang::by_tag(tag).ok_or_else(|| JsError::new(&format!("unknown language `{tag}`")))?;
    Ok(pack::install(lang, catalog)?)
}

fn check(request: Check, notify: &mut dyn FnMut(Progress)) -> Result<Answer, InputError> {
    LATEST.set(None);
    let Check { lang, text, attachments, options } = request;
    let typed = (!text.trim().is_empty()).then_some((String::new(), text));
    let files = attachments.into_iter().map(|file| (file.name, decode_lossy(&file.bytes.to_vec())));
    let (names, texts): (Vec<String>, Vec<String>) = typed.into_iter().chain(files).unzip();
    let inputs: Vec<Input<'_>> =
        names.iter().zip(&texts).map(|(name, text)| Input::new(name, text)).collect();
    let checked = inputs::check(&inputs, &options, lang, notify)
        .map_err(|error| InputError::new("description", error.to_string()))?;
    let (analysis, explanation) = match checked {
        Checked::Files(_) if options.plan.is_some() || options.set_min_isr.is_some() => {
            return Err(InputError::new("description", files::needs_topics(lang)));
        }
        Checked::Files(explanation) => {
            return Ok(Answer { report: None, explanation: Some(explanation) });
        }
        Checked::Topics { analysis, explanation } => (analysis, explanation),
    };
    let analysis = analysis.map_err(|error| locate(error, &names, lang))?;
    let mut report = analysis.report(lang);
    report.findings.iter_mut().for_each(|finding| finding.topics.clear());
    LATEST.set(Some((*analysis, lang)));
    Ok(Answer { report: Some(report), explanation })
}

fn locate(
    AnalysisError { input, error }: AnalysisError,
    names: &[String],
    lang: Lang,
) -> InputError {
    let name = input.and_then(|index| names.get(index));
    let cause = error.say(lang);
    let message = match name {
        Some(name) if name.is_empty() => text::in_input(lang, cause),
        Some(name) => format!("{name}: {cause}"),
        None if error.field() == "plan" => text::in_plan(lang, cause),
        None => cause,
    };
    InputError::new(error.field(), message)
}

fn details(index: usize) -> Option<Details> {
    LATEST.with_borrow(|latest| {
        let (analysis, lang) = latest.as_ref()?;
        Some(Details {
            scenario: analysis.scenario(index, *lang),
            partitions: analysis.unnamed_partitions(index),
        })
    })
}

fn main() {}
