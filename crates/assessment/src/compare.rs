//! The same script under other settings, side by side at the same time.

mod columns;
mod facts;
mod picture;

use highwater_messages::{Label, Lang, assessment, generation, releases};
use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::{Scope, Setting};

use crate::comparison::{Comparison, NotComparable};
pub use columns::Columns;

use crate::document::{Answer, Block, Line, Row};
use crate::moment::Moment;
use columns::Column;

/// Generations that are worth a comparison, as questions.
const SUGGESTIONS: [&str; 3] = ["hw,elr", "hw,kip101,kip279,kip320", "kip320,strict,elr"];

/// Two to four columns, each at the moment's time (at their ends, if that is the run's end), with what
/// differs and the verdict so far. No settings at all stand for the run beside the version that is
/// furthest from it. `kept` holds the runs of the columns for the next question.
#[must_use]
pub fn side_by_side(moment: Moment<'_>, settings: &[Settings], kept: &mut Columns) -> Answer {
    let lang = moment.lang;
    let furthest =
        [Settings::default(), Settings::NONE.with_kafka(furthest(moment.cluster().kafka()))];
    let settings = if settings.is_empty() { &furthest } else { settings };
    let columns = kept.of(moment, settings);
    let mut blocks = Vec::new();
    let names: Vec<String> = columns
        .iter()
        .map(|column| column_name(moment.timeline.model(), &column.settings, lang))
        .collect();
    blocks.push(differences(moment, &columns, &names));
    blocks.extend(comparisons(moment, &columns, &names));
    blocks.push(Block::Columns(picture::figures(moment, &columns, &names)));
    if moment.cluster().kafka().release().is_some() {
        blocks.splice(..0, upgrade_choices(moment));
        blocks.push(release_choices(moment));
    } else {
        blocks.push(generation_choices(lang));
    }
    Answer { title: Label::Compare.text(lang).to_owned(), blocks, endangered: Vec::new() }
}

/// The gain and the cost of each further column against the first. They cover whole runs, so they stand only at the end.
fn comparisons(moment: Moment<'_>, columns: &[Column<'_>], names: &[String]) -> Vec<Block> {
    let (lang, actions) = (moment.lang, moment.timeline.user_actions().len());
    let compared = |(column, name): (&Column<'_>, &String)| {
        let result = if columns[0].done(actions) == column.done(actions) {
            Comparison::of_runs(columns[0].timeline()?, column.timeline()?).sentences(lang)
        } else {
            NotComparable::Incomplete.text(lang)
        };
        Some(Block::Text(Line::text(assessment::with_settings(lang, name, result))))
    };
    columns
        .iter()
        .zip(names)
        .skip(1)
        .filter(|_| columns::is_at_end(moment))
        .filter_map(compared)
        .collect()
}

/// This run beside each common release.
fn release_choices(moment: Moment<'_>) -> Block {
    let own = moment.cluster().kafka();
    let others = KafkaVersion::common().filter(|other| *other != own);
    Block::Choices(
        others.map(|it| (it.label(), format!("compare {},{}", own.name(), it.name()))).collect(),
    )
}

/// All failures under this release and a common one.
fn upgrade_choices(moment: Moment<'_>) -> [Block; 2] {
    let own = moment.cluster().kafka();
    let upgrades = KafkaVersion::common().filter(|other| *other != own).map(|other| {
        let is_older = (other.release(), other.mode()) < (own.release(), own.mode());
        let (old, new) = if is_older { (other, own) } else { (own, other) };
        (format!("{old} → {new}"), format!("upgrade {} {}", old.name(), new.name()))
    });
    [Block::Heading(releases::question(moment.lang)), Block::Choices(upgrades.collect())]
}

fn generation_choices(lang: Lang) -> Block {
    let choices = SUGGESTIONS.iter().map(|names| {
        let words = names.split(',').filter_map(Generation::by_name);
        let words: Vec<&str> = words.map(|known| generation::short(lang, known)).collect();
        (words.join(" · "), format!("compare {names}"))
    });
    Block::Choices(choices.collect())
}

/// The oldest generation or common release, or the newest for a run under that or an older one.
#[must_use]
pub fn furthest(own: KafkaVersion) -> KafkaVersion {
    if own.release().is_some() {
        let oldest =
            KafkaVersion::common().last().filter(|oldest| oldest.release() < own.release());
        return oldest.unwrap_or(KafkaVersion::latest());
    }
    let [oldest, .., newest] = Generation::ALL;
    if own.generation() == oldest { newest } else { oldest }.into()
}

/// The settings that a column stands for: its version, and what else is not the scenario's own.
#[must_use]
pub fn column_name(scenario: &Scenario, settings: &Settings, lang: Lang) -> String {
    let kafka = settings.kafka(scenario);
    let mut parts = vec![match kafka.release() {
        Some(_) => kafka.label(),
        None => generation::short(lang, kafka.generation()).to_owned(),
    }];
    for (setting, value) in settings.iter().filter(|(setting, _)| !setting.is_of_version()) {
        let row = setting.row();
        let value = if setting == Setting::UncleanElection {
            (value != 0).to_string()
        } else {
            row.write(value)
        };
        let site = if row.scope == Scope::Mirror { "mirror " } else { "" };
        parts.push(format!("{site}{}={value}", row.name));
    }
    parts.join(" · ")
}

/// What is not the same in every column, as a table; what differs from the first one is marked.
fn differences(moment: Moment<'_>, columns: &[Column<'_>], names: &[String]) -> Block {
    let lang = moment.lang;
    let rows: Vec<Row> = facts::rows(columns, moment.locale())
        .into_iter()
        .filter(|row| row.cells.iter().any(|cell| *cell != row.cells[0]))
        .map(|row| {
            let marked = |cell: &String| match *cell == row.cells[0] {
                true => Line::text(cell.clone()),
                false => Line::text(format!("≠ {cell}")),
            };
            let mut cells = vec![Line::text(row.name.clone())];
            cells.extend(row.cells.iter().map(marked));
            Row { cells, stands_out: row.loses }
        })
        .collect();
    if rows.is_empty() {
        return Block::Text(Label::NothingDiffers.text(lang).into());
    }
    let mut head = vec![Label::CompareRow.text(lang).to_owned()];
    head.extend(names.iter().cloned());
    Block::Table { name: Label::CompareTable.text(lang).to_owned(), head, rows }
}
