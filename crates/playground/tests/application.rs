//! The failures of an application, as "Watch it" opens them.

use std::fmt::Write;

use expect_test::expect;
use highwater_messages::Lang::En;
use highwater_playground::intent::Intent;
use highwater_scenario::failures::Failure;
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::model::Scenario;

use crate::intents::open;

const SETUP: &str = "scenario my-application
cluster brokers=3 kafka=4.4
own-cluster
topic orders rf=3 min.insync.replicas=2
group orders consumers=1 commit=after skip-failed=true each=100ms retries=9
idempotence off
traffic 1/s acks=1
wait 3500ms
";

#[test]
fn each_failure_of_an_application_has_moments_a_result_and_a_cause() {
    let (setup, mut told) = (Scenario::parse(SETUP).unwrap(), String::new());
    for failure in Failure::of_application() {
        let text = Some(failure.on(&setup).to_string().into());
        let link = Link { slug: OWN_TEXT.into(), text, ..Link::default() };
        let mut store = open(&link.write(), []);
        writeln!(told, "{}", failure.name).unwrap();
        for moment in store.moments().expect(failure.name).before_result() {
            let sentence = moment.now.sentence(store.timeline(), En);
            writeln!(told, "  {}: {sentence}", moment.title(En)).unwrap();
        }
        for line in store.result().unwrap().lines(En) {
            writeln!(told, "  {} {}", line.lead, line.text).unwrap();
        }
        store.apply(Intent::ShowCause);
        writeln!(told, "  {}", store.shown_cause().unwrap_or_default()).unwrap();
    }
    expect![[r#"
        ack-is-lost
          Fault: The link between broker 0 and the producer went down. #E is written, but no ack reaches the producer.
          Write #E: #E is written, but no ack reaches the producer.
          Maintenance: Broker 0 stops for maintenance. The producer still has #E.
          No record is lost. 
          Writes go on; 1 record is written twice; 1 record is processed twice. 
          Idempotence needs acks=all, so the leader appended the retry of #E again.
        producer-crashes
          Start: Enough replicas are in sync.
          Fault: The producer crashed.
          No record is lost. 
          1 write fails. 
          The producer crashed, and its buffer was lost with the writes that had no ack yet.
        consumer-crashes
          Fault: Consumer 1 crashed.
          Fault: The link between broker 2 and consumer 1 went down.
          Fault: Consumer 1 crashed.
          No record is lost. 
          Writes go on; 1 record is processed twice; records wait up to 54 s for the group, which then catches up. 
          Consumer 1 crashed before it committed the offset of #BW, so the group read it again.
        consumer-is-deployed
          Fault: Consumer 1 was closed.
          No record is lost. 
          Writes go on. 
          No single decision explains this result. No record is lost.
        poll-is-late
          : Each record now takes consumer 1 310,000 ms longer.
          : Consumer 1 left the group: it took too long to poll again.
          : The group rebalanced.
          : Consumer 1 has now processed offset 7 2 times.
          No record is lost. 
          Writes go on; 1 record is processed twice; records wait up to 5 min for the group, which then catches up. 
          Consumer 1 exceeded max.poll.interval.ms before it committed, so the group read #H again.
        record-keeps-failing
          Fault: Consumer 1 failed to process offset 7 (attempt 1).
          1 record is never processed. 
          Writes go on. 
          Consumer 1 could not process #H, gave up after its last retry, and went on.
    "#]].assert_eq(&told);
}
