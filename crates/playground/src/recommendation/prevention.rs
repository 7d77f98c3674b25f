//! "What would have prevented this?": the remedy whose replay does not have the run's worst harm.

use highwater_assessment::assessment::{Assessment, Details, Harm, Measure, ResultLine, Severity};
use highwater_assessment::changed::differing_settings;
use highwater_assessment::comparison::{Comparison, Length, Risk};
use highwater_messages::{Lang, moments as words};
use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::cause::Cause;

use super::remedies::{Remedy, not_replayed};
use super::{harm_to_prevent, helps, is_gain};

pub enum Prevention {
    /// Some replays have no result yet.
    Pending,
    /// The best remedy, and the comparison of its run with the harmed one.
    Found(Remedy, Box<Comparison>),
    /// No remedy avoids the harm, and these settings reduce it.
    Reduced(Settings),
    /// No change of these settings helps.
    None(Vec<Setting>),
}

impl Prevention {
    /// Chooses the first remedy that helps and keeps durability, or else the first that helps.
    /// `result` gives the result of a run under any settings.
    pub fn choose(
        current: &Settings,
        remedies: &[Remedy],
        result: impl Fn(&Settings) -> Option<Assessment>,
    ) -> Prevention {
        let Some(now) = result(current) else { return Prevention::Pending };
        let Some(harm) = harm_to_prevent(&now) else { return Prevention::None(Vec::new()) };
        let (mut helpful, mut reducing, mut in_vain) = (Vec::new(), Vec::new(), Vec::new());
        for remedy in remedies {
            let Some(other) = result(&remedy.settings) else { return Prevention::Pending };
            let comparison = Comparison::new(&now, &other);
            // Weaker settings can only escape a loss by luck.
            if now.harms_records() && weakens_durability(&comparison) {
                continue;
            }
            // The comparison decides whether a run that still waits for its leader has avoided a loss.
            let avoids = if harm == Measure::Lost {
                !other.harms_records()
            } else {
                helps(harm, &now, &other)
            };
            if avoids && is_gain(harm, &comparison) {
                helpful.push((*remedy, comparison));
            } else if reduces(&comparison) && !weakens_durability(&comparison) {
                reducing.push((remedy.settings, !comparison.drawbacks().is_empty()));
            } else if comparison.not_comparable.is_none() && !in_vain.contains(&remedy.setting) {
                in_vain.push(remedy.setting);
            }
        }
        match helpful.into_iter().min_by_key(|(_, comparison)| weakens_durability(comparison)) {
            Some((remedy, comparison)) => Prevention::Found(remedy, Box::new(comparison)),
            None => match reducing.into_iter().min_by_key(|(_, has_cost)| *has_cost) {
                Some((settings, _)) => Prevention::Reduced(settings),
                None => Prevention::None(in_vain),
            },
        }
    }

    /// What the change gains, and what it costs in this failure and in others.
    #[must_use]
    pub fn lines(
        &self,
        run: &Timeline,
        current: &Settings,
        cause: &Cause,
        lang: Lang,
    ) -> [ResultLine; 2] {
        let name = |settings| differing_settings(run.model(), current, settings, lang);
        let line = |lead, text| ResultLine::new(Severity::Unknown, lead, text);
        let others = not_replayed(run, cause).join(", ");
        let others =
            line(if others.is_empty() { String::new() } else { words::not_replayed(lang) }, others);
        let (remedy, comparison) = match self {
            Prevention::Pending => {
                return [words::replaying(lang), String::new()]
                    .map(|lead| line(lead, String::new()));
            }
            Prevention::Reduced(settings) => {
                return [line(words::only_reduces(lang), name(settings)), others];
            }
            Prevention::None(tried) if tried.is_empty() => {
                return [line(words::nothing_to_replay(lang), String::new()), others];
            }
            Prevention::None(tried) => {
                return [line(words::no_remedy(lang), names(tried, lang)), others];
            }
            Prevention::Found(remedy, comparison) => (remedy, comparison),
        };
        let name = name(&remedy.settings);
        let [gain, _] = comparison.lines(Details::default(), Length::Short, lang);
        let [_, mut cost] = comparison.lines(Details::default(), Length::Full, lang);
        if let Some(drawback) = remedy.drawback {
            cost.text = format!("{}. {}", cost.text, drawback.text(lang));
        }
        if weakens_durability(comparison) {
            return [
                ResultLine::new(Severity::Outage, words::with_weaker(lang, name), gain.text),
                cost,
            ];
        }
        [ResultLine::new(Severity::Good, words::with_remedy(lang, name), gain.text), cost]
    }
}

/// Whether the second run takes a risk that the first does not.
fn weakens_durability(comparison: &Comparison) -> bool {
    !Risk::all(&comparison.now, &comparison.before).is_empty()
}

fn names(settings: &[Setting], lang: Lang) -> String {
    let name = |setting: &Setting| {
        if setting.is_of_version() { words::release(lang) } else { setting.row().name.to_owned() }
    };
    Vec::from_iter(settings.iter().map(name)).join(", ")
}

/// Whether the second run has less of the first run's worst harm or of a harm to its records, and harms no further record.
fn reduces(comparison: &Comparison) -> bool {
    let harms_records = |cost: &Measure| comparison.now.harm(*cost) == Some(Harm::Records);
    let is_main = |gain: &Measure| {
        comparison.before.worst_harm() == Some(*gain)
            || comparison.before.harm(*gain) == Some(Harm::Records)
    };
    comparison.gains().iter().any(is_main) && !comparison.drawbacks().iter().any(harms_records)
}
