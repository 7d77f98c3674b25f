//! Brokers and topics that are added or retired during a run.

use highwater_engine::Fact;

use super::play;

#[test]
fn a_topic_needs_live_brokers_with_zookeeper_and_registered_ones_with_kraft() {
    let start = "brokers=3; topic old rf=3; stop 2 clean; until down 2; wait 10s";
    play(&format!(
        "kafka=2.0 {start}; expect refused create-topic test rf=3 INVALID_REPLICATION_FACTOR"
    ));
    play(&format!("{start}; expect refused create-topic test rf=4 INVALID_REPLICATION_FACTOR; create-topic test rf=3
        expect isr test-0 = 0,1; produce a to test retries=5; until acked a; start 2; until isr test-0 has 2
        expect refused create-topic test rf=1 TOPIC_ALREADY_EXISTS; expect refused create-topic old rf=1 TOPIC_ALREADY_EXISTS"));
}

#[test]
fn traffic_reaches_every_partition_of_a_new_topic() {
    play(
        "brokers=3; topic old rf=3; create-topic t partitions=3 rf=3; traffic 3MB/s to t; wait 20s; expect hw t-2 0 > 10; expect disk-used 0 > 55MB",
    );
}

#[test]
fn a_new_broker_gets_data_only_when_another_is_retired() {
    for (release, unregisters) in [("kafka=4.4", true), ("kafka=2.8 metadata=zookeeper", false)] {
        let run = play(&format!("{release} brokers=3 network.speed=100MB/s; topic t rf=3; preload name=old size=360GB
            expect refused retire-broker 0 INVALID_REPLICATION_FACTOR; expect refused add-broker 2
            add-broker 3; wait 1h; expect not fenced 3 and disk-used 3 = 0B
            retire-broker 0; wait 59min; expect up 0; wait 2min; expect down 0 and isr = 1,2,3 and disk-used 3 = 360GB
            expect refused reassign = 0,1,2 INVALID_REPLICA_ASSIGNMENT"));
        assert_eq!(
            run.events().any(|it| matches!(it.fact, Fact::Unregistered { .. })),
            unregisters
        );
    }
}

#[test]
fn a_retirement_keeps_the_racks_of_a_partition() {
    play("brokers=2 broker.rack=a,b; topic t rf=2; add-broker 2 broker.rack=a; add-broker 3; add-broker 4; wait 1s
        retire-broker 1; until down 1; expect isr = 0,3");
}

#[test]
fn a_third_broker_lets_the_offsets_topic_be_created() {
    play(
        "brokers=2; topic t rf=2; group t consumers=1 auto.offset.reset=earliest; produce a; wait 1min; expect done a = 0; add-broker 2; until done a = 1",
    );
}

#[test]
fn a_retirement_is_repeated_for_a_replica_that_was_placed_meanwhile() {
    play(
        "brokers=3 network.speed=100MB/s; topic t rf=2; preload name=old size=100GB
        retire-broker 0; wait 1min; expect refused retire-broker 0; create-topic u rf=1 partitions=3
        wait 1h; expect up 0; retire-broker 0; until down 0",
    );
}
