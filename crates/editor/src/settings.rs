//! Writes the positions of a reader's sliders, and the comparison of two runs, into a scenario's text.

use std::rc::Rc;

use highwater_figure::Figure;
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::retold::{as_scenario, with_settings};
use highwater_scenario::settings::Setting;
use highwater_scenario::{
    Action, Fit, Generations, Held, ScriptEnd, Settings, Timeline, WrittenSetup, block,
};
use serde::Serialize;

/// The text that "Open in the editor" begins with.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Draft {
    pub text: String,
    /// Whether the text was written again, without its comments.
    pub is_rewritten: bool,
    /// Whether there were two runs that no `contrast` describes, as when they differ in several settings.
    pub lacks_comparison: bool,
}

/// A text that plays by itself as `text` does under `settings`, which are written as in a link.
///
/// Captions and expectations that may no longer hold are left out. `None` if either input is invalid, or if no text
/// gives the same run.
#[must_use]
pub fn apply_settings(text: &str, settings: &str) -> Option<String> {
    let scenario = Rc::new(Scenario::parse(text).ok()?);
    match read_settings(settings, &scenario)? {
        settings if settings == Settings::NONE => Some(text.to_owned()),
        settings => of_one_run(&Timeline::run(scenario, settings).ok()?),
    }
}

fn read_settings(query: &str, scenario: &Scenario) -> Option<Settings> {
    Some(fewest(Settings::read(query).ok()?, scenario))
}

fn fewest(settings: Settings, scenario: &Scenario) -> Settings {
    settings.without_defaults(scenario).with_shortest_kafka(scenario)
}

/// As [`apply_settings`], with a figure's controls, and with a contrast to the run under `before`.
#[must_use]
pub fn draft(
    text: &str,
    settings: &str,
    before: Option<&str>,
    controls: Option<&str>,
) -> Option<Draft> {
    let scenario = Rc::new(Scenario::parse(text).ok()?);
    let settings = read_settings(settings, &scenario)?;
    let mut draft = Draft {
        text: text.to_owned(),
        is_rewritten: settings != Settings::NONE || before.is_some(),
        lacks_comparison: false,
    };
    if draft.is_rewritten {
        let now = Timeline::run(Rc::clone(&scenario), settings).ok()?;
        let other = match before {
            Some(before) => {
                let before = WrittenSetup::read(before).ok()?.beside(&scenario).playing(&scenario);
                let settings = fewest(before.settings, &before.scenario);
                Some(Timeline::run(before.scenario, settings).ok()?)
            }
            None => Figure::new(Rc::clone(&scenario), settings)
                .other()
                .map(|take| take.timeline().clone()),
        };
        let compared = other.as_ref().and_then(|other| of_two_runs(other, &now));
        let lacks_comparison = other.is_some() && compared.is_none();
        if lacks_comparison && before.is_none() && now.fit() == Fit::OtherGeneration {
            // The original text has the same captions and outcomes in its own version, and it has the switch.
            draft.is_rewritten = false;
        } else {
            draft =
                Draft { text: compared.or_else(|| of_one_run(&now))?, lacks_comparison, ..draft };
        }
    }
    let own = Vec::from_iter(scenario.controls().iter().map(|control| control.key())).join(",");
    let names = controls.filter(|names| Setting::controls(names).is_ok()).unwrap_or(&own);
    if draft.is_rewritten || names != own {
        draft.text = block::with_controls(&draft.text, names);
    }
    Some(draft)
}

fn of_one_run(run: &Timeline) -> Option<String> {
    let script = run
        .model()
        .script()
        .iter()
        .flat_map(|statement| as_played(statement, run, run.settings()))
        .collect();
    let edited = write(with_settings(run.model(), run.settings()).with_script(script), run);
    if replays(&edited, Settings::NONE, run) {
        return Some(edited);
    }
    // The script takes another course as a text of its own, so its timing is spelled out.
    as_scenario(run).map(|scenario| write(scenario, run))
}

/// A text whose contrast has both runs.
fn of_two_runs(before: &Timeline, now: &Timeline) -> Option<String> {
    let runs = [before, now];
    let values =
        runs.map(|run| run.model().effective_settings(run.settings()).with_acks(Some(run.acks())));
    values[1].iter().find_map(|(setting, value)| {
        let other =
            values[0].get(setting).filter(|other| *other != value && setting.row().is_compared)?;
        let sides = [other, value].map(|value| Settings::NONE.with(setting, Some(value)));
        // Another difference may have no effect on these events, and would still be taken from one side.
        let rest = values.map(|all| {
            all.filter(|other, _| {
                other != setting
                    && other != Setting::Brokers
                    && other.row().is_compared
                    && !(other.is_of_version() && setting.is_of_version())
                    && runs.iter().any(|run| run.settings().get(other).is_some())
            })
        });
        if rest[0] != rest[1] || !before.model().has_cluster_of(now.model()) {
            return None;
        }
        let mut script = Vec::new();
        for statement in now.model().script() {
            let played = runs.map(|run| as_played(statement, run, now.settings()));
            if played[0] == played[1] {
                script.extend_from_slice(&played[0]);
                continue;
            }
            for (statements, side) in played.into_iter().zip(sides) {
                script.extend(statements.into_iter().map(|statement| restricted(statement, side)));
            }
        }
        let contrast =
            now.model().contrast().filter(|own| *own == [sides[1], sides[0]]).unwrap_or(sides);
        // A higher replication factor adds brokers, which the other run must not get.
        [now, before].into_iter().find_map(|own| {
            let scenario = with_settings(own.model(), own.settings()).with_contrast(Some(contrast));
            let text = write(scenario.with_script(script.clone()), now);
            (replays(&text, sides[0], before) && replays(&text, sides[1], now)).then_some(text)
        })
    })
}

pub(crate) fn restricted(mut statement: Statement, side: Settings) -> Statement {
    match side.generation() {
        Some(generation) => statement.generations = Generations::only(generation),
        None => statement.under = side,
    }
    statement
}

/// What a statement did in a run, with its writes under `written`.
fn as_played(statement: &Statement, run: &Timeline, written: &Settings) -> Vec<Statement> {
    let line = statement.line;
    let applies =
        statement.is_for(run.last().generation(), &run.model().effective_settings(run.settings()));
    let has_failed = run
        .expectations()
        .iter()
        .any(|expectation| expectation.line == line && expectation.held == Held::No);
    let is_shown = run.fit() != Fit::Changed
        || run.captions().any(|caption| caption.line == line && caption.text.is_some());
    let actions = match &statement.action {
        _ if !applies || has_failed || statement.action.caption().is_some() && !is_shown => {
            Vec::new()
        }
        _ if run
            .deviations()
            .any(|deviation| deviation.line == line && deviation.is_fallback()) =>
        {
            run.executed()
                .iter()
                .filter(|executed| executed.line == line)
                .map(|executed| executed.action.clone())
                .collect()
        }
        Action::Command(command) => Vec::from_iter(written.command(command).map(Action::Command)),
        other => vec![other.clone()],
    };
    let on_line = |action| {
        let mut played = Statement::on_line(line, action);
        played.is_user_action = statement.is_user_action;
        played
    };
    actions.into_iter().map(on_line).collect()
}

/// Leaves out default assignments, which would have to be edited along with `rf`, and an outdated description.
fn write(scenario: Scenario, timeline: &Timeline) -> String {
    let scenario = scenario.without_default_assignments();
    if timeline.fit() == Fit::Changed { scenario.without_about() } else { scenario }.to_string()
}

fn replays(text: &str, side: Settings, original: &Timeline) -> bool {
    let run =
        Scenario::parse(text).ok().and_then(|scenario| Timeline::run(Rc::new(scenario), side).ok());
    run.is_some_and(|run| {
        *run.script_end() == ScriptEnd::Finished
            && run.last().events_digest() == original.last().events_digest()
    })
}
