//! The reports of `highwater before` and before.html.

use crate::compose::messages;

messages! {
    // Events during a change
    no_event() = BeforeNoEvent;
    first_return(id) = BeforeFirstReturn;
    disk_loss(id) = BeforeDiskLoss;
    shutdown(id) = BeforeShutdown;
    crash(id) = BeforeCrash;
    power_loss(id) = BeforePowerLoss;
    isolation(id) = BeforeIsolation;

    // Impact, in a table
    newest_lost() = BeforeNewestLost;
    all_lost() = BeforeAllLost;
    leaderless() = BeforeLeaderless;
    diverged() = BeforeDiverged;
    unknown() = BeforeUnknown;

    // Impact, in a verdict: a predicate in English, a clause in Korean
    loses_all(partition) = BeforeLosesAll;
    loses_newest(partition) = BeforeLosesNewest;
    leaves_leaderless(partition) = BeforeLeavesLeaderless;
    leaves_diverged(partition) = BeforeLeavesDiverged;
    has_unknown_impact(partition) = BeforeHasUnknownImpact;

    // The verdict on a change
    during_change() = BeforeDuringChange;
    after_change() = BeforeAfterChange;
    change_safe(when) = BeforeChangeSafe;
    change_irrelevant(impact) = BeforeChangeIrrelevant;
    change_harmful(impact) = BeforeChangeHarmful;
    change_at_risk(when, event, impact) = BeforeChangeAtRisk;
    no_better_without() = BeforeNoBetterWithout;
    change_rejected(partition, error) = BeforeChangeRejected;
    transient(partition) = BeforeTransient;
    safe_partitions(partitions) = BeforeSafePartitions;
    change_table(partition) = BeforeChangeTable;
    event() = BeforeEvent;
    impact_with() = BeforeImpactWith;
    impact_without() = BeforeImpactWithout;

    // Precautions
    precautions() = BeforePrecautions;
    no_precaution() = BeforeNoPrecaution;
    beforehand() = BeforeBeforehand;
    right_after() = BeforeRightAfter;
    empty_elr(when, other, current) = BeforeEmptyElr;
    restore_isr() = BeforeRestoreIsr;
    await_reassignment() = BeforeAwaitReassignment;
    safe_afterwards() = BeforeSafeAfterwards;
    no_remaining_risk() = BeforeNoRemainingRisk;
    remaining_risk(events) = BeforeRemainingRisk;

    // The table of the current state
    single_event() = BeforeSingleEvent;
    writes() = BeforeWrites;
    impact() = BeforeImpact;
    kind_shutdown() = BeforeKindShutdown;
    kind_crash() = BeforeKindCrash;
    kind_power_loss() = BeforeKindPowerLoss;
    kind_isolation() = BeforeKindIsolation;
    kind_disk_loss() = BeforeKindDiskLoss;
    kind_first_return() = BeforeKindFirstReturn;
    any_broker() = BeforeAnyBroker;
    brokers(ids) = BeforeBrokers;
    writes_continue() = BeforeWritesContinue;
    writes_stop() = BeforeWritesStop;
    and_more(names, count) = BeforeAndMore;
    until_blocked() = BeforeUntilBlocked;
    already_blocked() = BeforeAlreadyBlocked;
    more_failures(count) = BeforeMoreFailures;
    until_lost() = BeforeUntilLost;
    lost_without_failure() = BeforeLostWithoutFailure;
    lost_at(count) = BeforeLostAt;
    lost_at_most(count) = BeforeLostAtMost;
    lost_above(count) = BeforeLostAbove;

    // The verdict on the current state. Its event is a subject in English, a condition in Korean
    state_harmful(impact) = BeforeStateHarmful;
    state_at_risk(event, impact) = BeforeStateAtRisk;
    state_blocked(partition) = BeforeStateBlocked;
    state_may_block(event, partition) = BeforeStateMayBlock;
    state_safe() = BeforeStateSafe;
    has_advice() = BeforeHasAdvice;
    on_shutdown(id) = BeforeOnShutdown;
    on_crash(id) = BeforeOnCrash;
    on_power_loss(id) = BeforeOnPowerLoss;
    on_isolation(id) = BeforeOnIsolation;
    on_disk_loss(id) = BeforeOnDiskLoss;
    on_first_return(id) = BeforeOnFirstReturn;

    // Recommended changes
    advice() = BeforeAdvice;
    no_advice() = BeforeNoAdvice;
    set_replicas(count) = BeforeSetReplicas;
    set_min_isr(count) = BeforeSetMinIsr;
    disable_unclean() = BeforeDisableUnclean;
    postpone_plan() = BeforePostponePlan;
    postpone_setting() = BeforePostponeSetting;
    risk_one_replica() = BeforeRiskOneReplica;
    risk_two_replicas() = BeforeRiskTwoReplicas;
    risk_restart() = BeforeRiskRestart;
    risk_last_replica() = BeforeRiskLastReplica;
    risk_stale_leader() = BeforeRiskStaleLeader;
    fill_in_brokers() = BeforeFillInBrokers;
    simulate_plan() = BeforeSimulatePlan;
    command() = BeforeCommand;

    // Assumptions
    assumptions() = BeforeAssumptions;
    assume_rules(releases, generation) = BeforeAssumeRules;
    assume_disks_intact() = BeforeAssumeDisksIntact;
    assume_one_event() = BeforeAssumeOneEvent;
    assume_nothing_fetched() = BeforeAssumeNothingFetched;
    assume_min_isr(topic) = BeforeAssumeMinIsr;
    assume_down(ids) = BeforeAssumeDown;
    assume_lagging(ids) = BeforeAssumeLagging;
    assume_healthy(topic) = BeforeAssumeHealthy;
    excluded(events) = BeforeExcluded;

    // Errors in a description
    too_many_brokers(partition, count) = BeforeTooManyBrokers;
    invalid_min_isr(topic, value) = BeforeInvalidMinIsr;
    description_error(line, expected, found) = BeforeDescriptionError;
    expect_line() = BeforeExpectLine;
    expect_topics() = BeforeExpectTopics;
    expect_setting() = BeforeExpectSetting;
    expect_partitions() = BeforeExpectPartitions;
    expect_partitions_once() = BeforeExpectPartitionsOnce;
    expect_partition_number() = BeforeExpectPartitionNumber;
    expect_leader() = BeforeExpectLeader;
    expect_brokers(field) = BeforeExpectBrokers;
    expect_brokers_once() = BeforeExpectBrokersOnce;
    expect_known_replicas() = BeforeExpectKnownReplicas;
    expect_last_known_leader() = BeforeExpectLastKnownLeader;

    // Errors in a plan
    not_described(partition) = BeforeNotDescribed;
    plan_error(line, column, expected) = BeforePlanError;
    json_value() = BeforeJsonValue;
    json_name() = BeforeJsonName;
    json_colon() = BeforeJsonColon;
    json_comma_or(bracket) = BeforeJsonCommaOr;
    json_quote() = BeforeJsonQuote;
    json_end() = BeforeJsonEnd;
    json_escape() = BeforeJsonEscape;
    plan_unique_key(key) = BeforePlanUniqueKey;
    plan_partitions() = BeforePlanPartitions;
    plan_topic() = BeforePlanTopic;
    plan_partition() = BeforePlanPartition;
    plan_replicas() = BeforePlanReplicas;
    plan_replicas_once() = BeforePlanReplicasOnce;
    plan_once(partition) = BeforePlanOnce;
}
