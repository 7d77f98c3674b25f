//! An outage that only the return of the controllers has ended says so.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_messages::Lang::En;

use crate::load::play;

/// The outage of writes in words. Rack a has the leader, and with two racks also two of the three controllers.
fn outage(racks: &str, faults: &str) -> String {
    let run = play(&format!(
        "brokers=4 broker.rack={racks} controllers=3;topic t rf=4 min.insync.replicas=2;assign t = 0,1,2,3;\
         traffic 1/s;wait 6s;{faults};wait 30s"
    ));
    Assessment::of(&run).describe(Measure::WithoutWrites, En)
}

#[test]
fn writes_wait_for_the_zone_that_has_most_controllers() {
    for away in [30, 90] {
        let faults = format!("stop rack:a power-cut;wait {away}s;start rack:a");
        let (two, three) = (outage("a,b", &faults), outage("a,b,c", &faults));
        assert!(two.starts_with("writes stop until zone a returns ("), "{two}");
        assert!(three.starts_with("writes stop for "), "{three}");
    }
}

#[test]
fn controllers_are_not_named_if_something_else_ends_the_outage() {
    for faults in [
        "stop c1 crash;stop c2 crash;freeze 0;wait 20s;resume 0;wait 20s;start c1;start c2",
        "stop c1 crash;stop c2 crash;stop 0,1,2 crash;wait 40s;start c1;start c2;wait 30s;start 0,1,2",
    ] {
        let outage = outage("a,b", faults);
        assert!(!outage.contains("controllers"), "{faults}: {outage}");
    }
}
