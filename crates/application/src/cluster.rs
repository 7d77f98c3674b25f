//! The part of the answer that is about the cluster.

use highwater_cluster_check::Objection;
use highwater_cluster_check::cluster::{Analysis, Error, Options, Progress, Report};
use highwater_cluster_check::files::Explanation;
use highwater_cluster_check::inputs::{AnalysisError, Checked, check};
use highwater_messages::{Lang, files as words};

use crate::Input;

/// Each damaged input costs another pass over the others, so the answer is given up after this many.
const DAMAGED_MAX: usize = 8;

#[derive(Default)]
pub struct ClusterAnswer {
    /// The answer about the topics, if the inputs describe any.
    pub topics: Option<(Box<Analysis>, Report)>,
    /// What logs, checkpoints, definitions of clusters and consumer groups say.
    pub explanation: Option<Explanation>,
    /// The first error. The other fields then have what the remaining inputs say.
    pub error: Option<ClusterError>,
    /// The index of each damaged input, with its error.
    pub(crate) damaged: Vec<(usize, String)>,
}

#[derive(Clone, Debug)]
pub struct ClusterError {
    /// The index of the input that the message's line refers to.
    pub input: Option<usize>,
    /// The input or the option to correct. See [`Error::field`].
    pub field: &'static str,
    pub message: String,
    /// Whether the message is about a line of the plan.
    pub is_in_plan: bool,
    /// Whether the inputs only have nothing about a cluster.
    pub(crate) lacks_content: bool,
}

impl ClusterError {
    fn new(input: Option<usize>, message: String) -> ClusterError {
        ClusterError {
            input,
            field: "description",
            message,
            is_in_plan: false,
            lacks_content: false,
        }
    }
}

impl ClusterAnswer {
    /// Each input comes with its index among all inputs. A damaged one is left out, and keeps the others from a yes.
    pub(crate) fn new(
        mut inputs: Vec<(usize, Input<'_>)>,
        options: &Options,
        lang: Lang,
        progress: &mut dyn FnMut(Progress),
    ) -> ClusterAnswer {
        let (mut answer, mut options) = (ClusterAnswer::default(), options.clone());
        while let Some((error, is_damaged)) = answer.check(&inputs, &options, lang, progress) {
            answer.error.get_or_insert_with(|| error.clone());
            let Some(index) = error.input.filter(|_| is_damaged) else { break };
            answer.damaged.push((index, error.message));
            let damaged = inputs.extract_if(.., |(other, _)| *other == index);
            options.unread.extend(damaged.map(|(_, input)| input.name().to_owned()));
            if inputs.is_empty() || answer.damaged.len() > DAMAGED_MAX {
                break;
            }
        }
        answer
    }

    /// Returns the error if there is one, and whether it is that of a single input.
    fn check(
        &mut self,
        inputs: &[(usize, Input<'_>)],
        options: &Options,
        lang: Lang,
        progress: &mut dyn FnMut(Progress),
    ) -> Option<(ClusterError, bool)> {
        let (indices, inputs): (Vec<usize>, Vec<Input<'_>>) = inputs.iter().copied().unzip();
        match check(&inputs, options, lang, progress) {
            Err(error) => {
                let input = inputs.iter().position(|it| it.name() == error.file);
                Some((ClusterError::new(input.map(|it| indices[it]), error.message), true))
            }
            Ok(Checked::Files(explanation)) => {
                self.explanation = Some(explanation);
                let error = || (ClusterError::new(None, words::needs_topics(lang)), false);
                options.has_planned_change().then(error)
            }
            Ok(Checked::Topics { analysis: Ok(analysis), explanation }) => {
                let report = analysis.report(lang);
                (self.topics, self.explanation) = (Some((analysis, report)), explanation);
                None
            }
            Ok(Checked::Topics { analysis: Err(AnalysisError { input, error }), explanation }) => {
                self.explanation = explanation;
                let located = ClusterError {
                    input: input.and_then(|it| indices.get(it).copied()),
                    field: error.field(),
                    message: error.say(lang),
                    lacks_content: error.lacks_content(),
                    is_in_plan: matches!(error, Error::Input(Objection::Plan(_))),
                };
                Some((located, !error.is_past_limit()))
            }
        }
    }
}
