//! Labels and hints that depend on a fault.

use std::rc::Rc;

use highwater_engine::{Cluster, PartitionId};
use highwater_messages::Lang;
use highwater_playground::charts::latency_label;
use highwater_playground::operations::Operations;
use highwater_protocol::BrokerId;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

fn after(fault: &str) -> Cluster {
    let text = format!(
        "scenario s\ncluster kafka=4.4 brokers=3\ntopic t rf=3 min=2\ntraffic 1/s\nwait 5500ms\n{fault}\nwait 20s"
    );
    Timeline::run(Rc::new(Scenario::parse(&text).unwrap()), Settings::NONE).unwrap().last().clone()
}

#[test]
fn the_chart_gives_no_old_ack_time_while_writes_wait() {
    assert_eq!(
        ["stop 2 crash", "stop all crash"].map(|it| latency_label(&after(it), Lang::En)),
        ["45 ms", "waiting"]
    );
}

#[test]
fn operations_warn_of_a_broker_that_is_down() {
    for (fault, warns) in [("", false), ("stop 2 crash", true)] {
        let operations =
            Operations { cluster: &after(fault), partition: PartitionId(0), lang: Lang::En };
        let reassignment = operations.reassignment([1, 2].map(BrokerId).into_iter().collect());
        assert_eq!(reassignment[0].hint.contains("broker 2, which appears to be down"), warns);
        assert_eq!(operations.settings(1)[0].hint.contains("empties the ELR"), warns);
    }
}
