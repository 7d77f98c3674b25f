//! Sliders in a figure.

use highwater_figure::Figure;
use highwater_phrase::Lang;
use highwater_scenario::{Control, Overrides, format, library, parse};

fn settings(text: &str) -> Overrides {
    Overrides::read(text).unwrap()
}

#[test]
fn a_slider_keeps_the_selected_side_and_the_other_sliders() {
    for text in library::slugs().map(|slug| library::text(slug).unwrap()) {
        let mut figure = Figure::open(&text, Overrides::NONE).unwrap();
        figure.choose(1);
        let current = |figure: &Figure| {
            figure.scenario().settings(figure.take().unwrap().timeline().overrides())
        };
        let mut expected = current(&figure);
        for changed in ["rf=4", "min=3", "unclean=on", "min=1", "unclean=off"].map(settings) {
            figure.reconfigure(changed, Lang::En).unwrap();
            expected = changed.over(&expected);
            assert_eq!(current(&figure), expected, "{}", figure.scenario().slug);
        }
    }
}

#[test]
fn the_controls_statement_changes_nothing_but_the_controls() {
    let text =
        |line| format!("scenario a\n{line}\ncluster brokers=3 generation=elr\ntopic t rf=3\n");
    let scenario = parse(&text("controls rf, min.insync.replicas unclean")).unwrap();
    let all = [Control::ReplicationFactor, Control::MinInsyncReplicas, Control::Unclean];
    assert_eq!(scenario.controls(), all);
    assert_eq!(parse(&format(&scenario)).unwrap().controls(), all);
    assert!(scenario.is_free_play());

    let error = &parse(&text("controls rf,unclen")).unwrap_err()[0];
    assert_eq!((error.line, error.column, error.suggestion.as_deref()), (2, 13, Some("unclean")));
}
