//! The actions for clients and controllers.

use std::rc::Rc;

use highwater_messages::Lang;
use highwater_playground::actions::client_menu;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Timeline, history};

#[test]
fn each_action_is_offered_where_it_applies_and_replays_in_the_grid() {
    let text = "scenario x\ncluster brokers=3 controllers=3 broker.rack=a,b generation=elr
        topic t rf=3\ngroup consumers=1\nstop c3 crash\nwait 10s";
    let play = |text: &str| {
        Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::NONE).unwrap()
    };
    let mut run = play(text);
    for (label, absent) in [
        ("Pause consumer 1", "Resume consumer 1"),
        ("Resume consumer 1", "Pause consumer 1"),
        ("Start the consumer in zone b", "Start the consumer in zone c"),
        ("Replace the disk of controller 3", "Replace the disk of controller 1"),
    ] {
        let actions = client_menu(run.last(), Lang::En);
        assert!(actions.iter().all(|item| item.label != absent), "{absent}");
        let item = actions.into_iter().find(|item| item.label == label).expect(label);
        let command = item.action.commands(run.last(), &Settings::NONE).remove(0);
        run.act(run.len(), command).unwrap();
    }
    let replayed = play(&history::write(text, &run).unwrap());
    assert_eq!(replayed.last().events_digest(), run.last().events_digest());
}
