//! Two runs of a script, scene by scene, with the playground's result as one more scene.

mod picture;

use std::rc::Rc;

use highwater_answers::changed::Change;
use highwater_phrase::{Lang, result as words};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::Storyboard;
use highwater_storyboard::moments::script::matching_caption;
use highwater_storyboard::result::RunResult;

use crate::Take;
use crate::take::{ShotText, result_paragraphs};

/// The runs before and after a change of settings. Both have the same number of scenes.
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
        before: Settings,
        now: Settings,
    ) -> Option<ComparedTakes> {
        let runs = Storyboard::new(Timeline::run(Rc::clone(scenario), now).ok()?, Some(before));
        let (change, result) = (Rc::clone(runs.change()?), Rc::clone(runs.result()?));
        let mut takes = runs.into_pair()?.map(Take::of);
        crate::picture::align(&mut takes);
        let [mut before, mut now] = takes;
        let mut scenes = [
            matching_scenes(&before, &now),
            now.scenes().iter().map(|it| (it.position, it.said.clone())).collect(),
        ];
        let positions = [result.before()?.position, result.now.position];
        let result_scene =
            scenes[1].partition_point(|(position, _)| *position <= result.now.position);
        for (scenes, position) in scenes.iter_mut().zip(positions) {
            scenes.insert(result_scene, (position, ShotText::Result(Rc::clone(&result))));
        }
        for (take, scenes) in [&mut before, &mut now].into_iter().zip(scenes) {
            take.set_scenes(scenes);
        }
        Some(ComparedTakes { before, now, result, result_scene, change })
    }

    /// The caption of a scene: one paragraph if it holds for both runs, or else one for each.
    #[must_use]
    pub fn paragraphs(&self, scene: usize, lang: Lang) -> Vec<String> {
        if scene == self.result_scene {
            return result_paragraphs(&self.result, lang).into();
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

type Scenes = Vec<(usize, ShotText)>;

/// The scenes of one run that match those of another. Runs with traffic share a clock. Other scripts wait for
/// conditions, so their runs meet at the same captions instead.
fn matching_scenes(own: &Take, other: &Take) -> Scenes {
    let (run, other_run) = (own.timeline(), other.timeline());
    let at_caption = |position| {
        let (index, caption) =
            other_run.captions().enumerate().find(|(_, it)| it.position == position)?;
        Some(run.captions().nth(matching_caption(run, index, caption.line)?)?.position)
    };
    let mut reached = 0;
    let scenes = other.scenes().iter().map(|scene| {
        let in_script =
            at_caption(scene.position).or((scene.position == other_run.len()).then(|| run.len()));
        reached = reached.max(match in_script {
            _ if scene.position == 0 => 0,
            Some(position) if !run.is_live() => position,
            _ => run.position_at(other_run.time_at(scene.position)),
        });
        let same = own.scenes().iter().find(|it| it.position == reached);
        (reached, same.map_or(ShotText::Step, |it| it.said.clone()))
    });
    scenes.collect()
}
