//! Two runs of a script, scene by scene, with the playground's result as one more scene.

mod picture;

use std::rc::Rc;

use highwater_assessment::changed::Change;
use highwater_messages::{Lang, result as words};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Setup, Timeline, WrittenSetup};
use highwater_storyboard::result::RunResult;
use highwater_storyboard::{Storyboard, Which};

use crate::Take;
use crate::division::{self, Division};
use crate::edits::with_captions_of;
use crate::take::ShotText;

/// The runs before and after a change of the setup. Both have the same number of scenes.
#[doc(hidden)]
pub struct ComparedTakes {
    pub before: Take,
    pub now: Take,
    pub result: Rc<RunResult>,
    /// The scene that shows the result.
    pub result_scene: usize,
    change: Rc<Change>,
}

impl ComparedTakes {
    /// `None` if a run can't start, if the settings amount to the same, or if nothing happens in the script.
    pub(crate) fn new(
        scenario: &Rc<Scenario>,
        before: Setup,
        now: Settings,
        division: Division,
    ) -> Option<ComparedTakes> {
        let runs = Storyboard::new(Timeline::run(Rc::clone(scenario), now).ok()?, Some(before));
        let (change, result) = (Rc::clone(runs.change()?), Rc::clone(runs.result()?));
        // The scenes of the run before are replaced, and only lend their captions.
        let runs = Rc::new(runs);
        let mut takes = [(Which::Before, Division::Events), (Which::Now, division)]
            .map(|(which, division)| Take::of(Rc::clone(&runs), which, division));
        crate::picture::align(&mut takes);
        let [mut before, mut now] = takes;
        let mut scenes = now.division();
        // Runs with traffic share a clock, so each caption of the run before can have a scene at its own time.
        let edits = runs.before()?.moment_edits().into_iter().filter(|_| runs.now().is_live());
        for edit in edits.filter(|edit| edit.caption().is_some()) {
            let position = runs.now().position_at(edit.id.time);
            let earlier = scenes
                .iter()
                .take_while(|(end, it)| *end <= position && !matches!(it, ShotText::Result));
            let index = earlier.count();
            if scenes[..index].last().is_none_or(|(end, _)| *end < position) {
                scenes.insert(index, (position, ShotText::Step));
            }
        }
        if now.result_scene().is_none() {
            let index = scenes.partition_point(|(position, _)| *position <= result.now.position);
            scenes.insert(index, (result.now.position, ShotText::Result));
        }
        let matching = division::matching(&runs, &scenes, &before.division())?;
        before.set_scenes(with_captions_of(runs.before()?, matching));
        now.set_scenes(scenes);
        let result_scene = now.result_scene()?;
        Some(ComparedTakes { before, now, result, result_scene, change })
    }

    /// The setup of the run before, as a link or an attribute has it.
    #[must_use]
    pub fn written_before(&self) -> WrittenSetup {
        Setup::of(self.before.timeline()).written_beside(self.now.timeline().model())
    }

    /// The caption of a scene: one paragraph if it holds for both runs, or else one for each.
    #[must_use]
    pub fn paragraphs(&self, scene: usize, lang: Lang) -> Vec<String> {
        if scene == self.result_scene {
            return self.now.result_paragraphs(lang);
        }
        match [&self.before, &self.now].map(|take| take.text(scene, lang)) {
            [before, now] if before == now => vec![now],
            [before, now] => vec![
                format!("{}: {before}", words::before(lang)),
                format!("{}: {now}", words::now(lang)),
            ],
        }
    }
}
