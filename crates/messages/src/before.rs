//! The reports of `highwater before` and before.html.

use crate::compose::messages;

messages! {
    no_voter_repair() = BeforeNoVoterRepair;
    // The input
    read(topics, partitions, brokers, sources) = BeforeRead;
    skipped(lines) = BeforeSkipped;
    skipped_noise(lines) = BeforeSkippedNoise;
    skipped_line(line, quote) = BeforeSkippedLine;
    missing(items) = BeforeMissing;
    missing_partitions(missing, count, topic) = BeforeMissingPartitions;
    missing_header(topic) = BeforeMissingHeader;
    missing_state(topic, partitions, replicas) = BeforeMissingState;
    missing_replicas(topic, replicas) = BeforeMissingReplicas;
    missing_output() = BeforeMissingOutput;

    // Headlines
    gap(line, quote) = BeforeGap;
    selection(line, quote) = BeforeSelection;
    quorum_failed(line) = BeforeQuorumFailed;
    unreachable(ids) = BeforeUnreachable;
    only_voter(id) = BeforeOnlyVoter;
    broker_differs(ids, setting) = BeforeBrokerDiffers;
    default_differs(setting) = BeforeDefaultDiffers;
    nothing_in_part() = BeforeNothingInPart;
    undescribed(topics) = BeforeUndescribed;
    missing_description(topic) = BeforeMissingDescription;
    state_safe() = BeforeStateSafe;
    state_unknown() = BeforeStateUnknown;
    shutdown_leaves_risk(ids) = BeforeShutdownLeavesRisk;
    shutdown_survived(ids) = BeforeShutdownSurvived;
    for_acks_all() = BeforeForAcksAll;
    has_advice() = BeforeHasAdvice;
    can_restart(id) = BeforeCanRestart;
    can_start(id) = BeforeCanStart;
    restart_unknown(id) = BeforeRestartUnknown;
    do_not_restart(id) = BeforeDoNotRestart;
    not_restartable_count(count) = BeforeNotRestartableCount;
    change_adds_nothing() = BeforeChangeAddsNothing;
    already(finding) = BeforeAlready;
    unknown_and_relevant(names) = BeforeUnknownAndRelevant;

    // Unknowns
    title_unknowns() = BeforeTitleUnknowns;
    unknown_version() = BeforeUnknownVersion;
    unknown_elr() = BeforeUnknownElr;
    unknown_elr_members() = BeforeUnknownElrMembers;
    unknown_shutdown() = BeforeUnknownShutdown;
    unknown_quorum() = BeforeUnknownQuorum;
    unknown_isr() = BeforeUnknownIsr;
    unknown_partitions() = BeforeUnknownPartitions;
    conditional(sentence, condition) = BeforeConditional;
    if_elr() = BeforeIfElr;
    if_no_elr() = BeforeIfNoElr;
    if_version(releases) = BeforeIfVersion;
    if_lost_power() = BeforeIfLostPower;
    if_unclean_shutdown() = BeforeIfUncleanShutdown;
    if_clean_shutdown() = BeforeIfCleanShutdown;
    if_stale_elr() = BeforeIfStaleElr;
    if_last_in_sync() = BeforeIfLastInSync;
    if_voters_lag() = BeforeIfVotersLag;
    if_worst() = BeforeIfWorst;

    // Lists
    and(first, second) = BeforeAnd;
    or(first, last) = BeforeOr;
    and_more(names, count) = BeforeAndMore;
    brokers(ids) = BeforeBrokers;
    one_of_brokers(ids) = BeforeOneOfBrokers;
    one_replica() = BeforeOneReplica;
    many_partitions(count, topics) = BeforeManyPartitions;
    more_hidden(count) = BeforeMoreHidden;
    commands_hidden() = BeforeCommandsHidden;

    // Events: a subject in English, a condition in Korean
    on_shutdown(who) = BeforeOnShutdown;
    on_crash(who) = BeforeOnCrash;
    on_power_loss(who) = BeforeOnPowerLoss;
    on_isolation(who) = BeforeOnIsolation;
    on_disk_loss(who) = BeforeOnDiskLoss;
    on_first_return(who) = BeforeOnFirstReturn;
    on_rack_loss(rack) = BeforeOnRackLoss;
    on_controller_loss(ids) = BeforeOnControllerLoss;
    on_next_controller_loss(ids) = BeforeOnNextControllerLoss;
    kind_shutdown() = BeforeKindShutdown;
    kind_crash() = BeforeKindCrash;
    kind_power_loss() = BeforeKindPowerLoss;
    kind_isolation() = BeforeKindIsolation;
    kind_disk_loss() = BeforeKindDiskLoss;
    kind_first_return() = BeforeKindFirstReturn;
    likewise(events) = BeforeLikewise;

    // Effects: a predicate in English, a clause in Korean
    loses_all(partition) = BeforeLosesAll;
    loses_newest(partition) = BeforeLosesNewest;
    leaves_leaderless(partition) = BeforeLeavesLeaderless;
    leaves_diverged(partition) = BeforeLeavesDiverged;
    has_unknown_impact(partition) = BeforeHasUnknownImpact;
    loses_quorum() = BeforeLosesQuorum;
    stops_writes(partition) = BeforeStopsWrites;
    stops_reads(partition) = BeforeStopsReads;
    shrinks_isr(partition) = BeforeShrinksIsr;

    // What is broken now
    title_now() = BeforeTitleNow;
    all_in_sync() = BeforeAllInSync;
    down(ids) = BeforeDown;
    taken_down(ids) = BeforeTakenDown;
    lagging(ids) = BeforeLagging;
    stale_voters(ids) = BeforeStaleVoters;
    lagging_voters(ids) = BeforeLaggingVoters;
    unreachable_voters(ids) = BeforeUnreachableVoters;
    some_voter_lags() = BeforeSomeVoterLags;
    lagging_voter_may_be_down() = BeforeLaggingVoterMayBeDown;
    now_offline(partitions) = BeforeNowOffline;
    now_rejecting(partitions) = BeforeNowRejecting;
    now_under_replicated(partitions) = BeforeNowUnderReplicated;
    now_reassigning(partitions) = BeforeNowReassigning;
    now_no_quorum() = BeforeNowNoQuorum;
    not_simulated(partitions) = BeforeNotSimulated;
    state_harmful(impact) = BeforeStateHarmful;
    start_first(ids) = BeforeStartFirst;
    check_log_dirs(ids) = BeforeCheckLogDirs;
    needs_election() = BeforeNeedsElection;
    may_need_election() = BeforeMayNeedElection;
    hazards_page() = BeforeHazardsPage;
    wait_for_replicas() = BeforeWaitForReplicas;

    // Restarts, faults and racks
    title_restart() = BeforeTitleRestart;
    restartable(ids) = BeforeRestartable;
    others_restartable(count) = BeforeOthersRestartable;
    not_known_safe(ids) = BeforeNotKnownSafe;
    not_restartable(ids) = BeforeNotRestartable;
    rolling_wait(ids) = BeforeRollingWait;
    rolling_order(ids) = BeforeRollingOrder;
    rolling_by_rack(racks) = BeforeRollingByRack;
    controller_last(id) = BeforeControllerLast;
    rolling_blocked(ids) = BeforeRollingBlocked;
    rolling_impossible() = BeforeRollingImpossible;
    title_faults() = BeforeTitleFaults;
    faults_lose_nothing() = BeforeFaultsLoseNothing;
    tolerance(without, with) = BeforeTolerance;
    title_racks() = BeforeTitleRacks;
    no_racks(command) = BeforeNoRacks;
    racks_safe(racks) = BeforeRacksSafe;
    racks_outage(racks) = BeforeRacksOutage;
    racks_loss(racks) = BeforeRacksLoss;
    without_rack(ids) = BeforeWithoutRack;

    // A change
    title_change() = BeforeTitleChange;
    change_harmful(impact) = BeforeChangeHarmful;
    completion_harmful(impact) = BeforeCompletionHarmful;
    while_changing(event, impact) = BeforeWhileChanging;
    right_after_change(event, impact) = BeforeRightAfterChange;
    once_changed(event, impact) = BeforeOnceChanged;
    rejected(partitions) = BeforeRejected;
    plan_names_down(ids) = MenuPlanNamesDown;
    plan_names_absent(ids) = BeforePlanNamesAbsent;
    beforehand() = BeforeBeforehand;
    right_after() = BeforeRightAfter;
    empty_elr(when, other, current) = BeforeEmptyElr;
    restore_isr() = BeforeRestoreIsr;
    await_reassignment() = BeforeAwaitReassignment;
    crash_remains() = BeforeCrashRemains;
    protects(partitions) = BeforeProtects;

    // Recommended changes
    advice() = BeforeAdvice;
    no_advice() = BeforeNoAdvice;
    set_cluster_minimum(setting) = BeforeSetClusterMinimum;
    controller_minimum_unknown(value) = BeforeControllerMinimumUnknown;
    minimum_falls(value) = BeforeMinimumFalls;
    check_broker_minimums() = BeforeCheckBrokerMinimums;
    set_replicas(count) = BeforeSetReplicas;
    set_min_isr(count) = BeforeSetMinIsr;
    disable_unclean() = BeforeDisableUnclean;
    spread() = BeforeSpread;
    risk_one_replica() = BeforeRiskOneReplica;
    risk_two_replicas() = BeforeRiskTwoReplicas;
    risk_restart() = BeforeRiskRestart;
    risk_last_replica() = BeforeRiskLastReplica;
    risk_default_min_isr() = BeforeRiskDefaultMinIsr;
    risk_stale_leader() = BeforeRiskStaleLeader;
    risk_rack() = BeforeRiskRack;
    verify() = BeforeVerify;
    throttle_stalls(rate) = BeforeThrottleStalls;
    lower_first() = BeforeLowerFirst;
    clean_first() = BeforeCleanFirst;
    wait_incomplete() = BeforeWaitIncomplete;
    wait_broker() = BeforeWaitBroker;
    wait_more_brokers() = BeforeWaitMoreBrokers;
    wait_plan() = BeforeWaitPlan;
    wait_outage() = BeforeWaitOutage;
    wait_loss() = BeforeWaitLoss;

    // Assumptions
    assumptions() = BeforeAssumptions;
    assume_basics(releases) = BeforeAssumeBasics;
    assume_quorum() = BeforeAssumeQuorum;
    assume_nothing_fetched() = BeforeAssumeNothingFetched;
    assume_complete() = BeforeAssumeComplete;
    assume_observers(ids) = BeforeAssumeObservers;
    excluded(events) = BeforeExcluded;

    // The scenario of a finding
    scenario_title(topic) = BeforeScenarioTitle;
    scenario_setup(partition) = BeforeScenarioSetup;
    scenario_not_recreated(partition) = BeforeScenarioNotRecreated;
    scenario_ready(partition) = BeforeScenarioReady;

    // Errors in the input and the options
    invalid_version(found) = BeforeInvalidVersion;
    contradiction() = BeforeContradiction;
    invalid_racks(found) = BeforeInvalidRacks;
    unknown_broker(id) = BeforeUnknownBroker;
    invalid_option(found) = BeforeInvalidOption;
    invalid_time(found) = BeforeInvalidTime;
    expect_field(field) = BeforeExpectField;
    expect_number(field) = BeforeExpectNumber;
    expect_topic_name() = BeforeExpectTopicName;
    expect_heading() = BeforeExpectHeading;
    expect_kcat_partition() = BeforeExpectKcatPartition;
    expect_whole_row() = BeforeExpectWholeRow;
    expect_syntax(format) = BeforeExpectSyntax;
    plan_proposed() = BeforePlanProposed;

    // Errors in a description
    too_many_brokers(partition, count) = BeforeTooManyBrokers;
    description_error(line, expected, found) = BeforeDescriptionError;
    description_lacks(line, expected) = BeforeDescriptionLacks;
    invalid_min_isr(topic, quote) = BeforeInvalidMinIsr;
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

    // Snapshots
    taken_at(time) = BeforeTakenAt;
    old_snapshot(age) = BeforeOldSnapshot;
    snapshot_from_future() = BeforeSnapshotFromFuture;
    missing_hidden() = BeforeMissingHidden;
    hidden_partitions(count) = BeforeHiddenPartitions;
    may_hide_topics(request, why) = BeforeMayHideTopics;
    missing_listener(count) = BeforeMissingListener;
    metadata_behind() = BeforeMetadataBehind;
    metadata_differs() = BeforeMetadataDiffers;
    metadata_unconfirmed() = BeforeMetadataUnconfirmed;
    quorum_not_read(why) = BeforeQuorumNotRead;
    no_controller() = BeforeNoController;
    not_fetching(ids) = BeforeNotFetching;
    reassignments_not_read(why) = BeforeReassignmentsNotRead;
    snapshot_version(found, version) = BeforeSnapshotVersion;
    second_snapshot(line) = BeforeSecondSnapshot;
    no_visible_topics() = BeforeNoVisibleTopics;
    assume_agreement() = BeforeAssumeAgreement;
    unknown_controller_unclean() = BeforeUnknownControllerUnclean;
    wait_minimum() = BeforeWaitMinimum;

    // Inputs that are refused
    two_states(line, partition, earlier) = BeforeTwoStates;
    two_states_across(line, partition, earlier) = BeforeTwoStatesAcross;
    too_many_skipped(max) = BeforeTooManySkipped;
    unknown_format(line, quote) = BeforeUnknownFormat;
    nothing_known() = BeforeNothingKnown;
    known_formats() = BeforeKnownFormats;

    // A topic in the playground
    title_playground() = BeforeTitlePlayground;
    playground_intro() = BeforePlaygroundIntro;
    playground_settings(rf, min, unclean) = BeforePlaygroundSettings;
    playground_assumed(value) = BeforePlaygroundAssumed;
    on() = BeforeOn;
    off() = BeforeOff;
    playground_impossible() = BeforePlaygroundImpossible;
    playground_release(release) = BeforePlaygroundRelease;
    playground_assumed_release(release) = BeforePlaygroundAssumedRelease;
    playground_state() = BeforePlaygroundState;
    playground_voters(count) = BeforePlaygroundVoters;
    playground_brokers(shown, count) = BeforePlaygroundBrokers;

    // The restart of a separate controller
    can_restart_controller(id) = BeforeCanRestartController;
    controller_restart_unknown(id) = BeforeControllerRestartUnknown;
    do_not_restart_controller(id) = BeforeDoNotRestartController;

    // Other reasons against an all-clear
    logged_fault(line, quote) = BeforeLoggedFault;
    logged_start(line) = BeforeLoggedStart;
    logged_leader_change(line) = BeforeLoggedLeaderChange;
    zone_of_start(zone) = BeforeZoneOfStart;
    empty_input(name) = BeforeEmptyInput;
    logged_isr(line) = BeforeLoggedIsr;
    unknown_command(line, quote) = BeforeUnknownCommand;
    stop_not_shown(line, quote) = BeforeStopNotShown;
    misplaced_plan(line) = BeforeMisplacedPlan;
    only_sizes() = BeforeOnlySizes;
    not_understood(line, quote) = BeforeNotUnderstood;
    several_not_understood(line, quote, more) = BeforeSeveralNotUnderstood;
    unreached(ids) = BeforeUnreached;
    not_reached(ids) = BeforeNotReached;
    may_list_brokers(line, ids) = BeforeMayListBrokers;

    // Logs beside a snapshot, and replicas in transition
    outdated_lines(count) = BeforeOutdatedLines;
    assumed_utc() = BeforeAssumedUtc;
    unknown_zone() = BeforeUnknownZone;
    offline_in_isr(partition, id) = BeforeOfflineInIsr;
    title_state() = BeforeTitleState;

    // The voters and their disks
    quorum_conflict(line) = BeforeQuorumConflict;
    single_controller() = BeforeSingleController;
    brokers_can_fail() = BeforeBrokersCanFail;
    add_controllers(id) = BeforeAddControllers;
    needs_dynamic_quorum() = BeforeNeedsDynamicQuorum;
    replaced_voters(ids) = BeforeReplacedVoters;
    rolling_replace_voters(ids) = BeforeRollingReplaceVoters;
    replace_voter(id) = BeforeReplaceVoter;
    find_old_directory() = BeforeFindOldDirectory;
    wait_majority() = BeforeWaitMajority;

    // Finalized levels
    finalized_levels(levels) = BeforeFinalizedLevels;
    elr_disabled() = BeforeElrDisabled;
    elr_preview() = BeforeElrPreview;
    raise_cluster_minimum(setting, value) = BeforeRaiseClusterMinimum;
    check_inheriting_topics() = BeforeCheckInheritingTopics;
    playground_features(names) = BeforePlaygroundFeatures;
}
