//! Any bytes as what a link says of a run: what the fuzz target does, and the tests with every seed.
//!
//! It panics where a promise of links is broken.

use std::rc::Rc;

use highwater_scenario::Settings;
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;
use highwater_scenario::parse::is_control;
use highwater_scenario::{Place, Timeline, UserAction, UserActionKind};

/// Topics, partitions that come later, and names that actions may meet.
const GROWING: &str = "\
scenario growing
cluster brokers=1,5,7 generation=kip320
topic orders rf=2 min.insync.replicas=2
topic events partitions=2 rf=3
assign events-1 = 7,1,5
preload orders-0 name=m records=2 epoch=5
produce n tx=t1 to events-1
grow events to=3
until quiet
";

/// A link without a name, or a line of settings, then actions: what is read can be written and read again, and
/// is done where it is short.
pub(crate) fn any(data: &[u8]) {
    let text = String::from_utf8_lossy(data);
    let (settings, acts) = text.split_once('\n').unwrap_or((&text, ""));
    let link = Link { notes: Vec::new(), ..Link::read(&format!("?{settings}")) };
    assert_eq!(Link::read(&link.write()), link);
    let overrides = link.settings;
    assert_eq!(Settings::read(&overrides.write()), Ok(overrides));

    let growing = Scenario::parse(GROWING).expect("it can be read");
    for scenario in [Scenario::free_play(3, 3), growing] {
        let (actions, _) = scenario.parse_user_actions(acts.trim_end_matches('\n'));
        let scenario = Rc::new(scenario);
        let mut timeline = Timeline::run(Rc::clone(&scenario), overrides).expect("a cluster");
        timeline.repeat(short(&actions));
        check_actions(&scenario, timeline.user_actions());
    }
}

fn check_actions(scenario: &Scenario, actions: &[UserAction]) {
    let written = scenario.format_user_actions(actions);
    assert!(!written.contains(|c| c == ' ' || is_control(c)), "{written:?}");
    assert_eq!(
        scenario.parse_user_actions(&written),
        (actions.iter().map(UserAction::to_repeat).collect(), ""),
        "{written}"
    );
}

/// The first actions, as far as they take little time.
fn short(actions: &[(Place, UserActionKind)]) -> &[(Place, UserActionKind)] {
    let mut waited = 0;
    let length = actions.iter().take(12).take_while(|(place, kind)| {
        waited += match kind {
            UserActionKind::Advance(ms) => *ms,
            UserActionKind::Command(_) => 1_000,
        };
        waited <= 60_000 && place.time().is_none_or(|time| time <= 60_000)
    });
    &actions[..length.count()]
}
