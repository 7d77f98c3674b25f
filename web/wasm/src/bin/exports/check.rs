//! The service of before.html's worker: it analyzes the input, and renders the answer.

use highwater_application::Report as ApplicationReport;
use highwater_assessment::html;
use highwater_cluster_check::cluster::{Analysis, Options, Progress, Report};
use highwater_cluster_check::files::{Explanation, Input};
use highwater_cluster_check::inputs::{self, AnalysisError, Checked};
use highwater_cluster_check::markdown;
use highwater_cluster_check::medium::{Medium, Page};
use highwater_messages::{Lang, cluster as text, files, pack};
use highwater_protocol::node_ids::NodeIds;
use highwater_web::cluster::messages::{
    Answer, ApplicationOptions, Check, Documents, InputError, Request, Response,
};
use highwater_web::cluster::{EXAMPLE, playground_href};
use js_sys::Function;
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use super::application;

/// Enough copies of the example for the browser to optimize the readers.
const WARM_UP_COPIES: usize = 500;

/// Keeps the latest result, so that its lists can be expanded.
#[wasm_bindgen]
#[derive(Default)]
pub struct ClusterService(Option<Latest>);

struct Latest {
    topics: Option<(Analysis, Report)>,
    explanation: Option<Explanation>,
    application: Option<ApplicationReport>,
    lang: Lang,
    is_hypothetical: bool,
    expanded: Vec<String>,
}

#[wasm_bindgen]
impl ClusterService {
    /// A service without a result.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> ClusterService {
        ClusterService::default()
    }

    /// The language whose catalog must be installed before a `Request` is handled, if any.
    #[wasm_bindgen(js_name = missingCatalog)]
    pub fn missing_catalog(&self, request: JsValue) -> Result<Option<String>, JsValue> {
        let lang = match from_value(request)? {
            Request::WarmUp(lang) => lang,
            Request::Check(check) => check.lang,
            Request::Expand(_) => return Ok(None),
        };
        Ok((!pack::is_installed(lang)).then(|| lang.tag().to_owned()))
    }

    /// Handles a `Request`. The callback gets each `Response` before the last.
    pub fn handle(
        &mut self,
        request: JsValue,
        on_progress: Option<Function>,
    ) -> Result<JsValue, JsValue> {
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
                    application: ApplicationOptions::default(),
                };
                check(example, &mut |_| {}).map_err(|error| error.message)?;
                Response::Ready
            }
            Request::Check(request) => {
                self.0 = None;
                let result = check(*request, &mut notify).map(|it| self.0.insert(it).answer());
                Response::Checked(Box::new(result))
            }
            Request::Expand(list) => {
                let latest = self.0.as_mut().ok_or("no report")?;
                latest.expanded.push(list);
                Response::Expanded(latest.documents())
            }
        };
        Ok(to_value(&response)?)
    }
}

impl Latest {
    fn answer(&self) -> Answer {
        let report = self.topics.as_ref().map(|(_, report)| report.clone());
        Answer { report, documents: self.documents() }
    }

    fn documents(&self) -> Documents {
        let Latest { lang, is_hypothetical, .. } = *self;
        let page = Page { expanded: &self.expanded, is_hypothetical, href: playground_href };
        let report = self.topics.as_ref().map(|(it, report)| it.document(report, &page, lang));
        let explanation =
            self.explanation.as_ref().map(|it| it.document(Medium::Page(&page), lang));
        let [report, explanation] =
            [report, explanation].map(|it| it.map(|it| html::render(&it, &NodeIds::default())));
        let run = self.topics.as_ref().and_then(|(analysis, report)| {
            Some(playground_href(&analysis.scenario(report.main_finding?, lang)?, lang))
        });
        let verdict = self.topics.as_ref().map(|(_, report)| report);
        let of_application = self.application.as_ref().map(ApplicationReport::markdown);
        let markdown = of_application.unwrap_or_default()
            + &markdown::write(verdict, self.explanation.as_ref(), lang);
        let application = self.application.as_ref().map(|report| application::answer(report, lang));
        Documents { report, explanation, run, application, markdown }
    }
}

fn check(request: Check, notify: &mut dyn FnMut(Progress)) -> Result<Latest, InputError> {
    let lang = request.lang;
    let Some((may_be_cluster, report)) = application::of_form(&request) else {
        return check_cluster(request, notify);
    };
    let alone = |report| Latest {
        topics: None,
        explanation: None,
        application: Some(report),
        lang,
        is_hypothetical: false,
        expanded: Vec::new(),
    };
    // A client's log can also show an incident, and a Compose file can have brokers.
    match (may_be_cluster.then(|| check_cluster(request, notify).ok()).flatten(), report) {
        (Some(latest), report) => Ok(Latest { application: report.ok(), ..latest }),
        (None, report) => report.map(alone),
    }
}

fn check_cluster(request: Check, notify: &mut dyn FnMut(Progress)) -> Result<Latest, InputError> {
    let Check { lang, text, attachments, options, .. } = request;
    let typed = (!text.trim().is_empty()).then(|| ("", Input::new("", &text)));
    let files = attachments.iter().map(|file| (&*file.name, Input::streamed(&file.name, file)));
    let (names, inputs): (Vec<&str>, Vec<Input<'_>>) = typed.into_iter().chain(files).unzip();
    let checked = inputs::check(&inputs, &options, lang, notify)
        .map_err(|error| InputError::new("description", error.to_string()))?;
    let (topics, explanation) = match checked {
        Checked::Files(_)
            if options.plan.is_some()
                || options.set_min_isr.is_some()
                || options.restart.or(options.replace).is_some() =>
        {
            return Err(InputError::new("description", files::needs_topics(lang)));
        }
        Checked::Files(explanation) => (None, Some(explanation)),
        Checked::Topics { analysis, explanation } => {
            let analysis = analysis.map_err(|error| locate(error, &names, lang))?;
            let mut report = analysis.report(lang);
            report.findings.iter_mut().for_each(|finding| finding.topics.clear());
            (Some((*analysis, report)), explanation)
        }
    };
    let is_hypothetical = !options.down.is_empty();
    Ok(Latest {
        topics,
        explanation,
        application: None,
        lang,
        is_hypothetical,
        expanded: Vec::new(),
    })
}

fn locate(AnalysisError { input, error }: AnalysisError, names: &[&str], lang: Lang) -> InputError {
    let name = input.and_then(|index| names.get(index));
    let cause = error.say(lang);
    let message = match name {
        Some(&"") => text::in_input(lang, cause),
        Some(name) => format!("{name}: {cause}"),
        None if error.field() == "plan" => text::in_plan(lang, cause),
        None => cause,
    };
    InputError::new(error.field(), message)
}
