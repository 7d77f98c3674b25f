//! The service of before.html's worker: it analyzes the input, and renders the answer.

use highwater_application::{ClusterAnswer, ClusterError, FileStatus, Input, Part, Refusal};
use highwater_assessment::html;
use highwater_cluster_check::cluster::{Options, Progress, Risk};
use highwater_cluster_check::medium::{Medium, Page};
use highwater_cluster_check::{Harm, markdown};
use highwater_messages::{Lang, before, cluster as text, files, my_app, pack};
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;
use highwater_web::cluster::messages::{
    Answer, ApplicationAnswer, ApplicationOptions, Check, Documents, InputError, Request, Response,
};
use highwater_web::cluster::{EXAMPLE, link_href, playground_href};
use js_sys::Function;
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// Enough copies of the example for the browser to optimize the readers.
const WARM_UP_COPIES: usize = 500;

/// Keeps the latest result, so that its lists can be expanded.
#[wasm_bindgen]
#[derive(Default)]
pub struct ClusterService(Option<Latest>);

struct Latest {
    answer: highwater_application::Answer,
    /// The error of the cluster's part.
    error: Option<InputError>,
    /// The address of the page's folder.
    site: String,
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
                    site: String::new(),
                    options: Options::default(),
                    application: ApplicationOptions::default(),
                };
                check(example, &mut |_| {});
                Response::Ready
            }
            Request::Check(request) => {
                self.0 = None;
                Response::Checked(Box::new(self.0.insert(check(*request, &mut notify)).answer()))
            }
            Request::Expand(list) => {
                let latest = self.0.as_mut().ok_or("no report")?;
                latest.expanded.push(list);
                Response::Expanded(Box::new(latest.documents()))
            }
        };
        Ok(to_value(&response)?)
    }
}

impl Latest {
    fn answer(&self) -> Answer {
        let topics = self.answer.cluster.as_ref().and_then(|it| it.topics.as_ref());
        Answer { report: topics.map(|(_, report)| report.clone()), documents: self.documents() }
    }

    fn documents(&self) -> Documents {
        let Latest { lang, is_hypothetical, ref answer, .. } = *self;
        let page = Page { expanded: &self.expanded, is_hypothetical, href: playground_href };
        let topics = answer.cluster.as_ref().and_then(|it| it.topics.as_ref());
        let explanation = answer.cluster.as_ref().and_then(|it| it.explanation.as_ref());
        let render = |document| html::render(&document, &NodeIds::default());
        let application = |report: &highwater_application::Report| ApplicationAnswer {
            sentences: report.sentences.clone(),
            risk: match report.harm {
                Harm::None => Risk::Safe,
                _ if report.is_open() => Risk::Unknown,
                _ => Risk::LosesData,
            },
            html: render(report.document(Some(&|link| link_href(link, lang)))),
            sliders: report.sliders,
            questions: report.questions.clone(),
            switches: report.switches.clone(),
        };
        Documents {
            report: topics.map(|(analysis, report)| render(analysis.document(report, &page, lang))),
            explanation: explanation.map(|it| render(it.document(Medium::Page(&page), lang))),
            run: topics.and_then(|(analysis, report)| {
                Some(playground_href(&analysis.scenario(report.main_finding?, lang)?, lang))
            }),
            application: answer
                .application
                .as_ref()
                .map(|it| it.as_ref().map(application).map_err(Clone::clone)),
            has_cluster: answer.cluster.is_some(),
            error: self.error.clone(),
            findings: answer.findings.clone(),
            files: answer.files.clone(),
            markdown: self.markdown(),
        }
    }

    /// The parts in the order of their findings, and what became of the files.
    fn markdown(&self) -> String {
        let Latest { lang, ref answer, ref site, .. } = *self;
        let href = |link: &str| link_href(link, lang).replacen("./", site, 1);
        let application = answer.application.iter().flatten().map(|report| report.markdown(&href));
        let cluster = answer.cluster.iter().map(|ClusterAnswer { topics, explanation, .. }| {
            markdown::write(topics.as_ref().map(|(_, report)| report), explanation.as_ref(), lang)
        });
        let mut parts = Vec::from_iter(cluster.chain(application));
        if answer.findings.first().is_some_and(|it| it.part == Part::Application) {
            parts.reverse();
        }
        let is_listed = answer.application.is_some()
            || answer.files.iter().any(|it| it.status != FileStatus::Used);
        parts.extend(is_listed.then(|| answer.files_as_markdown(lang)));
        parts.join("\n")
    }
}

fn check(request: Check, notify: &mut dyn FnMut(Progress)) -> Latest {
    let Check { lang, text, attachments, options, application, site } = request;
    let typed = (!text.trim().is_empty()).then(|| Input::new("", &text));
    let files = attachments.iter().map(|file| Input::streamed(&file.name, file));
    let inputs = Vec::from_iter(typed.into_iter().chain(files));
    let (application, version_error) = application_options(application, &options, lang);
    let application = &application;
    let request =
        highwater_application::Request { part: None, cluster: &options, application, lang };
    let mut answer = highwater_application::answer(&inputs, request, notify);
    if let Some((message, application)) = version_error.zip(answer.application.as_mut()) {
        *application = Err(Refusal { message, choices: Vec::new() });
        answer.findings.retain(|it| it.part != Part::Application);
    }
    if let Some((_, report)) = answer.cluster.as_mut().and_then(|it| it.topics.as_mut()) {
        report.findings.iter_mut().for_each(|finding| finding.topics.clear());
    }
    let error = match &answer.cluster {
        Some(cluster) => cluster.error.as_ref().map(|error| locate(error, &inputs, lang)),
        None if answer.application.is_none() => {
            Some(InputError::new("description", my_app::nothing_to_check(lang)))
        }
        None => options
            .has_planned_change()
            .then(|| InputError::new("description", files::needs_topics(lang))),
    };
    Latest {
        answer,
        error,
        site,
        lang,
        is_hypothetical: !options.down.is_empty(),
        expanded: Vec::new(),
    }
}

/// The error is for a release that only the cluster's part can check.
fn application_options(
    ApplicationOptions { sliders, values }: ApplicationOptions,
    cluster: &Options,
    lang: Lang,
) -> (highwater_application::Options, Option<String>) {
    let (overrides, error) =
        match cluster.kafka.as_ref().map(|it| (it, Settings::read(&format!("kafka={it}")))) {
            Some((kafka, Err(_))) => (Settings::NONE, Some(before::invalid_version(lang, kafka))),
            Some((_, Ok(settings))) => (settings, None),
            None => (Settings::NONE, None),
        };
    let [rf, min_isr] = sliders.map_or([None; 2], |values| values.map(Some));
    let fallback = Settings::NONE.with_replication_factor(rf).with_min_insync_replicas(min_isr);
    (
        highwater_application::Options {
            overrides,
            fallback,
            values,
            typed: Vec::new(),
            lacks_folders: true,
        },
        error,
    )
}

fn locate(error: &ClusterError, inputs: &[Input<'_>], lang: Lang) -> InputError {
    let cause = &error.message;
    let message = match error.input.map(|index| inputs[index].name()) {
        Some("") => text::in_input(lang, cause),
        Some(name) => format!("{name}: {cause}"),
        None if error.field == "plan" => text::in_plan(lang, cause),
        None => cause.clone(),
    };
    InputError::new(error.field, message)
}
