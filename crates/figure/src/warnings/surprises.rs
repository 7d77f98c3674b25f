//! Lines that play as they are written, but rarely as their author means them.

use highwater_engine::event::{ElectedFrom, Fact};
use highwater_engine::{Command, Node};
use highwater_messages::{Lang, Locale, author};
use highwater_scenario::captions::value_name;
use highwater_scenario::roles::TemplateKind;
use highwater_scenario::run::Executed;
use highwater_scenario::{Action, Timeline};

use crate::Take;

pub(super) fn of_take(take: &Take, lang: Lang) -> Vec<(u32, String)> {
    let run = take.timeline();
    let mut warnings = Vec::from_iter(
        run.executed()
            .iter()
            .filter_map(|executed| Some((executed.line, ignored(take, executed, lang)?))),
    );
    warnings.extend(take.edits.unmatched.iter().map(|line| (*line, author::no_moment(lang))));
    // Whether a consumer has started, and whether the last action was a write, since the last caption.
    let (mut has_new_consumer, mut is_after_write) = (false, false);
    let settings = run.model().effective_settings(run.settings());
    for statement in run
        .model()
        .script()
        .iter()
        .filter(|statement| statement.is_for(run.last().generation(), &settings))
    {
        let (line, action) = (statement.line, &statement.action);
        let is_consume =
            matches!(action.command(), Some(Command::Consume(..) | Command::ConsumeInRack(..)));
        let message = match action {
            _ if is_consume && has_new_consumer && run.captions().next().is_some() => {
                Some(author::replaced_consumer(lang))
            }
            _ if is_after_write
                && action.caption().is_some()
                && !introduces_question(run, line) =>
            {
                Some(author::not_sent(lang))
            }
            Action::Say(text) => {
                value_name(text, run.model()).map(|name| author::unfilled_value(lang, name))
            }
            Action::Template(template) if template.kind == TemplateKind::Reconnect => {
                still_isolated(run, line, lang)
            }
            _ => None,
        };
        warnings.extend(message.map(|message| (line, message)));
        has_new_consumer = is_consume || has_new_consumer && action.caption().is_none();
        is_after_write = matches!(action.command(), Some(Command::Produce(_)));
    }
    warnings
}

/// A question that no scene asks, or an election that is refused for every partition and that no caption explains.
fn ignored(take: &Take, executed: &Executed, lang: Lang) -> Option<String> {
    let run = take.timeline();
    if let Action::Predict(subject) = &executed.action {
        let mut asked = (0..take.scenes().len()).filter_map(|scene| take.prediction(scene));
        let is_asked = asked.any(|question| {
            question.position == executed.position && *question.subject == *subject
        });
        return (!is_asked && take.is_whole()).then(|| author::not_asked(lang));
    }
    executed.action.command()?;
    let refusals = run.events_at(executed.position).iter().map(|event| match event.fact {
        Fact::ElectionRefused { error, .. } => Some(error),
        _ => None,
    });
    let error = refusals.reduce(Option::and)??.to_string();
    let is_named = run.narrations().any(|(_, text)| text.english().contains(&error));
    (!is_named).then(|| author::election_refused(lang, error))
}

/// A caption before a `predict` says what is about to happen.
fn introduces_question(run: &Timeline, line: u32) -> bool {
    let next = run.executed().iter().find(|executed| executed.line > line);
    next.is_some_and(|executed| matches!(executed.action, Action::Predict(_)))
}

/// After a failover, `reconnect leader` names the new leader, and restores only its link to the isolated broker.
fn still_isolated(run: &Timeline, line: u32, lang: Lang) -> Option<String> {
    let mut executed = run.executed().iter().filter(|executed| executed.line == line);
    let only = executed.next().filter(|_| executed.next().is_none())?;
    let Command::HealLink(_, other @ Node::Broker(broker)) = *only.action.command()? else {
        return None;
    };
    run.state_at(only.position)
        .is_cut(other, Node::Controller)
        .then(|| author::still_isolated(lang, Locale::of(lang, run.last()).id(broker)))
}

/// Whether a consumer without a committed offset starts after records that it never processes.
pub(super) fn skips_by_reset(run: &Timeline) -> bool {
    let mut committed = Vec::new();
    let starts_late = run.events().any(|event| match event.fact {
        Fact::OffsetCommitted { partition, .. } => {
            committed.push(partition);
            false
        }
        Fact::ReadsOn { partition, from, .. } => from.0 > 0 && !committed.contains(&partition),
        _ => false,
    });
    starts_late && run.outcome().unprocessed > 0
}

/// Whether one of two versions elects uncleanly, which the default of the other forbids.
pub(super) fn differs_by_unclean_default([first, second]: [&Timeline; 2]) -> bool {
    first.last().initial_kafka() != second.last().initial_kafka()
        && first.events().chain(second.events()).any(|event| {
            let Fact::LeaderElected { partition, from: ElectedFrom::AnyReplica, .. } = event.fact
            else {
                return false;
            };
            first.last().unclean_election(partition) != second.last().unclean_election(partition)
        })
}
