//! The smallest change of settings that would have avoided a loss or an outage, and its price.

use highwater_assessment::assessment::{Assessment, Details, Measure, Status, Undecided};
use highwater_assessment::changed::differing_settings;
use highwater_assessment::comparison::{Comparison, Length};
use highwater_messages::Lang;
use highwater_messages::assessment::{better_cells_differ, shortens_read_outage};
use highwater_messages::metadata;
use highwater_messages::playground::{self as words, Text};
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_trials::grid::{settings_to_play, slider_position};

use super::{helps, is_gain, longest_wait, main_outage};

/// The sentence below the grid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recommendation {
    /// The better settings, and their name, with which the sentence begins.
    pub change: Option<(Settings, String)>,
    /// The rest of the sentence.
    pub text: String,
}

/// Compares the runs of all [`settings_to_play`]; `None` while `result` lacks one.
pub fn recommend(
    scenario: &Scenario,
    current: &Settings,
    result: impl Fn(&Settings) -> Option<Assessment>,
    lang: Lang,
) -> Option<Recommendation> {
    let fixed = |text: Text| text.text(lang).to_owned();
    let without_change = |text| Some(Recommendation { change: None, text });
    let now = result(current)?;
    let problem = match (main_outage(&now), now.undecided()) {
        _ if now.outcome.metadata.is_some() => return without_change(metadata::no_setting(lang)),
        _ if now.harms_records() => Measure::Lost,
        (_, Some(Undecided::EndedEarly | Undecided::StepsSkipped)) => {
            return without_change(fixed(Text::NoVerdict));
        }
        (Some(outage), _) => outage,
        (None, _) if now.status() == Status::Clear => return without_change(fixed(Text::Harmless)),
        (None, _) => return without_change(format!("{}.", now.summary(lang))),
    };
    let mut candidates = Vec::new();
    for settings in settings_to_play(scenario, current) {
        let other = result(&settings)?;
        if helps(problem, &now, &other) {
            candidates.push((settings, Comparison::new(&now, &other)));
        }
    }
    let best = candidates.iter().filter(|(_, comparison)| is_gain(problem, comparison)).min_by_key(
        |(settings, comparison)| {
            (distance(scenario, current, settings), longest_wait(&comparison.now))
        },
    );
    let Some((settings, comparison)) = best else {
        let none_helps =
            if problem == Measure::Lost { Text::NoCureForLoss } else { Text::NoCureForOutage };
        let not_comparable =
            candidates.iter().find_map(|(_, comparison)| comparison.not_comparable);
        let reason =
            not_comparable.map_or_else(|| fixed(none_helps), |_| better_cells_differ(lang));
        return without_change(if now.keeps_records() {
            format!("{} {reason}", fixed(Text::NothingLost))
        } else {
            reason
        });
    };
    let price =
        comparison.text(&comparison.cost_statements(Length::Full), Details::default(), lang);
    let time = comparison.now.figure(problem, lang);
    let text = match problem {
        Measure::WithoutWrites => words::shortens_outage(lang, &time, &price),
        Measure::WithoutReads => shortens_read_outage(lang, time, price),
        _ => words::avoids_loss(lang, &price),
    };
    Some(Recommendation {
        change: Some((*settings, differing_settings(scenario, current, settings, lang))),
        text,
    })
}

/// Orders changes: few settings first, then those that keep durability, then small steps.
fn distance(scenario: &Scenario, from: &Settings, to: &Settings) -> (usize, bool, u8) {
    let (a, b) = (slider_position(scenario, from), slider_position(scenario, to));
    let steps = [
        a.rf.abs_diff(b.rf),
        a.min_isr.abs_diff(b.min_isr),
        u8::from(a.unclean != b.unclean),
        u8::from(from.acks() != to.acks()),
        u8::from(from.of_version() != to.of_version()),
    ];
    let weakens = b.rf < a.rf || b.min_isr < a.min_isr || b.unclean && !a.unclean;
    (steps.iter().filter(|step| **step > 0).count(), weakens, steps.iter().sum())
}
