//! Any bytes as what a link says of a run: what the fuzz target does, and the tests with every seed.
//!
//! It panics where a promise of links is broken.

use std::rc::Rc;

use highwater_scenario::Settings;
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;
use highwater_scenario::parse::is_control;
use highwater_scenario::{Deed, DeedAct, Timeline};

/// Topics, partitions that come later, and names that deeds may meet.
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

/// A link without a name, or a line of settings, then deeds: what is read can be written and read again, and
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
        let (deeds, _) = scenario.parse_deeds(acts.trim_end_matches('\n'));
        check_deeds(&scenario, &deeds);
        let scenario = Rc::new(scenario);
        let mut timeline = Timeline::run(Rc::clone(&scenario), overrides).expect("a cluster");
        timeline.repeat(short(&deeds));
        check_deeds(&scenario, timeline.deeds());
    }
}

fn check_deeds(scenario: &Scenario, deeds: &[Deed]) {
    let written = scenario.format_deeds(deeds);
    assert!(!written.contains(|c| c == ' ' || is_control(c)), "{written:?}");
    assert_eq!(scenario.parse_deeds(&written), (deeds.to_vec(), ""), "{written}");
}

/// The first deeds, as far as they take little time.
fn short(deeds: &[Deed]) -> &[Deed] {
    let mut waited = 0;
    let length = deeds.iter().take(12).take_while(|deed| {
        waited += match &deed.act {
            DeedAct::Advance(ms) => *ms,
            DeedAct::Command(_) => 1_000,
        };
        waited <= 60_000
    });
    &deeds[..length.count()]
}
