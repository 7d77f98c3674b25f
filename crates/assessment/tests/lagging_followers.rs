//! What is said about a loss whose followers were slower than the writes.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_assessment::{narration, remarks};
use highwater_messages::Lang::En;
use highwater_messages::grouped;
use highwater_scenario::Timeline;

use crate::load::play;

fn crash_of_a_distant_leader(socket_buffer: &str) -> Timeline {
    play(&format!(
        "brokers=3;set network.delay.ms=1;set replica.socket.receive.buffer.bytes={socket_buffer};topic t rf=3;\
         slow 0 20ms;traffic 10000/s acks=1;wait 20s;stop 0 crash;wait 15s;traffic off;wait 5s"
    ))
}

#[test]
fn the_step_of_a_loss_has_its_whole_amount() {
    let run = crash_of_a_distant_leader("65536");
    let lost = Assessment::of(&run).number(Measure::Lost);
    assert!(lost > 100_000, "{lost}");
    let amount = format!(" {} records", grouped(lost));
    for (id, _) in run.last().verdicts() {
        let position = run.position_of(*id).unwrap();
        let of_event = narration::sentence(&run, run.event(*id).unwrap(), En).what;
        let of_step = narration::between(&run, position - 1, position, En);
        assert!(of_event.contains(&amount) && of_step.contains(&amount), "{of_event} {of_step}");
    }
}

#[test]
fn a_loss_names_the_limit_that_kept_the_new_leader_behind() {
    let remark =
        |socket_buffer| remarks::lag_before_loss(&crash_of_a_distant_leader(socket_buffer), En);
    let lag = remark("65536").unwrap();
    assert!(lag.starts_with("Before the fault, broker 1 was already"), "{lag}");
    assert!(lag.contains("replica.socket.receive.buffer.bytes"), "{lag}");
    assert_eq!(remark("-1"), None);
}
