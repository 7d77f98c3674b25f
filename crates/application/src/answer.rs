//! Takes all inputs, gives each to its reader, and ranks what the readers find.

use std::cmp::Reverse;

use highwater_assessment::{Block, Line, markdown};
use highwater_cluster_check::cluster::{self, Progress};
use highwater_cluster_check::{Harm, files};
use highwater_messages::{Lang, before, my_app as words};
use serde::{Deserialize, Serialize};

use crate::account::{self, FileAccount};
use crate::cluster::ClusterAnswer;
use crate::context::Context;
use crate::files::Files;
use crate::inputs::{Given, Kind};
use crate::topic::Described;
use crate::{Choice, Input, Options, Report, wording};

/// The most findings from logs and other files. A broker's log can be about thousands of partitions.
const SECTIONS_MAX: usize = 5;

/// What the user asks.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    /// The part that the user has asked for by a command. The page shows whichever the inputs have.
    pub part: Option<Part>,
    pub cluster: &'a cluster::Options,
    pub application: &'a Options,
    pub lang: Lang,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Part {
    Application,
    /// The topics, with the user's question about them.
    Cluster,
    /// Logs, checkpoints, definitions of clusters and consumer groups.
    Files,
}

/// The main result of a part, or of one section of the files.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Finding {
    pub part: Part,
    pub harm: Harm,
    pub text: String,
}

/// Why there is no answer about the application.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Refusal {
    /// The place and the cause.
    pub message: String,
    /// The choices that can remove the cause.
    pub choices: Vec<Choice>,
}

pub struct Answer {
    /// What became of each input, by name.
    pub files: Vec<FileAccount>,
    /// The worst comes first.
    pub findings: Vec<Finding>,
    /// `None` if no input is about a cluster.
    pub cluster: Option<ClusterAnswer>,
    /// `None` if no input is about an application, and the user has not asked about one.
    pub application: Option<Result<Report, Refusal>>,
}

/// Reads every input, and answers for the cluster and for the application. An error in one part leaves the other one.
pub fn answer(
    inputs: &[Input<'_>],
    request: Request<'_>,
    progress: &mut dyn FnMut(Progress),
) -> Answer {
    let Request { part, lang, .. } = request;
    let given = Vec::from_iter(inputs.iter().copied().map(Given::new));
    let has = |kind| given.iter().any(|it| it.kind == kind);
    let has_application = part == Some(Part::Application)
        || given.iter().any(Given::is_of_application)
        || part.is_none() && has(Kind::Code) && !has(Kind::Cluster);
    let mut files = has_application.then(|| Files::read(&given, lang));

    let of_cluster = cluster_inputs(&given, request, has_application);
    let mut cluster = (!of_cluster.is_empty())
        .then(|| ClusterAnswer::new(of_cluster.clone(), request.cluster, lang, progress));
    // An application's log or script need not have anything about the cluster.
    let is_asked = part == Some(Part::Cluster) || request.cluster.has_planned_change();
    cluster.take_if(|it| {
        has_application && !is_asked && it.error.as_ref().is_some_and(|it| it.lacks_content)
    });

    let damaged = cluster.as_ref().map_or(&[][..], |it| &it.damaged);
    let application = files.as_mut().map(|files| {
        files.add_damaged(&given, damaged);
        // A mistake in the question about the cluster does not take the topic's description away.
        let without_question =
            cluster.as_ref().filter(|it| it.topics.is_none() && it.error.is_some());
        let without_question = without_question.map(|_| {
            let mut brief = cluster::Options::default();
            (brief.is_brief, brief.now) = (true, Some(cluster::ANY_TIME.to_owned()));
            ClusterAnswer::new(of_cluster.clone(), &brief, lang, &mut |_| {})
        });
        let described = Described::new(without_question.as_ref().or(cluster.as_ref()));
        let report = Context::new(files, &described, request.application, lang);
        report.and_then(|context| Report::new(&context)).map_err(|message| Refusal {
            message,
            choices: wording::choices_after_error(request.application, lang),
        })
    });

    let report = application.as_ref().and_then(|it| it.as_ref().ok());
    let read = Vec::from_iter(cluster.iter().flat_map(|_| &of_cluster).map(|(index, _)| *index));
    Answer {
        files: account::of(&given, files.as_ref(), report, &read, damaged, lang),
        findings: findings(cluster.as_ref(), report, request),
        cluster,
        application,
    }
}

/// The inputs for the readers of a cluster, with their indices.
///
/// Those readers give no yes beside a line that they don't understand, so they get unknown files whenever a yes is asked for.
fn cluster_inputs<'a>(
    given: &'a [Given<'_>],
    request: Request<'_>,
    has_application: bool,
) -> Vec<(usize, Input<'a>)> {
    let is_asked = request.part == Some(Part::Cluster) || request.cluster.has_planned_change();
    let has_cluster = given.iter().any(|it| it.kind == Kind::Cluster || it.of_cluster.is_some());
    let input = |(index, given): (usize, &'a Given<'_>)| match given.kind {
        Kind::Cluster | Kind::ClientLog => Some((index, given.input)),
        Kind::Configuration => {
            Some((index, Input::new(given.input.name(), given.of_cluster.as_ref()?)))
        }
        Kind::Values if !has_application => Some((index, given.input)),
        Kind::Unknown if !has_application || is_asked && has_cluster => Some((index, given.input)),
        _ => None,
    };
    given.iter().enumerate().filter_map(input).collect()
}

fn findings(
    cluster: Option<&ClusterAnswer>,
    application: Option<&Report>,
    request: Request<'_>,
) -> Vec<Finding> {
    let finding = |part, harm, text| Finding { part, harm, text };
    let mut all = Vec::from_iter(
        application.map(|it| finding(Part::Application, it.harm, it.sentences[0].clone())),
    );
    let topics = cluster.and_then(|it| it.topics.as_ref());
    all.extend(topics.map(|(analysis, report)| {
        // Beside a producer with a weaker `acks`, the finding needs its condition.
        let mut settings = application.iter().flat_map(|it| &it.settings);
        let is_weaker =
            settings.any(|it| it.name == "acks" && matches!(it.value.as_deref(), Some("0" | "1")));
        let condition = before::for_acks_all(request.lang);
        let sentences = report.sentences.iter().enumerate();
        let shown = sentences.filter(|(index, it)| *index == 0 || is_weaker && **it == condition);
        finding(
            Part::Cluster,
            analysis.harm(),
            Vec::from_iter(shown.map(|(_, it)| &**it)).join(" "),
        )
    }));
    let sections = cluster.iter().flat_map(|it| &it.explanation).flat_map(|it| &it.sections);
    all.extend(sections.filter(|it| it.harm > Harm::None).take(SECTIONS_MAX).map(|it| {
        // A log's finding names its partition.
        let text = match it.kind {
            files::Kind::Log => it.worst_finding().to_owned(),
            _ => words::in_source(request.lang, &it.source, it.worst_finding()),
        };
        finding(Part::Files, it.harm, text)
    }));
    let is_refused =
        request.cluster.has_planned_change() && topics.is_some_and(|(_, it)| !it.passes);
    let is_asked = request.part == Some(Part::Cluster) || request.cluster.has_planned_change();
    all.sort_by_key(|it| {
        Reverse(match it.part {
            // No answer about the application makes a refused restart less urgent.
            Part::Cluster if is_refused => (it.harm.max(Harm::LossAfterFault), true),
            // A description that is given for the application's topic need not show the whole cluster.
            Part::Cluster if !is_asked && it.harm == Harm::NotKnown => (Harm::None, false),
            Part::Cluster => (it.harm, is_asked),
            _ => (it.harm, false),
        })
    });
    all
}

impl Answer {
    /// The errors of the inputs that were meant for a reader and are damaged.
    pub fn damaged(&self) -> impl Iterator<Item = &FileAccount> {
        self.files.iter().filter(|it| it.is_damaged)
    }

    /// The answer about the application, for a caller that has asked for that part.
    ///
    /// # Errors
    /// The damaged inputs if there are any, or else why there is no answer.
    pub fn report(&self) -> Result<&Report, String> {
        let errors = Vec::from_iter(self.damaged().map(|it| it.text.clone()));
        match &self.application {
            Some(Ok(report)) if errors.is_empty() => Ok(report),
            Some(Err(refusal)) if errors.is_empty() => Err(refusal.message.clone()),
            _ => Err(errors.join("\n")),
        }
    }

    /// What became of each input, for a ticket or a chat.
    #[must_use]
    pub fn files_as_markdown(&self, lang: Lang) -> String {
        let items = self.files.iter().map(|it| Line::text(&it.text)).collect();
        let blocks = vec![Block::List { head: words::files(lang) + ":", items }];
        markdown::write(&highwater_assessment::Answer { blocks, ..Default::default() })
    }

    /// The output of `highwater app --json`.
    #[must_use]
    pub fn with_report<'a>(&'a self, report: &'a Report) -> impl Serialize {
        #[derive(Serialize)]
        struct Output<'a> {
            #[serde(flatten)]
            report: &'a Report,
            files: &'a [FileAccount],
            ranking: &'a [Finding],
        }
        Output { report, files: &self.files, ranking: &self.findings }
    }
}
