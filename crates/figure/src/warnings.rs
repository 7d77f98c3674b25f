//! What an author should know before a reader sees the figure. The editor and both `check` commands report it.

mod controls;
mod script;
mod surprises;

use std::ops::RangeInclusive;

use highwater_diagram::diagram::PictureSize;
use highwater_messages::{Lang, author};
use highwater_scenario::block::{Reference, line_of};
use highwater_scenario::settings::Setting;

use crate::picture::to_svg;
use crate::{Figure, Take};

/// The room for a figure's picture on a phone and in a wide column.
const SIZES: [PictureSize; 2] =
    [PictureSize { width: 356, height: 312 }, PictureSize { width: 766, height: 242 }];

/// A problem that does not keep a figure from playing.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Warning {
    pub line: u32,
    /// The problem and its fix.
    pub message: String,
    /// The side of the contrast, if the other side doesn't have the problem.
    pub side: Option<String>,
}

impl std::fmt::Display for Warning {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&self.message)?;
        self.side.as_ref().map_or(Ok(()), |side| write!(formatter, " ({side})"))
    }
}

impl Figure {
    /// Checks the script, and plays the positions of these controls. `text` is the scenario, or a reference to it.
    #[doc(hidden)]
    #[must_use]
    pub fn warnings(&self, text: &str, controls: &[Setting], lang: Lang) -> Vec<Warning> {
        let line = |word| line_of(text, word).or(line_of(text, "scenario")).unwrap_or(1);
        let runs = Vec::from_iter(self.takes.iter().map(Take::timeline));
        let mut warnings = self.on_each_side(&|take| script::of_run(take.timeline(), lang));
        let mut general = Vec::new();
        // A script that goes wrong as it is written would do so at every position.
        if warnings.is_empty() && self.takes.iter().all(Take::is_whole) {
            general.extend(
                script::lines_without_effect(&runs).map(|line| (line, author::no_effect(lang))),
            );
            general.extend(controls::check(&runs, controls, line("controls"), lang));
            if let [first, second] = &self.takes[..]
                && look_alike(first, second, lang)
            {
                general.push((line("contrast"), author::useless_contrast(lang)));
            }
        }
        let is_reference = Reference::read(text).is_some();
        if !is_reference {
            warnings.extend(self.on_each_side(&|take| surprises::of_take(take, lang)));
        }
        if !is_reference
            && !text.contains("auto.offset.reset")
            && runs.iter().copied().any(surprises::skips_by_reset)
        {
            general.push((line("group"), author::default_reset(lang)));
        }
        if let [first, second] = runs[..]
            && surprises::differs_by_unclean_default([first, second])
        {
            general.push((line("topic"), author::default_unclean(lang)));
        }
        if let [first, second] = runs[..]
            && first.captions().next().is_some() != second.captions().next().is_some()
        {
            general.push((line("contrast"), author::no_caption(lang)));
        }
        if self.scenario.adds_to_picture()
            && self.takes.iter().any(|take| omits_details(take, lang))
        {
            general.push((line("show"), author::no_room(lang)));
        }
        warnings.extend(general.into_iter().map(|(line, message)| Warning {
            line,
            message,
            side: None,
        }));
        // The author of a reference does not see the lines of the library's text.
        if is_reference {
            warnings.iter_mut().for_each(|warning| warning.line = line("controls"));
        }
        warnings
    }

    /// The values of a slider, around its own, that get no warning.
    #[doc(hidden)]
    #[must_use]
    pub fn playable_values(&self, control: Setting) -> Option<RangeInclusive<u32>> {
        controls::playable_values(&Vec::from_iter(self.takes.iter().map(Take::timeline)), control)
    }

    /// Collects the lines and messages of each side, and lists those of both sides once.
    #[doc(hidden)]
    #[must_use]
    pub fn on_each_side(&self, check: &dyn Fn(&Take) -> Vec<(u32, String)>) -> Vec<Warning> {
        let (names, mut warnings) = (self.sides(), Vec::<Warning>::new());
        for (index, take) in self.takes.iter().enumerate() {
            for (line, message) in check(take) {
                let side = names.get(index).cloned();
                match warnings
                    .iter_mut()
                    .find(|known| known.line == line && known.message == message)
                {
                    Some(same) if same.side != side => same.side = None,
                    Some(_) => {}
                    None => warnings.push(Warning { line, message, side }),
                }
            }
        }
        warnings
    }
}

/// Whether every scene has the same caption and the same picture on both sides.
fn look_alike(first: &Take, second: &Take, lang: Lang) -> bool {
    let shown = |take: &Take, scene| {
        (
            take.text(scene, lang),
            to_svg(&take.diagram(&take.snapshot(scene, usize::MAX), SIZES[1], lang)),
        )
    };
    first.scenes().len() == second.scenes().len()
        && (0..first.scenes().len()).all(|scene| shown(first, scene) == shown(second, scene))
}

fn omits_details(take: &Take, lang: Lang) -> bool {
    (0..take.scenes().len()).any(|scene| {
        let snapshot = take.snapshot(scene, usize::MAX);
        SIZES.iter().any(|size| {
            let diagram = take.diagram(&snapshot, *size, lang);
            diagram.height() > size.height || diagram.draw().omits_details
        })
    })
}
