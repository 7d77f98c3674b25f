//! Finds the smallest change of settings that helps, by playing the failures again.

use highwater_messages::Lang;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::sender;
use highwater_scenario::failures::FailureClass;

use crate::application::Application;
use crate::doubts::Cause;
use crate::outcomes::{Outcome, Runs, Verdict};
use crate::settings::*;
use crate::variants::{Player, Variant};

/// New values.
pub(crate) type Changes = Vec<(&'static Setting, String)>;

pub(crate) struct Improvement {
    /// None of them can be left out.
    pub(crate) changes: Changes,
    pub(crate) after: Variant,
}

/// The safer value of each setting that has one. Those that others can imply come first.
pub(crate) fn candidates(application: &Application) -> Changes {
    let settings = &application.settings;
    let (rf, min_isr) = (settings.number(REPLICATION_FACTOR), settings.number(MIN_ISR));
    let delivery_timeout = ClientLibrary::Java.defaults().delivery_timeout.unwrap_or_default();
    let all = [
        (IDEMPOTENCE, "true".to_owned(), !application.is_idempotent()),
        (
            DELIVERY_TIMEOUT,
            delivery_timeout.to_string(),
            settings.number(DELIVERY_TIMEOUT) < delivery_timeout,
        ),
        (RETRIES, UNLIMITED.to_owned(), settings.number(RETRIES) < 1_000),
        (
            MAX_IN_FLIGHT,
            sender::MAX_IN_FLIGHT.to_string(),
            settings.number(MAX_IN_FLIGHT) > sender::MAX_IN_FLIGHT as u64,
        ),
        (ACKS, "all".to_owned(), settings.text(ACKS) != "all"),
        (OFFSET_RESET, "earliest".to_owned(), settings.text(OFFSET_RESET) == "latest"),
        (
            AUTO_COMMIT,
            "false".to_owned(),
            settings.is_on(AUTO_COMMIT) && application.processing() == "inline",
        ),
        (UNCLEAN, "false".to_owned(), settings.is_on(UNCLEAN)),
        (MIN_ISR, (rf.max(3) - 1).to_string(), min_isr >= rf.max(3)),
        (MIN_ISR, "2".to_owned(), application.short_isr() == Some(1)),
        (REPLICATION_FACTOR, "3".to_owned(), rf < 3),
    ];
    let applies = |setting: &Setting| setting.side == Side::Topic || settings.has(setting.side);
    all.into_iter()
        .filter(|(setting, _, differs)| *differs && applies(setting))
        .map(|(it, value, _)| (it, value))
        .collect()
}

/// What can happen, the worst first; less is better. No setting prevents every unwritten or skipped record, so for those
/// the failures are counted. A row that is open in `before` does not count.
pub(crate) fn harm(variant: &Variant, before: &Variant) -> [usize; 5] {
    use Outcome::*;
    [Lost, NeverProcessed, WrittenTwice, NotWritten, ProcessedTwice].map(|outcome| {
        let count = variant.runs.showing(outcome).count();
        let is_open = before.doubts(outcome).next().is_some();
        match variant.simulated[outcome as usize] {
            _ if is_open => 0,
            Verdict::No | Verdict::NoClient => 0,
            _ if outcome == NotWritten => count,
            _ if outcome == NeverProcessed => count.max(1),
            _ => 1,
        }
    })
}

fn play(
    player: &Player<'_>,
    before: &Variant,
    changes: &[(&'static Setting, String)],
) -> Option<Variant> {
    player.play(before.application.changed(changes)?).ok()
}

/// The usual settings of a topic that the application's topic falls short of, with the disasters that still lose records then.
pub(crate) fn safer_topic(application: &Application) -> Option<(Changes, usize)> {
    let mut changes = candidates(application);
    changes.retain(|(setting, _)| setting.side == Side::Topic && *setting != MIN_ISR);
    changes.extend((application.settings.number(MIN_ISR) < 2).then(|| (MIN_ISR, "2".to_owned())));
    let changed = application.changed(&changes).filter(|_| !changes.is_empty())?;
    let runs = Runs::play(&*changed.scenario(Lang::En).ok()?, FailureClass::Disaster);
    Some((changes, runs.showing(Outcome::Lost).count()))
}

fn without(changes: &Changes, setting: &Setting) -> Changes {
    changes.iter().filter(|(other, _)| *other != setting).cloned().collect()
}

impl Improvement {
    /// Makes every change, and takes back each one that does not help.
    pub(crate) fn find(player: &Player<'_>, before: &Variant) -> Option<Improvement> {
        let (mut changes, harm) =
            (candidates(&before.application), |it: &Variant| harm(it, before));
        // The code would override a change of a setting that it sets itself.
        let doubts = &before.application.settings.doubts;
        changes.retain(|(setting, _)| {
            !doubts.iter().any(|it| !it.is_key && it.cause == Cause::Setting(setting))
        });
        let mut best =
            Improvement { after: play(player, before, &changes)?, changes: changes.clone() };
        // Taking back one change can make an earlier one unnecessary.
        for (setting, _) in changes.iter().chain(&changes) {
            let fewer = without(&best.changes, setting);
            if fewer.len() < best.changes.len()
                && let Some(after) =
                    play(player, before, &fewer).filter(|it| harm(it) <= harm(&best.after))
            {
                best = Improvement { changes: fewer, after };
            }
        }
        (harm(&best.after) < harm(before)).then_some(best)
    }

    /// The changed settings without which an outcome would still happen in a failure.
    pub(crate) fn causes(
        &self,
        player: &Player<'_>,
        before: &Variant,
        outcome: Outcome,
        failure: &str,
    ) -> Vec<&'static Setting> {
        let happens =
            |variant: &Variant| variant.runs.showing(outcome).any(|it| it.id.name == failure);
        let is_needed = |setting: &&Setting| {
            // If the client would not start without that one change, all of its changes are taken back.
            let of_others = Changes::from_iter(
                self.changes.iter().filter(|(it, _)| it.side != setting.side).cloned(),
            );
            play(player, before, &without(&self.changes, setting))
                .or_else(|| play(player, before, &of_others))
                .is_none_or(|it| happens(&it))
        };
        let settings = self.changes.iter().map(|(setting, _)| *setting);
        settings.filter(|_| !happens(&self.after)).filter(is_needed).collect()
    }
}
