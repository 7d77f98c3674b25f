//! Released functions that take or return the released types.

use std::rc::Rc;

use highwater_engine::Command;
use highwater_engine::start::ConfigError;

use super::{Overrides, Scenario};
use crate::condition::{Claim, Condition};
use crate::notes::ScenarioNotes;
use crate::sweep::Position;
use crate::{Deed, Expectation, ScenarioError, Timeline, model};

/// Reads a scenario.
///
/// # Errors
/// Every mistake in the text, in the order of their places, at most 20.
#[deprecated(note = "use `model::Scenario::parse`")]
pub fn parse(text: &str) -> Result<Scenario, Vec<ScenarioError>> {
    parse_with_notes(text).map(|(scenario, _)| scenario)
}

/// Reads a scenario and its notes.
///
/// # Errors
/// The same as [`parse()`].
#[deprecated(note = "use `model::Scenario::parse`")]
pub fn parse_with_notes(text: &str) -> Result<(Scenario, ScenarioNotes), Vec<ScenarioError>> {
    model::Scenario::parse_with_notes(text).map(|(scenario, notes)| ((&scenario).into(), notes))
}

/// Writes a scenario.
#[must_use]
#[deprecated(note = "use the `Display` of `model::Scenario`")]
pub fn format(scenario: &Scenario) -> String {
    scenario.model().to_string()
}

/// Writes a command as a script has it, without the end of the line.
#[must_use]
#[deprecated(note = "use `model::Scenario`")]
pub fn format_command(scenario: &Scenario, command: &Command) -> String {
    scenario.model().format_command(command)
}

/// Writes a condition as it stands behind `until` and `expect`.
#[must_use]
#[deprecated(note = "use `model::Scenario`")]
pub fn format_condition(scenario: &Scenario, condition: &Condition) -> String {
    scenario.model().format_condition(condition)
}

/// Writes what an expectation asks for: with its roles, where it has some.
#[must_use]
#[deprecated(note = "use `model::Scenario`")]
pub fn format_expectation(scenario: &Scenario, expectation: &Expectation) -> String {
    scenario.model().format_expectation(expectation)
}

/// Writes a claim.
#[must_use]
#[deprecated(note = "use `model::Scenario`")]
pub fn format_claim(scenario: &Scenario, claim: &Claim) -> String {
    scenario.model().format_claim(claim)
}

/// Deeds as one text.
#[must_use]
#[deprecated(note = "use `model::Scenario`")]
pub fn write_deeds(scenario: &Scenario, deeds: &[Deed]) -> String {
    scenario.model().format_deeds(deeds)
}

/// Reads what [`write_deeds`] wrote, up to the first deed that can't be read: those after it may
/// stand on it. What was not read is returned, too.
#[must_use]
#[deprecated(note = "use `model::Scenario`")]
pub fn read_deeds<'t>(scenario: &Scenario, text: &'t str) -> (Vec<Deed>, &'t str) {
    scenario.model().parse_deeds(text)
}

/// What a timeline was played from.
pub(crate) type Inputs = (Rc<Scenario>, Overrides);

impl Timeline {
    fn inputs(&self) -> &Inputs {
        self.released.get_or_init(|| (Rc::new((&**self.model()).into()), (*self.settings()).into()))
    }

    fn with_inputs(self, inputs: Inputs) -> Timeline {
        self.released.get_or_init(|| inputs);
        self
    }

    /// Plays a scenario to the end of its script, and on until the cluster is quiet. Under settings that the
    /// text was not written for, it goes on past lines that can't be done: see [`Timeline::deviations`].
    ///
    /// # Errors
    /// A [`ConfigError`] for a scenario that was put together by hand and does not fit; one that
    /// was read from text always does.
    #[deprecated(note = "use `Timeline::run`")]
    pub fn play(scenario: Rc<Scenario>, overrides: Overrides) -> Result<Timeline, ConfigError> {
        Ok(Timeline::run(Rc::new(scenario.model()), overrides.into())?
            .with_inputs((scenario, overrides)))
    }

    /// Plays a scenario as if these were its own settings: a line that can't be done ends the script.
    ///
    /// # Errors
    /// As [`Timeline::play`].
    #[deprecated(note = "use `Timeline::run_strict`")]
    pub fn play_strict(
        scenario: Rc<Scenario>,
        overrides: Overrides,
    ) -> Result<Timeline, ConfigError> {
        Ok(Timeline::run_strict(Rc::new(scenario.model()), overrides.into())?
            .with_inputs((scenario, overrides)))
    }

    /// The scenario.
    #[must_use]
    #[deprecated(note = "use `Timeline::model`")]
    pub fn scenario(&self) -> &Rc<Scenario> {
        &self.inputs().0
    }

    /// The settings it was played under.
    #[must_use]
    #[deprecated(note = "use `Timeline::settings`")]
    pub fn overrides(&self) -> &Overrides {
        &self.inputs().1
    }
}

impl Position {
    /// The settings of a scenario at this position; the others are those of `base`.
    #[must_use]
    #[deprecated(note = "use `model::Scenario`")]
    pub fn settings(self, scenario: &Scenario, base: &Overrides) -> Overrides {
        self.apply(&scenario.model(), &base.model()).into()
    }
}

pub(crate) mod history {
    use crate::Timeline;
    use crate::parse::{USER_ACTIONS, former_markers};

    /// The history of the selected branch, given the text that the timeline was played from.
    ///
    /// `None` if an action names something that the text cannot, such as an added broker without a replica.
    #[deprecated(note = "marks the user's actions with a comment")]
    #[must_use]
    pub fn text(source: &str, timeline: &Timeline) -> Option<String> {
        let text = crate::history::write(source, timeline)?;
        Some(
            text.replace(
                &format!("\n{USER_ACTIONS}\n"),
                &format!("\n{}\n", former_markers::COMMENT),
            ),
        )
    }

    /// The user's actions in a history that had no effect in this run of it.
    #[deprecated(note = "finds the user's actions by a comment")]
    #[must_use]
    pub fn skipped<'a>(text: &'a str, timeline: &Timeline) -> Vec<&'a str> {
        let marker = former_markers::comment_line(text).unwrap_or(u32::MAX);
        let lines = timeline.skipped_commands(|it| it.is_user_action || it.line > marker);
        lines.filter_map(|line| text.lines().nth(line.checked_sub(1)? as usize)).collect()
    }
}

pub(crate) mod retold {
    use super::{Overrides, Scenario, Timeline};

    /// The selected branch as a scenario, if there is one that comes to the same.
    #[must_use]
    #[deprecated(note = "use `model::Scenario`")]
    pub fn retold(timeline: &Timeline) -> Option<Scenario> {
        crate::retold::as_scenario(timeline).as_ref().map(Scenario::from)
    }

    /// A scenario with these settings for its own. What its script does is left as it is.
    #[must_use]
    #[deprecated(note = "use `model::Scenario`")]
    pub fn under(scenario: &Scenario, overrides: &Overrides) -> Scenario {
        Scenario::from(&crate::retold::with_settings(&scenario.model(), &overrides.model()))
    }
}

pub(crate) mod renumber {
    use highwater_protocol::node_ids::NodeIds;

    use super::{Overrides, Scenario};

    /// The ids of the replicas of a scenario's first partition, in ascending order.
    #[must_use]
    #[deprecated(note = "use `model::Scenario`")]
    pub fn replica_ids(scenario: &Scenario, overrides: &Overrides) -> NodeIds {
        crate::renumber::first_partition_ids(&scenario.model(), &overrides.model())
    }
}

#[cfg(feature = "texts")]
pub(crate) mod library {
    use super::Scenario;

    /// A scenario of the library.
    #[must_use]
    #[deprecated(note = "use `library::scenario`")]
    pub fn load(slug: &str) -> Option<Scenario> {
        crate::library::scenario(slug).as_ref().map(Scenario::from)
    }
}

#[cfg(feature = "texts")]
pub(crate) mod conformance {
    use super::Scenario;

    /// One of them.
    #[must_use]
    #[deprecated(note = "use `conformance::scenario`")]
    pub fn load(slug: &str) -> Option<Scenario> {
        crate::conformance::scenario(slug).as_ref().map(Scenario::from)
    }
}
