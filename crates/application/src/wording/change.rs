//! What a change gains and costs.

use highwater_assessment::assessment::Measure;
use highwater_assessment::comparison::Comparison;
use highwater_messages::{Lang, my_app as words};

use crate::change::Improvement;
use crate::outcomes::{Outcome, Verdict};
use crate::settings::*;
use crate::variants::Variant;

pub(crate) fn change(
    before: &Variant,
    Improvement { changes, after }: &Improvement,
    lang: Lang,
) -> Vec<String> {
    let titles = |is_meant: &dyn Fn(Verdict, Verdict) -> bool| {
        let outcomes = Outcome::ALL
            .into_iter()
            .filter(|it| is_meant(before.verdicts[*it as usize], after.verdicts[*it as usize]));
        Outcome::titles(outcomes, lang)
    };
    let settings = &before.application.settings;
    let logged = changes.iter().filter(|(setting, _)| settings.is_logged(setting.side));
    let logged = Vec::from_iter(logged.map(|(setting, value)| format!("{}={value}", setting.name)));
    let mut all =
        Vec::from_iter((!logged.is_empty()).then(|| words::change_of_log(lang, logged.join(", "))));
    all.extend(
        titles(&|old, new| old != Verdict::No && new == Verdict::No)
            .map(|it| words::prevents(lang, it)),
    );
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
        all.extend(differs(Measure::Storage).then(|| {
            words::cost_storage(lang, new.number(Measure::Storage), old.number(Measure::Storage))
        }));
    }
    for (setting, _) in changes {
        let cost = match *setting {
            it if it == ACKS => words::cost_acks,
            it if it == RETRIES || it == DELIVERY_TIMEOUT => words::cost_retries,
            it if it == AUTO_COMMIT && !before.application.settings.has_container => {
                words::cost_commit
            }
            it if it == OFFSET_RESET => words::cost_earliest,
            it if it == MIN_ISR => words::cost_minimum,
            it if it == UNCLEAN => words::cost_unclean,
            _ => continue,
        };
        all.extend(Some(cost(lang)).filter(|cost| !all.contains(cost)));
    }
    all.extend((all.len() == count).then(|| words::no_cost(lang)));
    all
}
