//! The assessment of a run, and the comparison of two runs.

use highwater_engine::capacity::Amount;

use crate::Lang;
use crate::compose::{messages, text};

messages! {
    yes() = AssessYes;
    no() = AssessNo;
    consumed_record_lost() = AssessConsumedRecordLost;
    key_order_broken() = AssessKeyOrderBroken;
    transaction_ended_early() = AssessTransactionEndedEarly;
    waiting() = AssessWaiting;
    stopped_partitions() = AssessStoppedPartitions;
    target_storage() = AssessTargetStorage;
    ack_time() = AssessAckTime;
    harmed(harms) = AssessHarmed;
    only_service_harmed(harms) = AssessOnlyServiceHarmed;
    awaits_mirror() = AssessAwaitsMirror;
    nothing_written() = AssessNothingWritten;
    writes_stop(extent) = AssessWritesStop;
    reads_stop(extent) = AssessReadsStop;
    minimum_blocks_reads(extent) = AssessMinimumBlocksReads;
    they_stop(extent) = AssessTheyStop;
    they_wait(extent) = AssessTheyWait;
    waits_grow(time) = AssessWaitsGrow;
    for_time(time) = AssessForTime;
    several_times(count, longest, total) = AssessSeveralTimes;
    while_leaderless(extent) = AssessWhileLeaderless;
    while_below_minimum(extent) = AssessWhileBelowMinimum;
    while_follower_lags(extent) = AssessWhileFollowerLags;
    until_broker(broker) = AssessUntilBroker;
    until_any_broker() = AssessUntilAnyBroker;
    until_brokers(count) = AssessUntilBrokers;
    until_eligible_replica() = AssessUntilEligibleReplica;
    until_controller() = AssessUntilController;
    until_leader() = AssessUntilLeader;
    until_larger_isr() = AssessUntilLargerIsr;
    until_follower() = AssessUntilFollower;
    until_lower_minimum() = AssessUntilLowerMinimum;
    until_lower_write_rate() = AssessUntilLowerWriteRate;
    until_connection() = AssessUntilConnection;
    none_rejected() = AssessNoneRejected;
    none_unknown() = AssessNoneUnknown;
    one_unknown() = AssessOneUnknown;
    many_unknown(count) = AssessManyUnknown;
    bytes_unknown(size) = AssessBytesUnknown;
    avoided(harm) = AssessAvoided;
    ack_takes(time) = AssessAckTakes;
    risk() = AssessRisk;
    in_this_run() = AssessInThisRun;
    risk_of_no_acks() = AssessRiskOfNoAcks;
    risk_of_leader_acks() = AssessRiskOfLeaderAcks;
    risk_of_one_replica() = AssessRiskOfOneReplica;
    risk_of_replicas(count) = AssessRiskOfReplicas;
    risk_of_minimum_one() = AssessRiskOfMinimumOne;
    risk_of_minimum(count) = AssessRiskOfMinimum;
    risk_of_unclean() = AssessRiskOfUnclean;
    see_example() = AssessSeeExample;
    example_command(command) = AssessExampleCommand;
    none_but(clauses) = AssessNoneBut;
    in_both_runs(harm) = AssessInBothRuns;
    loss_undecided() = AssessLossUndecided;
    leaderless(time, before) = AssessLeaderless;
    so_far(outage, time, before) = AssessSoFar;
    reads_go_on() = AssessReadsGoOn;
    writes_go_on() = AssessWritesGoOn;
    reads_resume() = AssessReadsResume;
    shorter_read_outage(time, before) = AssessShorterReadOutage;
    no_reads() = AssessNoReads;
    with_settings(settings, result) = AssessWithSettings;
    less_in(measure, failures) = AssessLessIn;
    more_in(measure, failures) = AssessMoreIn;
    fewer_unknown_in(failures) = AssessFewerUnknownIn;
    more_unknown_in(failures) = AssessMoreUnknownIn;
    not_compared_in(failures) = AssessNotComparedIn;
    not_compared() = AssessNotCompared;
    shortens_read_outage(time, price) = AssessShortensReadOutage;
    better_cells_differ() = AssessBetterCellsDiffer;
    everyday_reads_stop(count) = AssessEverydayReadsStop;
    status() = AssessStatus;
    status_clear() = AssessStatusClear;
    status_service() = AssessStatusService;
    status_records() = AssessStatusRecords;
    twice(total) = AssessTwice;
    aborted(count) = AssessAborted;
    none_and(clauses) = AssessNoneAnd;
    read_delay() = AssessReadDelay;
    group_falls_behind() = AssessGroupFallsBehind;
    mirror_stopped() = AssessMirrorStopped;
    group_stopped() = AssessGroupStopped;
    reads_late(time) = AssessReadsLate;
    reads_on_time() = AssessReadsOnTime;
    partly_minimum(total, time) = AssessPartlyMinimum;
    when_healthy(acks) = AssessWhenHealthy;
    undecided_with(reason, harms) = AssessUndecidedWith;
    rebalances(time) = AssessRebalances;
    only_in_target(records) = AssessOnlyInTarget;
    none_lost_so_far() = AssessNoneLostSoFar;
    one_aborted() = AssessOneAborted;
    none_aborted() = AssessNoneAborted;
    none_only_in_target() = AssessNoneOnlyInTarget;
}

/// `1 write`, `3 writes` or `15 MB`
#[must_use]
pub fn writes(lang: Lang, amount: Amount) -> String {
    match amount {
        Amount::Records(1) => text!(lang, AssessOneWrite),
        Amount::Records(count) => text!(lang, AssessManyWrites { count }),
        Amount::Bytes(bytes) => crate::capacity::size(bytes),
    }
}

/// The clauses of one line.
#[must_use]
pub fn join(lang: Lang, clauses: impl IntoIterator<Item = String>) -> String {
    Vec::from_iter(clauses).join(lang.pick(", ", "; "))
}
