//! Applies an author's `moment` statements to the scenes of a run.

use std::rc::Rc;

use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_scenario::moment_edit::{MomentEdit, MomentId};

use crate::Take;
use crate::division::Scenes;
use crate::take::ShotText;

/// How the scenes of a take relate to its `moment` statements.
#[derive(Default)]
pub(crate) struct Edits {
    /// What a statement calls each scene. The result has no name, because it is computed.
    ids: Vec<Option<MomentId>>,
    /// The lines of the statements that name no scene of the run.
    pub(crate) unmatched: Vec<u32>,
}

impl Take {
    pub(crate) fn apply_edits(&mut self) {
        let storyboard = Rc::clone(&self.storyboard);
        let run = storyboard.run(self.which);
        let mut scenes = self.division();
        let mut ids = ids_of(run, &scenes);
        let edits = run.moment_edits();
        for edit in &edits {
            let index = ids.iter().position(|id| *id == Some(edit.id));
            match (index, edit.caption()) {
                (Some(index), Some(_)) => scenes[index].1 = edited(edit, &scenes[index].1),
                (Some(index @ 1..), None) => {
                    scenes.remove(index);
                    ids.remove(index);
                }
                // The caption describes that time of the same run, so a release with other moments still shows it.
                (None, Some(_)) if edit.id.time <= run.last().now() => {
                    let position = run.position_at(edit.id.time);
                    let earlier = scenes.iter().take_while(|(end, text)| {
                        *end <= position && !matches!(text, ShotText::Result)
                    });
                    let index = earlier.count();
                    scenes.insert(index, (position, edited(edit, &ShotText::Step)));
                    ids.insert(index, Some(edit.id));
                    self.edits.unmatched.push(edit.statement.line);
                }
                _ => self.edits.unmatched.push(edit.statement.line),
            }
        }
        self.edits.ids = ids;
        if !edits.is_empty() {
            self.set_scenes(scenes);
        }
    }

    /// What a `moment` statement calls a scene of a single run.
    #[doc(hidden)]
    #[must_use]
    pub fn moment_id(&self, scene: usize) -> Option<MomentId> {
        *self.edits.ids.get(scene)?
    }

    /// The line of the `say` or `moment` statement whose caption a scene shows.
    #[doc(hidden)]
    #[must_use]
    pub fn caption_line(&self, scene: usize) -> Option<u32> {
        match &self.scenes().get(scene)?.said {
            ShotText::Edited(edit, _) => Some(edit.statement.line),
            ShotText::Author(text) => {
                let mut captions = self.timeline().captions();
                let own = captions
                    .find(|caption| caption.text.as_ref().is_some_and(|own| Rc::ptr_eq(own, text)));
                Some(own?.line)
            }
            _ => None,
        }
    }
}

/// Gives the scenes of the run before the captions that its `moment` statements have, each at the nearest scene.
pub(crate) fn with_captions_of(run: &Timeline, mut scenes: Scenes) -> Scenes {
    for edit in run.moment_edits().into_iter().filter(|edit| edit.caption().is_some()) {
        let steps = scenes.iter_mut().filter(|(_, text)| !matches!(text, ShotText::Result));
        if let Some((_, text)) =
            steps.min_by_key(|(end, text)| time_of(run, *end, text).abs_diff(edit.id.time))
        {
            *text = edited(edit, text);
        }
    }
    scenes
}

fn edited(edit: &MomentEdit, text: &ShotText) -> ShotText {
    ShotText::Edited(Rc::new(edit.clone()), Box::new(text.unedited().clone()))
}

/// The time by which a `moment` statement names a scene. That of the opening is 0, whichever picture it has.
fn time_of(run: &Timeline, position: usize, text: &ShotText) -> Millis {
    if matches!(text.unedited(), ShotText::Opening) { 0 } else { run.time_at(position) }
}

fn ids_of(run: &Timeline, scenes: &Scenes) -> Vec<Option<MomentId>> {
    let mut ids: Vec<Option<MomentId>> = Vec::new();
    for (position, text) in scenes {
        let time = time_of(run, *position, text);
        let earlier = ids.iter().flatten().filter(|id| id.time == time).count();
        let id = MomentId { time, nth: earlier as u32 + 1 };
        ids.push((!matches!(text, ShotText::Result)).then_some(id));
    }
    ids
}
