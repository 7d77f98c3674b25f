//! What a wrong text is told: place, what stands there, what would be right.

use expect_test::{Expect, expect};
use highwater_scenario::model::Scenario;

const SETUP: &str = "\
scenario test
cluster brokers=3 generation=strict
topic orders partitions=1 rf=2
";

/// The errors of a whole text.
fn errors(text: &str) -> String {
    match Scenario::parse(text) {
        Ok(_) => "no error\n".to_owned(),
        Err(errors) => errors.iter().map(|error| format!("{error}\n")).collect(),
    }
}

fn check_text(text: &str, expected: Expect) {
    expected.assert_eq(&errors(text));
}

/// The errors of lines behind a usual set-up, which has three lines.
fn check(lines: &str, expected: Expect) {
    check_text(&format!("{SETUP}{lines}"), expected);
}

#[test]
fn an_empty_text_lacks_everything() {
    check_text(
        "# nothing\n",
        expect![[r#"
        1:1: the `cluster` statement is missing; accepted: cluster
        1:1: the `scenario` statement is missing; accepted: scenario
        1:1: the `topic` statement is missing; accepted: topic
    "#]],
    );
}

#[test]
fn commands_that_are_to_be_refused() {
    check(
        "expect refused start 9\nexpect refused start 1 NOT_ENOUGH_REPLICAS\nexpect refused wait 1s\n\
         until refused start 1\nexpect refused elect preferred NO\n",
        expect![[r#"
            4:22: there is no such broker: found `9`; accepted: 0, 1, 2
            5:24: unexpected input: found `NOT_ENOUGH_REPLICAS`; accepted: UNKNOWN_SERVER_ERROR, INVALID_PARTITIONS, INVALID_REPLICA_ASSIGNMENT, PREFERRED_LEADER_NOT_AVAILABLE, ELIGIBLE_LEADERS_NOT_AVAILABLE, ELECTION_NOT_NEEDED, NO_REASSIGNMENT_IN_PROGRESS, REQUEST_TIMED_OUT, UNSUPPORTED_VERSION, DUPLICATE_VOTER, VOTER_NOT_FOUND, INVALID_REPLICATION_FACTOR, PRODUCER_FENCED, TOPIC_ALREADY_EXISTS, INVALID_TOPIC_EXCEPTION, INVALID_CONFIG, INVALID_UPDATE_VERSION
            6:16: no record with this name was written before this line: found `wait`
            7:15: no record with this name was written before this line: found `start`
            8:32: there is no such partition: found `NO`; accepted: orders-0
        "#]],
    );
}

#[test]
fn statements() {
    check(
        "prodce m2\nkill 1\n\"say\"\n",
        expect![[r#"
            4:1: unknown statement: found `prodce`; accepted: scenario, title, about, contrast, controls, slider, hide, show, cluster, own-cluster, topic, assign, preload, group, mirror, produce, consume, stop, start, restart, cut, heal, slow, flush, freeze, resume, fill-disk, fail-disk, repair-disk, throttle, leader-throttle, network-speed, disk-speed, disk-size, add-broker, retire-broker, create-topic, unregister, replace-disk, add-controller, remove-controller, idempotence, elect, reassign, cancel, grow, delete-records, commit, abort, begin, deliver, producer, set, set-cluster, finalize, wait, steps, until, finally, say, expect, predict, reveal, traffic, add-group, app, pause, seek, snapshot, gate, refresh-metadata, publish, isolate, reconnect, let, for, end, target, failover, lesson, question, recovery, prevention, user-actions, moment; did you mean `produce`?
            5:1: unknown statement: found `kill`; accepted: scenario, title, about, contrast, controls, slider, hide, show, cluster, own-cluster, topic, assign, preload, group, mirror, produce, consume, stop, start, restart, cut, heal, slow, flush, freeze, resume, fill-disk, fail-disk, repair-disk, throttle, leader-throttle, network-speed, disk-speed, disk-size, add-broker, retire-broker, create-topic, unregister, replace-disk, add-controller, remove-controller, idempotence, elect, reassign, cancel, grow, delete-records, commit, abort, begin, deliver, producer, set, set-cluster, finalize, wait, steps, until, finally, say, expect, predict, reveal, traffic, add-group, app, pause, seek, snapshot, gate, refresh-metadata, publish, isolate, reconnect, let, for, end, target, failover, lesson, question, recovery, prevention, user-actions, moment; did you mean `stop 1 crash`?
            6:1: unknown statement: found `say`; accepted: scenario, title, about, contrast, controls, slider, hide, show, cluster, own-cluster, topic, assign, preload, group, mirror, produce, consume, stop, start, restart, cut, heal, slow, flush, freeze, resume, fill-disk, fail-disk, repair-disk, throttle, leader-throttle, network-speed, disk-speed, disk-size, add-broker, retire-broker, create-topic, unregister, replace-disk, add-controller, remove-controller, idempotence, elect, reassign, cancel, grow, delete-records, commit, abort, begin, deliver, producer, set, set-cluster, finalize, wait, steps, until, finally, say, expect, predict, reveal, traffic, add-group, app, pause, seek, snapshot, gate, refresh-metadata, publish, isolate, reconnect, let, for, end, target, failover, lesson, question, recovery, prevention, user-actions, moment; did you mean `say`?
        "#]],
    );
    check(
        "stop 1 clean now\nstop 1\nstop\n",
        expect![[r#"
            4:14: unexpected text after the statement: found `now`; accepted: in, the end of the line
            5:7: unexpected input: found the end of the line; accepted: clean, crash, power-cut
            6:5: unexpected input: found the end of the line; accepted: a broker id
        "#]],
    );
    check(
        "wait 5\nwait 5w\nwait 9999999s\nwait ms\n",
        expect![[r#"
            4:6: unexpected input: found `5`; accepted: a duration such as 500ms, 30s, 2min or 1h
            5:6: unexpected input: found `5w`; accepted: a duration such as 500ms, 30s, 2min or 1h
            6:6: the number is out of range: found `9999999s`; accepted: a duration of up to 90d
            7:6: unexpected input: found `ms`; accepted: a duration such as 500ms, 30s, 2min or 1h
        "#]],
    );
    check(
        "cut 0 0\ncut 0 9\ncut producer controller\nheal 0 contoller\n",
        expect![[r#"
            4:7: there is no link between these two: found `0`
            5:7: there is no such broker: found `9`; accepted: 0, 1, 2, controller, producer, consumer
            6:14: there is no link between these two: found `controller`
            7:8: there is no such broker: found `contoller`; accepted: 0, 1, 2, leader, follower, last-follower, followers, all, controller, producer, consumer; did you mean `controller`?
        "#]],
    );
    check(
        "elect clean\nslow 1\nslow 1 fast\n",
        expect![[r#"
            4:7: unexpected input: found `clean`; accepted: preferred, unclean; did you mean `unclean`?
            5:7: unexpected input: found the end of the line; accepted: a duration such as 500ms, 30s, 2min or 1h
            6:8: unexpected input: found `fast`; accepted: a duration such as 500ms, 30s, 2min or 1h
        "#]],
    );
    check(
        "reassign 0,1\nreassign orders-0 = 1,1\nreassign orders-0 = 1,7\ncancel orders-0\n",
        expect![[r#"
            4:10: unexpected input: found `0`; accepted: =
            5:23: already specified on line 5: found `1`
            6:23: there is no such broker: found `7`; accepted: 0, 1, 2
            7:8: unexpected input: found `orders-0`; accepted: reassignment
        "#]],
    );
    check(
        "consume from last\nconsume isolation\nconsume isolation=committed\nconsume from 0 to\n",
        expect![[r#"
            4:14: unexpected input: found `last`; accepted: a number from 0 to 1000000, earliest, latest; did you mean `latest`?
            5:18: unexpected input: found the end of the line; accepted: =
            6:19: unexpected input: found `committed`; accepted: read_committed, read_uncommitted
            7:16: unexpected text after the statement: found `to`; accepted: isolation, in, the end of the line
        "#]],
    );
    check(
        "produce n tx=t2\ncommit t2\nabort t3\n",
        expect![[r#"
        6:7: no earlier write uses this transaction: found `t3`; accepted: t2; did you mean `t2`?
    "#]],
    );
    check(
        "produce m acks=1 tx=t1\nproduce n tx=t2\ncommit t1\ncommit t2\nabort t3\ncommit\nproduce t2-commit\n",
        expect![[r#"
            4:21: a transaction needs acks=all: found `t1`
            9:7: unexpected input: found the end of the line; accepted: a record name
            10:9: the name is already used on line 7: found `t2-commit`
        "#]],
    );
    check(
        "grow orders\ngrow order to=2\ngrow orders to=65\nproduce m to orders-1\n",
        expect![[r#"
            4:12: unexpected input: found the end of the line; accepted: to
            5:6: there is no such topic: found `order`; accepted: orders; did you mean `orders`?
        "#]],
    );
    check_text(
        &SETUP.replace("strict", "strict placement=x"),
        expect![[r#"
        2:47: unexpected input: found `x`; accepted: a number from 0 to 1000000
    "#]],
    );
    check_text(
        &format!("{SETUP}assign orders-1 = 0,1\npreload orders-1 name=m\ngrow orders to=2\n"),
        expect![[r#"
            4:8: there is no such partition: found `orders-1`
            5:9: there is no such partition: found `orders-1`
        "#]],
    );
    check(
        "produce m2 x0\nproduce 2m\nproduce m3 acks=2\nproduce m4 foo\n",
        expect![[r#"
            4:12: the number is out of range: found `x0`; accepted: a count such as x100
            5:9: unexpected input: found `2m`; accepted: a record name
            6:17: unexpected input: found `2`; accepted: all, 1, 0
            7:12: unexpected text after the statement: found `foo`; accepted: a count such as x100, to, acks, retries, at, tx, key, value, in, the end of the line
        "#]],
    );
    check(
        "set order min.insync.replicas=1\nset orders min.insync.replica=1\n",
        expect![[r#"
            4:5: there is no such topic: found `order`; accepted: orders; did you mean `orders`?
            5:12: unexpected input: found `min.insync.replica`; accepted: min.insync.replicas, unclean.leader.election.enable, cleanup.policy, retention.ms, delete.retention.ms, min.compaction.lag.ms, max.compaction.lag.ms, retention.bytes, segment.bytes, segment.ms, retention.records, segment.records, remote.storage.enable, local.retention.ms, local.retention.bytes, local.retention.records, flush.messages, flush.ms, unclean.recovery.strategy; did you mean `min.insync.replicas`?
        "#]],
    );
    check(
        "say fr \"x\"\nsay ko\nsay ko \"a\" b\nsay en \"open\n",
        expect![[r#"
            4:5: unexpected input: found `fr`; accepted: ko, en, a text in double quotes
            5:7: unexpected input: found the end of the line; accepted: a text in double quotes
            6:12: unexpected text after the statement: found `b`; accepted: in, the end of the line
            7:8: missing closing quote: found `"open`
        "#]],
    );
}

#[test]
fn conditions() {
    check(
        "expect\nexpect not\nexpect leder = 1\n",
        expect![[r#"
            4:7: unexpected input: found the end of the line; accepted: pending, acked, refused, unknown, lost, kept, gone, has, visible, leader, epoch, partition-epoch, isr, isr-order, elr, replicas, adding, removing, last-known-leader, recovering, leo, hw, lso, epochs, log, fetching, falling-behind, backlog, disk-used, local-start, uploaded, remote, mirror, mirrored, target, up, down, fenced, controller, consumed, read, position, committed, effect, lag, unread, unfinished, repeated-by-crash, oldest-in-flight, oldest-unanswered, missing, repeated, undone, redone, reader, done, unclean-elections, diverged, verdicts, metadata-lost, quiet, answered, election-decided, failover-done, isr-settled, under-min-isr, min-isr, isr-size, group, input-rate, processing-rate, log-start, queued, key-backlog, deduplicated, discarded, held, unsent, paused, partitions-revoked, partitions-lost, stale-keys, one-sided, drained, reconciled, not
            5:11: unexpected input: found the end of the line; accepted: pending, acked, refused, unknown, lost, kept, gone, has, visible, leader, epoch, partition-epoch, isr, isr-order, elr, replicas, adding, removing, last-known-leader, recovering, leo, hw, lso, epochs, log, fetching, falling-behind, backlog, disk-used, local-start, uploaded, remote, mirror, mirrored, target, up, down, fenced, controller, consumed, read, position, committed, effect, lag, unread, unfinished, repeated-by-crash, oldest-in-flight, oldest-unanswered, missing, repeated, undone, redone, reader, done, unclean-elections, diverged, verdicts, metadata-lost, quiet, answered, election-decided, failover-done, isr-settled, under-min-isr, min-isr, isr-size, group, input-rate, processing-rate, log-start, queued, key-backlog, deduplicated, discarded, held, unsent, paused, partitions-revoked, partitions-lost, stale-keys, one-sided, drained, reconciled
            6:8: unexpected input: found `leder`; accepted: pending, acked, refused, unknown, lost, kept, gone, has, visible, leader, epoch, partition-epoch, isr, isr-order, elr, replicas, adding, removing, last-known-leader, recovering, leo, hw, lso, epochs, log, fetching, falling-behind, backlog, disk-used, local-start, uploaded, remote, mirror, mirrored, target, up, down, fenced, controller, consumed, read, position, committed, effect, lag, unread, unfinished, repeated-by-crash, oldest-in-flight, oldest-unanswered, missing, repeated, undone, redone, reader, done, unclean-elections, diverged, verdicts, metadata-lost, quiet, answered, election-decided, failover-done, isr-settled, under-min-isr, min-isr, isr-size, group, input-rate, processing-rate, log-start, queued, key-backlog, deduplicated, discarded, held, unsent, paused, partitions-revoked, partitions-lost, stale-keys, one-sided, drained, reconciled, not; did you mean `leader`?
        "#]],
    );
    check(
        "expect leo 1\nexpect leo 1 = x\nexpect leo 7 = 1\nexpect leo = 1\n",
        expect![[r#"
            4:13: unexpected input: found the end of the line; accepted: =
            5:16: unexpected input: found `x`; accepted: a number from 0 to 1000000000
            6:12: there is no such broker: found `7`; accepted: 0, 1, 2
            7:12: unexpected input: found `=`; accepted: a broker id
        "#]],
    );
    check(
        "expect isr 1\nexpect isr = 0,0\nexpect isr has\n",
        expect![[r#"
            4:12: unexpected input: found `1`; accepted: =, has
            5:16: already specified on line 5: found `0`
            6:15: unexpected input: found the end of the line; accepted: a broker id
        "#]],
    );
    check(
        "expect leader = 4\nexpect leader orders-1 = 0\n",
        expect![[r#"
        4:17: there is no such broker: found `4`; accepted: 0, 1, 2, none
        5:15: there is no such partition: found `orders-1`; accepted: orders-0; did you mean `orders-0`?
    "#]],
    );
    check(
        "produce m x2\nexpect log 0 = m/0\nexpect log 0 = m0\nexpect epochs 0 = 5\n",
        expect![[r#"
            5:16: unexpected input: found `m/0`; accepted: a record with its epoch such as m0/5
            6:16: unexpected input: found `m0`; accepted: a record with its epoch such as m0/5
            7:19: unexpected input: found `5`; accepted: an epoch with its first offset such as 5:0
        "#]],
    );
    check(
        "produce m\nexpect refused m NOT_ENOUGH_REPLICA\n",
        expect![[r#"
            5:18: unexpected input: found `NOT_ENOUGH_REPLICA`; accepted: UNKNOWN_TOPIC_OR_PARTITION, NOT_LEADER_OR_FOLLOWER, REQUEST_TIMED_OUT, NETWORK_EXCEPTION, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, INVALID_REQUIRED_ACKS, OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH, KAFKA_STORAGE_ERROR, INVALID_TXN_STATE, PRODUCER_FENCED, OPERATION_NOT_ATTEMPTED, INVALID_RECORD, CORRUPT_MESSAGE, TRANSACTION_ABORTABLE; did you mean `NOT_ENOUGH_REPLICAS`?
        "#]],
    );
}

#[test]
fn records_must_have_been_written_before() {
    check(
        "until acked m2\nproduce m2\nexpect acked m3\n",
        expect![[r#"
        4:13: no record with this name was written before this line: found `m2`
        6:14: no record with this name was written before this line: found `m3`; accepted: m2; did you mean `m2`?
    "#]],
    );
    check(
        "produce m x2\nproduce m1\nproduce m\n",
        expect![[r#"
        5:9: the name is already used on line 4: found `m1`
        6:9: the name is already used on line 4: found `m`
    "#]],
    );
    // The name may be what the wrong line was about, so its uses are let through.
    check(
        "produce m2 foo\nexpect acked m2\n",
        expect![[r#"
            4:12: unexpected text after the statement: found `foo`; accepted: a count such as x100, to, acks, retries, at, tx, key, value, in, the end of the line
        "#]],
    );
}

#[test]
fn generations() {
    check(
        "wait 1s in kip102\nwait 1s in kip101+,foo\nwait 1s in\nwait 1s in hw hw\n",
        expect![[r#"
        4:12: unexpected input: found `kip102`; accepted: hw, kip101, kip279, kip320, strict, elr; did you mean `kip101`?
        5:20: unexpected input: found `foo`; accepted: hw, kip101, kip279, kip320, strict, elr
        6:11: unexpected input: found the end of the line; accepted: generations such as hw, kip101+ or ..kip279
        7:15: unexpected text after the statement: found `hw`; accepted: the end of the line
    "#]],
    );
}

#[test]
fn the_setup_fits_together() {
    check_text(
        "scenario test\n",
        expect![[r#"
        1:1: the `cluster` statement is missing; accepted: cluster
        1:1: the `topic` statement is missing; accepted: topic
    "#]],
    );
    check_text(
        "scenario Test!\ncluster brokers=0 generation=new\n",
        expect![[r#"
        1:1: the `topic` statement is missing; accepted: topic
        1:10: unexpected input: found `Test!`; accepted: a name of lowercase letters, digits and hyphens
        2:17: the number is out of range: found `0`; accepted: a number from 1 to 32
    "#]],
    );
    check_text(
        "scenario a\ncluster brokers=2 generation=hw\ncluster brokers=3 generation=hw\n\
         topic t rf=3\ntopic t partitions=2 rf=2\n",
        expect![[r#"
            3:9: already specified on line 2: found `brokers`; accepted: mirror
            4:12: the replication factor exceeds the number of brokers (2): found `3`; accepted: a number from 1 to 2
            5:7: the name is already used on line 4: found `t`
        "#]],
    );
    check_text(
        "scenario a\ncluster generation=hw\ntopic t partitions=2\n\
         stop 7 crash\nexpect leader t-5 = 8\n",
        expect![[r#"
            2:22: the setting `brokers=` is missing: found the end of the line; accepted: brokers
            3:21: the setting `rf=` is missing: found the end of the line; accepted: rf
        "#]],
    );
    check(
        "topic two partitions=2 rf=1\nexpect leader = 1\npreload name=x\n",
        expect![[r#"
        5:15: there are several partitions, so name one: found `=`; accepted: orders-0, two-0, two-1
        6:1: setup must come before the first action: found `preload`
    "#]],
    );
    check(
        "assign orders-0 = 1\nassign orders-1 = 1,0\nassign orders = 0,9\n",
        expect![[r#"
        4:19: the topic has rf=2: found `1`
        5:8: there is no such partition: found `orders-1`; accepted: orders-0; did you mean `orders-0`?
        6:8: already specified on line 4: found `orders`
    "#]],
    );
    check(
        "preload name=m records=2 epoch=5\npreload name=n epoch=4\npreload epoch=6\n",
        expect![[r#"
        5:22: the log has already reached epoch 5: found `4`
        6:16: the setting `name=` is missing: found the end of the line; accepted: name
    "#]],
    );
    check(
        "set network.delay.ms=5\nset network.delay.ms=6\nset network.dely.ms=1\n",
        expect![[r#"
            5:5: already specified on line 4: found `network.delay.ms`
            6:5: unexpected input: found `network.dely.ms`; accepted: network.delay.ms, replica.lag.time.max.ms, replica.fetch.wait.max.ms, replica.fetch.backoff.ms, replica.high.watermark.checkpoint.interval.ms, broker.heartbeat.interval.ms, broker.session.timeout.ms, request.timeout.ms, retry.backoff.ms, delivery.timeout.ms, linger.ms, buffer.memory, max.block.ms, send, resend.after.ms, source.waits, metadata.recovery.strategy, transaction.timeout.ms, boot.ms, restart.pause.ms, initial.broker.registration.timeout.ms, log.dir.failure.timeout.ms, writeback, log.flush.scheduler.interval.ms, log.retention.check.interval.ms, log.initial.task.delay.ms, remote.log.manager.task.interval.ms, follower.fetch.last.tiered.offset.enable, log.segment.delete.delay.ms, replica.fetch.max.bytes, replica.socket.receive.buffer.bytes, offsets.topic.replication.factor, offsets.retention.minutes, offsets.retention.check.interval.ms, transaction.state.log.replication.factor, transaction.state.log.min.isr, group.min.session.timeout.ms, group.max.session.timeout.ms, group.consumer.session.timeout.ms, zookeeper.session.timeout.ms; did you mean `network.delay.ms`?
        "#]],
    );
    check(
        "set network.delay.ms=0\n",
        expect![[r#"
        4:22: the number is out of range: found `0`; accepted: a number from 1 to 3600000
    "#]],
    );
    check(
        "stop 1 crash\ntopic late rf=1\nset network.delay.ms=5\n",
        expect![[r#"
            5:1: setup must come before the first action: found `topic`; accepted: create-topic
            6:1: setup must come before the first action: found `set`
        "#]],
    );
    check(
        "title ko \"a\"\ntitle ko \"b\"\nabout c\ntitle en \"\\q\"\n",
        expect![[r#"
            5:7: already specified on line 4: found `ko`
            6:7: unexpected input: found `c`; accepted: ko, en, a text in double quotes
            7:11: invalid escape sequence: found `q`; accepted: one of \\ \" \n
        "#]],
    );
}

#[test]
fn columns_count_characters_not_bytes() {
    check(
        "say ko \"리더가 죽었습니다\" 끝\n",
        expect![[r#"
        4:20: unexpected text after the statement: found `끝`; accepted: in, the end of the line
    "#]],
    );
}

#[test]
fn at_most_twenty_errors_are_reported() {
    let text = "nonsense\n".repeat(50);
    assert_eq!(Scenario::parse(&text).map_err(|errors| errors.len()).err(), Some(20));
}

#[test]
fn a_text_has_at_most_2000_lines() {
    let text = format!("{SETUP}{}", "wait 1ms\n".repeat(2_000));
    check_text(
        &text,
        expect![[r#"
        2001:1: a scenario has at most 2000 lines
    "#]],
    );
}
