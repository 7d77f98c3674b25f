//! Sliders in a figure.

use highwater_figure::Figure;
use highwater_messages::Lang;
use highwater_scenario::Settings;
use highwater_scenario::block::Reference;
use highwater_scenario::library;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_test_support::sample;

fn settings(text: &str) -> Settings {
    Settings::read(text).unwrap()
}

#[test]
fn a_slider_keeps_the_selected_side_and_the_other_sliders() {
    for text in sample(library::slugs()).into_iter().map(|slug| library::text(slug).unwrap()) {
        let mut figure = Figure::parse(&text, Settings::NONE).unwrap();
        figure.choose(1);
        let current = |figure: &Figure| {
            figure.model().effective_settings(figure.take().unwrap().timeline().settings())
        };
        let mut expected = current(&figure);
        for changed in ["rf=4", "min=3", "unclean=on", "min=1", "unclean=off"].map(settings) {
            figure.change_settings(changed, Lang::En).unwrap();
            expected = changed.over(&expected);
            assert_eq!(current(&figure), expected, "{}", figure.model().slug());
        }
    }
}

#[test]
fn a_block_that_names_a_library_figure_keeps_its_side_until_a_control_leaves_it() {
    let (block, library) =
        ("scenario acks-min-isr\ncontrols min", library::text("acks-min-isr").unwrap());
    let open = |text: &str| {
        Figure::parse(&Reference::read(text).unwrap().resolve(&library), Settings::NONE).unwrap()
    };
    let mut figure = open(block);
    let (own, minimum) = (figure.side(), figure.played_values(Setting::MinInsyncReplicas));
    figure.choose(1 - own);
    let text = figure.text_on_side(block);
    let mut figure = open(&text);
    assert_eq!((figure.side(), text.lines().count()), (1 - own, 3));

    figure.move_control(settings(&format!("min={}", minimum[0])), Lang::En);
    assert_eq!(figure.played_values(Setting::MinInsyncReplicas), minimum);
    assert_eq!(figure.text_on_side(&text), block);
}

#[test]
fn the_controls_statement_changes_nothing_but_the_controls() {
    let text =
        |line| format!("scenario a\n{line}\ncluster brokers=3 generation=elr\ntopic t rf=3\n");
    let scenario = Scenario::parse(&text("controls rf, min.insync.replicas unclean")).unwrap();
    let all = [Setting::ReplicationFactor, Setting::MinInsyncReplicas, Setting::UncleanElection];
    assert_eq!(scenario.controls(), all);
    assert_eq!(Scenario::parse(&scenario.to_string()).unwrap().controls(), all);
    assert!(scenario.is_free_play());

    let error = &Scenario::parse(&text("controls rf,unclen")).unwrap_err()[0];
    assert_eq!((error.line, error.column, error.suggestion.as_deref()), (2, 13, Some("unclean")));
}
