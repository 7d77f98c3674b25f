//! The serde form of the messages.

use highwater_explorer::kafka::Forbidden;
use highwater_explorer::map::MapBounds;
use highwater_queries::answers::Request;
use highwater_queries::explorer::Search;
use serde_json::{from_value, json, to_value};

#[test]
fn a_search_of_every_cell_round_trips() {
    for place in MapBounds::DEFAULT.places() {
        for question in Forbidden::ALL {
            let search = Search::Question { place, question, faults: 2 };
            assert_eq!(from_value::<Search>(to_value(search).unwrap()).unwrap(), search);
        }
    }
}

#[test]
fn an_unknown_language_is_an_error() {
    let request = json!({ "Check": { "lang": "fr", "scenario": "" } });
    assert_eq!(from_value::<Request>(request).unwrap_err().to_string(), "unknown language `fr`");
}
