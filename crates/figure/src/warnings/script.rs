//! The lines of a script that did not do what they say.

use highwater_assessment::notices;
use highwater_engine::event::Fact;
use highwater_engine::{Command, Refusal};
use highwater_messages::{Lang, Locale, author};
use highwater_scenario::condition::Claim;
use highwater_scenario::roles::TemplateKind;
use highwater_scenario::{Action, Deviation, DeviationKind, Held, ScriptEnd, Timeline};

/// The skipped lines of a run, and the causes of its errors where those are not obvious.
pub(super) fn of_run(run: &Timeline, lang: Lang) -> Vec<(u32, String)> {
    let skipped =
        run.deviations().map(|deviation| (deviation.line, with_fix(run, deviation, lang)));
    let leaderless = failures_without_leader(run).map(|line| (line, author::no_leader(lang)));
    skipped.chain(leaderless).chain(refused_registrations(run, lang)).collect()
}

pub(super) fn with_fix(run: &Timeline, deviation: &Deviation, lang: Lang) -> String {
    let notice = notices::deviation(run, deviation, lang);
    let fix = match deviation.kind {
        DeviationKind::CommandSkipped(Command::Start(broker), Refusal::AlreadyStopping(_)) => {
            return author::start_too_early(lang, Locale::of(lang, run.last()).id(broker));
        }
        DeviationKind::Overridden(_) => return notice,
        DeviationKind::CommandSkipped(..) => author::fix_command(lang),
        DeviationKind::UnfilledRole(_) => author::fix_broker(lang),
        DeviationKind::WaitGivenUp { .. } => author::fix_wait(lang),
    };
    format!("{notice} {fix}")
}

/// The lines with a failed condition on the log of a leader that the partition did not have.
fn failures_without_leader(run: &Timeline) -> impl Iterator<Item = u32> {
    let has_failed = |line| {
        matches!(run.script_end(), ScriptEnd::Stuck { line: stuck, .. } if *stuck == line)
            || run
                .expectations()
                .iter()
                .any(|expectation| expectation.line == line && expectation.held == Held::No)
    };
    run.executed().iter().filter(move |executed| has_failed(executed.line)).filter_map(|executed| {
        let (Action::Expect(condition) | Action::Until(condition)) = &executed.action else {
            return None;
        };
        let state = run.state_at(executed.position);
        condition.parts().into_iter().find_map(|part| {
            let (Claim::Kept(record) | Claim::Visible(record)) = &part.claim else { return None };
            let partition = state.ledger().batch(state.ledger().by_name(&record.batch)?).partition;
            state.acting_leader(partition).is_none().then_some(executed.line)
        })
    })
}

/// The lines that start a broker within its previous ZooKeeper session, if that broker never returns.
fn refused_registrations(run: &Timeline, lang: Lang) -> impl Iterator<Item = (u32, String)> {
    run.events().filter(|_| run.last().kafka().uses_zookeeper()).filter_map(move |event| {
        let Fact::RegistrationRefused { broker, .. } = event.fact else { return None };
        let last_start = run.executed().iter().rfind(|executed| {
            matches!(executed.action.command(), Some(Command::Start(id) | Command::Restart(id, _)) if *id == broker)
        })?;
        (last_start.position <= run.position_of(event.id)?).then(|| (last_start.line, author::zookeeper_session(lang, Locale::of(lang, run.last()).id(broker))))
    })
}

/// The commands with roles that did nothing in any of these runs. After `stop if`, a line can be left out on purpose.
pub(super) fn lines_without_effect(runs: &[&Timeline]) -> impl Iterator<Item = u32> {
    let script = runs.first().map_or(&[][..], |run| run.model().script());
    let commands = script.iter().filter(|statement| {
        let (Action::Template(template) | Action::OnTarget(template)) = &statement.action else {
            return false;
        };
        matches!(
            template.kind,
            TemplateKind::Action(Action::Command(_))
                | TemplateKind::Isolate
                | TemplateKind::Reconnect
        )
    });
    commands.filter_map(|statement| {
        let applies = |run: &&Timeline| {
            statement
                .is_for(run.last().generation(), &run.model().effective_settings(run.settings()))
        };
        let mut executed = runs.iter().flat_map(|run| run.executed());
        let is_explained = executed.any(|done| {
            done.line == statement.line
                || done.line < statement.line && matches!(done.action, Action::StopIf(_))
        });
        (runs.iter().any(applies) && !is_explained).then_some(statement.line)
    })
}
