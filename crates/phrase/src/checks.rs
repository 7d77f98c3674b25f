//! The checks and headlines of `highwater before` and before.html.

use crate::compose::messages;

messages! {
    title() = ChecksTitle;
    passed() = ChecksPassed;
    failed() = ChecksFailed;
    not_checked() = ChecksNotChecked;
    input() = ChecksInput;
    replicas() = ChecksReplicas;
    quorum() = ChecksQuorum;
    disk_space() = ChecksDiskSpace;
    copy_time() = ChecksCopyTime;
    throttles() = ChecksThrottles;
    logs() = ChecksLogs;
    unchecked(names) = ChecksUnchecked;
    add_output(command) = ChecksAddOutput;
    more(count) = ChecksMore;
    on_line(line) = ChecksOnLine;
    in_snapshot(time) = ChecksInSnapshot;
    can_replace(broker) = ChecksCanReplace;
    do_not_replace(broker) = ChecksDoNotReplace;
    replace_unknown(broker) = ChecksReplaceUnknown;
    do_not_change() = ChecksDoNotChange;
    change_unknown() = ChecksChangeUnknown;
    input_agrees(count) = ChecksInputAgrees;
    not_running(broker) = ChecksNotRunning;
    not_in_log_dirs(broker) = ChecksNotInLogDirs;
    two_racks(broker) = ChecksTwoRacks;
    missing_log(broker, partitions) = ChecksMissingLog;
    lagging_log(broker, partitions) = ChecksLaggingLog;
    replicas_unknown() = ChecksReplicasUnknown;
    partitions_hold() = ChecksPartitionsHold;
    not_needed(broker) = ChecksNotNeeded;
    change_holds() = ChecksChangeHolds;
    voters_caught_up(count, total) = ChecksVotersCaughtUp;
    quorum_not_observed() = ChecksQuorumNotObserved;
    no_majority() = ChecksNoMajority;
    zookeeper() = ChecksZookeeper;
    replaced_voter(broker) = ChecksReplacedVoter;
    logs_are_quiet() = ChecksLogsAreQuiet;
    no_logs() = ChecksNoLogs;
    no_racks() = ChecksNoRacks;
    details(changes) = ChecksDetails;
    disk_used(percent) = ChecksDiskUsed;
    log_size(size) = ChecksLogSize;
    offline_directories(count) = ChecksOfflineDirectories;
    catching_up() = ChecksCatchingUp;
    small_log(broker, partitions) = ChecksSmallLog;
    quoted(sentences, text) = ChecksQuoted;
    logs_not_understood() = ChecksLogsNotUnderstood;
    with_places(sentence, places) = ChecksWithPlaces;
    has_no_replicas(node) = ChecksHasNoReplicas;
    relieved(sentence) = ChecksRelieved;
    time_under_load() = ChecksTimeUnderLoad;
}
