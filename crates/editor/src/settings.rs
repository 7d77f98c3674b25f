//! Writes the positions of a reader's sliders into a scenario's text.

use std::rc::Rc;

use highwater_scenario::Settings;
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::retold::{as_scenario, with_settings};
use highwater_scenario::{Action, Fit, Held, ScriptEnd, Timeline};

/// A text that plays by itself as `text` does under `settings`, which are written as in a link.
///
/// Captions and expectations that may no longer hold are left out. `None` if either input is invalid, or if no text
/// gives the same run.
#[must_use]
pub fn apply_settings(text: &str, settings: &str) -> Option<String> {
    let scenario = Rc::new(Scenario::parse(text).ok()?);
    let settings = Settings::read(settings).ok()?.without_defaults(&scenario);
    let settings = settings.with_shortest_kafka(&scenario);
    if settings == Settings::NONE {
        return Some(text.to_owned());
    }
    let timeline = Timeline::run(scenario, settings).ok()?;
    let edited = write(with_same_script(&timeline), &timeline);
    if replays(&edited, &timeline) {
        return Some(edited);
    }
    // The script waits for something that doesn't happen under these settings, so its timing is spelled out.
    as_scenario(&timeline).map(|scenario| write(scenario, &timeline))
}

fn with_same_script(timeline: &Timeline) -> Scenario {
    let overrides = timeline.settings();
    let settings = timeline.model().effective_settings(overrides);
    let scenario = with_settings(timeline.model(), overrides);
    let has_failed =
        |line| timeline.expectations().iter().any(|it| it.line == line && it.held == Held::No);
    let script = scenario
        .script()
        .iter()
        .filter(|it| it.is_for(scenario.generation(), &settings) && !has_failed(it.line))
        .filter(|it| it.action.caption().is_none() || timeline.fit() != Fit::Changed)
        .filter_map(|it| {
            let action = match &it.action {
                Action::Command(command) => Action::Command(overrides.command(command)?),
                other => other.clone(),
            };
            let mut statement = Statement::on_line(it.line, action);
            statement.is_user_action = it.is_user_action;
            Some(statement)
        });
    let script = script.collect();
    scenario.with_script(script)
}

/// Leaves out default assignments, which would have to be edited along with `rf`, and an outdated description.
fn write(scenario: Scenario, timeline: &Timeline) -> String {
    let scenario = scenario.without_default_assignments();
    if timeline.fit() == Fit::Changed { scenario.without_about() } else { scenario }.to_string()
}

fn replays(text: &str, original: &Timeline) -> bool {
    let run =
        Scenario::parse(text).ok().and_then(|it| Timeline::run(Rc::new(it), Settings::NONE).ok());
    run.is_some_and(|run| {
        *run.script_end() == ScriptEnd::Finished
            && run.last().events_digest() == original.last().events_digest()
    })
}
