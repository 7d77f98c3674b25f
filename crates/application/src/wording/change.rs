//! What a change gains and costs.

use highwater_assessment::assessment::Measure;
use highwater_assessment::comparison::Comparison;
use highwater_messages::{Lang, my_app as words};

use crate::change::Improvement;
use crate::doubts::Cause;
use crate::outcomes::{Outcome, Verdict, Verdicts};
use crate::settings::*;
use crate::variants::Variant;

/// `proved` are the verdicts of the edited files, and `by_hand` the settings that the diff lacks.
pub(crate) fn change(
    before: &Variant,
    Improvement { changes, after }: &Improvement,
    proved: &Verdicts,
    by_hand: &[&Setting],
    lang: Lang,
) -> Vec<String> {
    let titles = |is_meant: &dyn Fn(Verdict, Verdict) -> bool| {
        let outcomes = Outcome::ALL
            .into_iter()
            .filter(|it| is_meant(before.verdicts[*it as usize], proved[*it as usize]));
        Outcome::titles(outcomes, lang)
    };
    let settings = &before.application.settings;
    let mut all = Vec::new();
    for (setting, value) in changes.iter().filter(|(setting, _)| by_hand.contains(setting)) {
        let (new, old) = (format!("{}={value}", setting.name), settings.values.get(setting));
        let in_code = settings.settled.iter().find(|it| it.cause == Cause::Setting(setting));
        match old.and_then(|it| it.resolved.as_ref()).map(|it| &it.source.place) {
            Some(place) if place.line > 0 && !settings.is_logged(setting.side) => {
                all.extend([
                    words::change_at(lang, new, place.text(lang)),
                    words::line_is_withheld(lang),
                ]);
            }
            _ if let Some(it) = in_code => {
                all.push(words::change_at(lang, new, it.place.text(lang)))
            }
            _ => all.push(words::change_in_application(lang, new)),
        }
    }
    all.extend(
        titles(&|old, new| old != Verdict::No && new == Verdict::No)
            .map(|it| words::prevents(lang, it)),
    );
    let is_hopeful = |it: &Outcome| {
        [before.verdicts, after.simulated, *proved].map(|all| all[*it as usize])
            == [Verdict::Yes, Verdict::No, Verdict::NotKnown]
    };
    all.extend(
        Outcome::titles(Outcome::ALL.into_iter().filter(is_hopeful), lang)
            .map(|it| words::prevents_unless(lang, it)),
    );
    let [old, new] =
        [before, after].map(|variant| variant.runs.showing(Outcome::NeverProcessed).count());
    all.extend((1..old).contains(&new).then(|| words::fewer_skips(lang, new, old)));
    let [old, new] =
        [before, after].map(|variant| variant.runs.showing(Outcome::NotWritten).count());
    all.extend((new < old).then(|| words::fewer_failed_writes(lang, new, old)));
    all.extend(titles(&|_, new| new == Verdict::Yes).map(|it| words::remains(lang, it)));

    let count = all.len();
    if let Some((old, new)) = before.runs.healthy().zip(after.runs.healthy()) {
        let differs = |measure| Comparison::new(old, new).differs_in(measure);
        let has_ack = before.application.settings.text(ACKS) != "0";
        let times = [new, old].map(|run| run.figure(Measure::AckTime, lang));
        all.extend(
            (differs(Measure::AckTime) && has_ack)
                .then(|| words::cost_ack_time(lang, &times[0], &times[1])),
        );
        all.extend(
            (differs(Measure::AckTime) && !has_ack).then(|| words::cost_first_ack(lang, &times[0])),
        );
        all.extend((differs(Measure::Storage) && before.application.short_isr().is_none()).then(
            || {
                words::cost_storage(
                    lang,
                    new.number(Measure::Storage),
                    old.number(Measure::Storage),
                )
            },
        ));
    }
    for (setting, _) in changes {
        let cost = match *setting {
            it if it == ACKS => words::cost_acks,
            it if it == RETRIES || it == DELIVERY_TIMEOUT => words::cost_retries,
            it if it == AUTO_COMMIT && !before.application.settings.has_container => {
                words::cost_commit
            }
            it if it == OFFSET_RESET => words::cost_earliest,
            it if it == MIN_ISR && before.application.short_isr() == Some(1) => words::cost_acks,
            it if it == MIN_ISR => words::cost_minimum,
            it if it == UNCLEAN => words::cost_unclean,
            _ => continue,
        };
        all.extend(Some(cost(lang)).filter(|cost| !all.contains(cost)));
    }
    all.extend((all.len() == count).then(|| words::no_cost(lang)));
    all
}
