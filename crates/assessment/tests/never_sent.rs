//! A comparison says what the earlier amount of unsent writes was an amount of.

use highwater_assessment::comparison::Comparison;
use highwater_messages::Lang::En;

use crate::load::play;

#[test]
fn the_writes_that_were_never_sent_before_are_called_that() {
    for rate in ["10MB/s", "10000/s"] {
        let [before, now] = [false, true].map(|waits| {
            play(&format!(
                "brokers=3 source.waits={waits};topic t rf=3 min.insync.replicas=2;traffic {rate};\
                 wait 10s;stop 1,2 crash;wait 30s;start 1,2;wait 60s"
            ))
        });
        let said = Comparison::of_runs(&before, &now).sentences(En);
        let (_, earlier) = said.split_once("every write is sent (before: ").expect(&said);
        assert!(earlier.split(')').next().unwrap().ends_with(" never sent"), "{said}");
    }
}
