//! The texts that an answer's buttons carry.

use highwater_assessment::{event_asked, why_event};
use highwater_explorer::kafka::Guard;
use highwater_explorer::map::Measure;
use highwater_queries::SearchButton;

#[test]
fn a_search_button_round_trips() {
    let cells = Measure::ALL.into_iter().flat_map(|measure| {
        ["", "gen=hw&rf=2"].map(|settings| SearchButton::Cell { measure, settings })
    });
    let guards = Guard::ALL
        .into_iter()
        .flat_map(|guard| [true, false].map(|is_on| SearchButton::Guard { guard, is_on }));
    for button in cells.chain(guards) {
        assert_eq!(SearchButton::read(&button.write()), Some(button));
    }
}

#[test]
fn another_text_is_no_search_button() {
    for text in ["", "cell", "cell ", "cell none rf=2", "guard divergence-check", "run lose"] {
        assert_eq!(SearchButton::read(text), None, "{text}");
    }
}

#[test]
fn only_what_asks_why_an_event_happened_names_one() {
    assert_eq!(event_asked(&why_event(12)), Some("12"));
    assert_eq!(event_asked("why hw-1-0"), None);
}
