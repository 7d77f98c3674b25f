//! Every output says the same about a run, and about two runs: figures, `run`, `compare`, the tables and the page.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Details, Harm, Severity, Status};
use highwater_assessment::changed::Change;
use highwater_assessment::compare::{Columns, side_by_side};
use highwater_assessment::comparison::Comparison;
use highwater_assessment::{Moment, plain};
use highwater_figure::{ComparedTakes, Figure};
use highwater_messages::Lang::En;
use highwater_scenario::failures::Failure;
use highwater_scenario::{Settings, Timeline, library};
use highwater_storyboard::label::CellLabel;
use highwater_test_support::{at_least, in_turn, sample};

const CHANGES: [&str; 8] =
    ["rf=1", "rf=4", "min=1", "min=3", "unclean=on", "acks=1", "min=3&acks=1", "rf=2&unclean=on"];

/// What a reader takes from a text about two runs: whether they can be compared, differ, and have a gain and a cost.
fn reading(text: &str) -> [bool; 4] {
    let has = |lead: &str| text.contains(lead) && !text.contains(&format!("{lead} none in this"));
    [!text.contains("be compared"), text.contains("Gain:"), has("Gain:"), has("Cost:")]
}

/// The names of the checks that fail for two runs. The figure's result is also that of the page.
fn disagreements(shown: &ComparedTakes) -> Vec<&'static str> {
    let (of_figure, caption) =
        (shown.result.comparison().unwrap(), shown.now.text(shown.result_scene, En));
    let scenario = shown.now.timeline().model();
    let settings = [&shown.before, &shown.now].map(|take| *take.timeline().settings());
    let [before, now] =
        settings.map(|settings| Timeline::run(Rc::clone(scenario), settings).unwrap());
    let [old_cell, cell] = settings.map(|settings| Assessment::play(scenario, settings).unwrap());
    let (of_table, swapped) =
        (Comparison::new(&old_cell, &cell), Comparison::new(&cell, &old_cell));
    let headline = Change::new(&before, &now).headline(En);
    let moment = Moment { timeline: &now, position: now.len(), lang: En };
    let column = plain::write(&side_by_side(moment, &[Settings::NONE], &mut Columns::default()));
    let severity = CellLabel::of(&cell, En).severity;
    let (gain, cost) = headline.split_once("Cost:").unwrap_or_default();
    let names = |text: &str, measures: Vec<_>| {
        measures.into_iter().all(|measure| {
            text.contains(&Comparison::of_runs(&before, &now).describe(
                measure,
                Details::default(),
                En,
            ))
        })
    };
    let judgement = |comparison: &Comparison| {
        (comparison.not_comparable, comparison.gains(), comparison.costs())
    };
    let checks = [
        ("a run without frames", cell == Assessment::of(&now)),
        ("harm in the figure", cell.status() == of_figure.now.status()),
        ("harm in compare", column.contains("All guarantees") == (cell.status() == Status::Clear)),
        ("green in the table", (severity == Severity::Good) == (cell.status() == Status::Clear)),
        (
            "red in the table",
            (severity == Severity::Loss) == (cell.status() == Status::Harmed(Harm::Records)),
        ),
        (
            "a loss in the caption",
            cell.outcome.lost == 0
                || ["lost", "lacks", "loses its"].iter().any(|word| caption.contains(word)),
        ),
        ("figure and run", reading(&caption) == reading(&headline)),
        ("direction in run", names(gain, of_figure.gains()) && names(cost, of_figure.costs())),
        ("figure and table", judgement(of_figure) == judgement(&of_table)),
        (
            "swapped runs",
            judgement(&of_table) == (swapped.not_comparable, swapped.costs(), swapped.gains()),
        ),
        (
            "a run beside itself",
            Comparison::new(&cell, &cell).differences.is_empty()
                && Comparison::new(&cell, &cell).risks().is_empty(),
        ),
    ];
    checks.into_iter().filter(|(_, holds)| !holds).map(|(name, _)| name).collect()
}

#[test]
fn all_outputs_agree_on_harm_comparability_and_direction() {
    let library = library::slugs().map(|slug| library::scenario(slug).unwrap());
    let failures =
        Failure::COMPARED.iter().chain(Failure::OTHERS).map(|failure| failure.scenario());
    let (mut pairs, mut wrong) = (0, Vec::new());
    let scenarios = sample(library.chain(failures).map(Rc::new));
    for (index, scenario) in scenarios.into_iter().enumerate() {
        for change in in_turn(index, 4, CHANGES) {
            let mut figure = Figure::with_release(Rc::clone(&scenario));
            figure.move_control(Settings::read(change).unwrap(), En);
            let Some(shown) = figure.comparison() else { continue };
            pairs += 1;
            wrong.extend(
                disagreements(shown)
                    .into_iter()
                    .map(|check| format!("{} {change}: {check}", scenario.slug())),
            );
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(pairs > at_least(500 / 2), "{pairs}");
}
