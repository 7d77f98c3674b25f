//! A figure's result, and the diagrams of its cause.

use highwater_diagram::svg;
use highwater_messages::{Lang, Locale};
use highwater_storyboard::result::RunResult;
use highwater_storyboard::{Remark, Which};

use crate::Figure;

/// The sequence diagram of one run.
#[doc(hidden)]
pub struct CauseDiagram {
    /// The run's settings, if there are two runs.
    pub heading: Option<String>,
    pub svg: String,
}

impl Figure {
    /// The scene with the result, and that result. Two runs have one, and so has a run whose scenes are its moments.
    #[doc(hidden)]
    #[must_use]
    pub fn result(&self) -> Option<(usize, &RunResult)> {
        let take = self.take()?;
        Some((take.result_scene()?, take.storyboard.result()?))
    }

    /// The diagrams of the result's cause, each as wide as given.
    #[doc(hidden)]
    #[must_use]
    pub fn cause_diagrams(&self, width: i32, lang: Lang) -> Vec<CauseDiagram> {
        let Some(take) = self.take() else { return Vec::new() };
        let (storyboard, locale) = (&take.storyboard, Locale::of(lang, take.timeline().last()));
        let settings = storyboard.change().map(|change| change.settings(lang));
        let diagram = |which: Which| {
            let sequence = storyboard.sequence(which, lang)?;
            let head =
                svg::PictureHead { title: &sequence.describe(&locale).join(". "), style: "" };
            Some(CauseDiagram {
                heading: settings.as_ref().map(|settings| settings[which as usize].clone()),
                svg: svg::document(&sequence.draw(width, &locale), &[], head, &locale.ids),
            })
        };
        [Which::Before, Which::Now].into_iter().filter_map(diagram).collect()
    }

    /// The remarks below the result. Two pictures leave room only for those that can change the gain or the cost.
    pub(crate) fn result_remarks(&self, lang: Lang) -> Option<String> {
        let (take, (_, result)) = (self.take()?, self.result()?);
        let kinds: &[Remark] = match result.before() {
            Some(_) => &[Remark::OffsetsTopic, Remark::Assumptions],
            None => &Remark::ALL,
        };
        // A figure shows the producer's `acks` in its picture.
        let kinds = Vec::from_iter(kinds.iter().copied().filter(|kind| *kind != Remark::Clients));
        let remarks = take.storyboard.remarks(&kinds, &result.now.assessment.outcome, lang);
        (!remarks.is_empty()).then(|| remarks.join(" "))
    }
}
