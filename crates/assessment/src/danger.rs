//! Which single fault, now, would lose an acknowledged record: the engine plays each.

mod fault;
mod injector;
mod repair;
mod told;
mod trial;
mod windows;

pub use fault::Fault;
pub use injector::FaultInjector;
pub use trial::{STEPS_MAX, Trial, Until, Writes, steps_max};
pub use windows::windows_with_progress;
pub use windows::{WINDOW_STEPS_MAX, Windows, windows};

use std::collections::BTreeSet;

use highwater_diagram::mark::Mark;
use highwater_messages::{Label, caption, danger as phrase};
use highwater_protocol::sorting::InsertAll;

use crate::document::{Answer, Block, Line, Piece, Row};
use crate::moment::Moment;
use told::FaultOutcome;

/// Every single fault that is possible at the moment, with what it would cost.
#[must_use]
pub fn danger(moment: Moment<'_>) -> Answer {
    let start = moment.cluster();
    let quiet = Trial::without_fault(&start);
    let outcome = |fault| FaultOutcome::of(moment, &quiet, fault);
    let outcomes: Vec<FaultOutcome> = Fault::possible(&start).into_iter().map(outcome).collect();
    let dangerous: Vec<&FaultOutcome> = outcomes.iter().filter(|o| o.is_dangerous()).collect();
    let mut endangered: Vec<u8> =
        dangerous.iter().filter_map(|o| o.fault.broker()).map(|broker| broker.0).collect();
    endangered.dedup();

    let mut blocks = summary(moment, &quiet, &outcomes);
    blocks.push(table(moment, &outcomes));
    blocks.extend(told::cards(&dangerous));
    blocks.push(Block::Text(phrase::how(moment.lang).into()));
    blocks.extend(unsettled(moment, &outcomes, steps_max(&start)));
    blocks.push(choices(moment, &endangered));
    Answer { title: Label::Danger.text(moment.lang).to_owned(), blocks, endangered }
}

/// What a reader should know first.
fn summary(moment: Moment<'_>, quiet: &Trial, outcomes: &[FaultOutcome]) -> Vec<Block> {
    let lang = moment.lang;
    let mut lines = Vec::new();
    let anyway = told::lost(moment, quiet);
    if !anyway.is_empty() {
        lines.push(match quiet.depends_on_order {
            true => phrase::anyway_by_order(lang, joined(&anyway)),
            false => phrase::anyway(lang, &joined(&anyway)),
        });
    }
    let dangerous = || outcomes.iter().filter(|outcome| outcome.is_dangerous());
    let is_undecided = quiet.is_undecided() || outcomes.iter().any(|outcome| outcome.is_undecided);
    match dangerous().min_by_key(|outcome| outcome.depends_on_order) {
        None if is_undecided => lines.push(phrase::undecided(lang)),
        None if !anyway.is_empty() => lines.push(phrase::no_more(lang).to_owned()),
        None => lines.push(phrase::none(lang, outcomes.len() as u32)),
        Some(first) if first.lost.is_empty() => lines.push(phrase::breaks(lang, &first.name)),
        Some(first) => lines.push(phrase::loses(lang, &first.name, &joined(&first.lost))),
    }
    let count = dangerous().count();
    if 1 < count {
        lines.push(phrase::count(lang, count as u32, outcomes.len() as u32));
    }
    let by_order = dangerous().filter(|outcome| outcome.depends_on_order);
    let by_order: Vec<String> = by_order.map(|outcome| outcome.name.clone()).collect();
    if !by_order.is_empty() {
        lines.push(phrase::by_order(lang, joined(&by_order)));
    }
    let mut leaderless: BTreeSet<_> = repair::leaderless(&quiet.end).insert_all();
    leaderless.extend(outcomes.iter().flat_map(|outcome| &outcome.leaderless));
    if !leaderless.is_empty() {
        let names = leaderless.into_iter().map(|id| quiet.end.config().partition_name(id));
        lines.push(phrase::leaderless(lang, joined(&names.collect::<Vec<_>>())));
    }
    lines.into_iter().map(|line| Block::Text(line.into())).collect()
}

fn table(moment: Moment<'_>, outcomes: &[FaultOutcome]) -> Block {
    let head = [Label::DangerFault, Label::DangerLost, Label::DangerWrites];
    let rows = outcomes.iter().map(|outcome| {
        let fault = match outcome.fault.broker() {
            Some(broker) => Line::marked(outcome.name.clone(), Mark::Broker(broker.0)),
            None => Line::text(outcome.name.clone()),
        };
        Row {
            cells: vec![fault, outcome.cost(moment.lang), outcome.writes.as_str().into()],
            stands_out: outcome.is_dangerous(),
        }
    });
    Block::Table {
        name: Label::DangerTable.text(moment.lang).to_owned(),
        head: head.iter().map(|label| label.text(moment.lang).to_owned()).collect(),
        rows: rows.collect(),
    }
}

/// Which faults did not come to rest: what they would do later is not known.
fn unsettled(moment: Moment<'_>, outcomes: &[FaultOutcome], steps: u32) -> Option<Block> {
    let names = outcomes.iter().filter(|outcome| !outcome.rested).map(|o| o.name.clone());
    let names: Vec<String> = names.collect();
    let line = (!names.is_empty()).then(|| phrase::unsettled(moment.lang, &joined(&names), steps));
    line.map(|line| Block::Text(line.into()))
}

fn choices(moment: Moment<'_>, endangered: &[u8]) -> Block {
    let locale = &moment.locale();
    let lang = moment.lang;
    let mut choices = vec![
        (Label::DangerWindows.text(lang).to_owned(), "windows".to_owned()),
        (Label::WholeCluster.text(lang).to_owned(), "inspect cluster".to_owned()),
    ];
    let brokers = endangered.iter();
    choices.extend(brokers.map(|id| {
        (locale.broker(*id), format!("inspect {}", Mark::Broker(*id).name(&locale.ids)))
    }));
    Block::Choices(choices)
}

/// The windows of the whole run, whatever the moment, as an answer.
#[must_use]
pub fn tell_windows(moment: Moment<'_>, found: &Windows) -> Answer {
    let lang = moment.lang;
    let time = |position| caption::time(lang, moment.timeline.time_at(position));
    let is_dangerous = |((from, _), fault): (&(usize, usize), &Fault)| {
        let state = moment.timeline.state_at(*from);
        Trial::play(&state, &Trial::without_fault(&state), *fault, Until::Broken).is_dangerous()
    };
    let dangerous: Vec<bool> = found.ranges.iter().zip(&found.examples).map(is_dangerous).collect();
    let undecided = dangerous.iter().filter(|is_dangerous| !**is_dangerous).count();
    let count = found.ranges.len() - undecided;
    let mut blocks = Vec::new();
    if 0 < count || undecided == 0 && moment.timeline.len() <= found.until {
        blocks.push(Block::Text(phrase::windows(lang, count as u32).into()));
    }
    if 0 < undecided {
        blocks.push(Block::Text(phrase::windows_undecided(lang).into()));
    }
    let seek = |position| Line(vec![Piece::Seek(time(position), position)]);
    let start = moment.cluster();
    let row = |(((from, to), fault), is_dangerous): ((&(usize, usize), &Fault), bool)| {
        let name = fault.name(&start, lang);
        let name = if is_dangerous { name } else { phrase::window_undecided(lang, name) };
        Row {
            cells: vec![seek(*from), seek(*to), name.into()],
            stands_out: (*from..=*to).contains(&moment.position),
        }
    };
    if !found.ranges.is_empty() {
        let head = [Label::WindowFrom, Label::WindowTo, Label::WindowFault];
        blocks.push(Block::Table {
            name: Label::DangerWindows.text(lang).to_owned(),
            head: head.iter().map(|label| label.text(lang).to_owned()).collect(),
            rows: found.ranges.iter().zip(&found.examples).zip(dangerous).map(row).collect(),
        });
    }
    blocks.push(Block::Text(phrase::windows_how(lang, found.steps).into()));
    if found.until < moment.timeline.len() {
        let line = phrase::windows_limit(lang, &time(found.until), found.steps_max);
        blocks.push(Block::Text(line.into()));
    }
    let ask = (Label::Danger.text(lang).to_owned(), "danger".to_owned());
    blocks.push(Block::Choices(vec![ask]));
    let title = Label::DangerWindows.text(lang).to_owned();
    Answer { title, blocks, endangered: Vec::new() }
}

fn joined(texts: &[String]) -> String {
    texts.join(", ")
}
