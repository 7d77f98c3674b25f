//! Explanations of log messages.

use crate::compose::messages;

messages! {
    // Sections
    title_timeline() = LogsTitleTimeline;
    source_partition(name) = LogsSourcePartition;
    source_other() = LogsSourceOther;
    source_all() = LogsSourceAll;
    on_broker(id) = LogsOnBroker;
    repeated(count) = LogsRepeated;
    repeated_until(count, time) = LogsRepeatedUntil;
    unrecognized(count, lines) = LogsUnrecognized;
    no_all_clear() = LogsNoAllClear;
    only_routine() = LogsOnlyRoutine;
    quiet() = LogsQuiet;
    only_unrecognized(count) = LogsOnlyUnrecognized;
    first_unrecognized(quote) = LogsFirstUnrecognized;

    // Events
    isr_shrank(from, to) = LogsIsrShrank;
    isr_expanded(from, to) = LogsIsrExpanded;
    isr_updated(isr) = LogsIsrUpdated;
    isr_under_min(isr) = LogsIsrUnderMin;
    isr_rejected() = LogsIsrRejected;
    truncated(offset) = LogsTruncated;
    fenced(ids) = LogsFenced;
    shutdown(id) = LogsShutdown;
    stopped(id) = LogsStopped;
    log_dir() = LogsLogDir;
    became_leader(epoch, offset) = LogsBecameLeader;
    unclean() = LogsUnclean;
    no_leader() = LogsNoLeader;
    not_enough_members(size, isr, min) = LogsNotEnoughMembers;
    not_enough_size(size, min) = LogsNotEnoughSize;
    not_enough() = LogsNotEnough;
    after_append() = LogsAfterAppend;
    leader_changed() = LogsLeaderChanged;
    no_response() = LogsNoResponse;
    expired() = LogsExpired;
    commit_rejected() = LogsCommitRejected;
    commit_failed() = LogsCommitFailed;
    poll_timeout() = LogsPollTimeout;
    consumer_truncation() = LogsConsumerTruncation;
    out_of_range() = LogsOutOfRange;

    // What each means, whether records may be lost, and what to check
    about_isr_change() = LogsAboutIsrChange;
    about_election() = LogsAboutElection;
    about_shutdown() = LogsAboutShutdown;
    about_leader_changed() = LogsAboutLeaderChanged;
    about_isr_rejected() = LogsAboutIsrRejected;
    about_isr_shrank() = LogsAboutIsrShrank;
    about_commit_failed() = LogsAboutCommitFailed;
    about_left_group() = LogsAboutLeftGroup;
    about_no_response() = LogsAboutNoResponse;
    about_fenced() = LogsAboutFenced;
    about_expired() = LogsAboutExpired;
    about_no_leader() = LogsAboutNoLeader;
    about_not_enough() = LogsAboutNotEnough;
    about_after_append() = LogsAboutAfterAppend;
    about_log_dir() = LogsAboutLogDir;
    about_out_of_range() = LogsAboutOutOfRange;
    about_truncated() = LogsAboutTruncated;
    about_consumer_truncation() = LogsAboutConsumerTruncation;
    about_unclean() = LogsAboutUnclean;

    // Committed records that the leader lacks
    truncated_committed(offset, hw) = LogsTruncatedCommitted;
    truncation_refused() = LogsTruncationRefused;
    about_committed_lost() = LogsAboutCommittedLost;

    // Nodes, connections and requests
    wrong_broker() = LogsWrongBroker;
    about_wrong_broker() = LogsAboutWrongBroker;
    clean_election(leader) = LogsCleanElection;
    about_clean_election() = LogsAboutCleanElection;
    connection_failed(node) = LogsConnectionFailed;
    about_connection_failed() = LogsAboutConnectionFailed;
    unknown_partition() = LogsUnknownPartition;
    about_unknown_partition() = LogsAboutUnknownPartition;
    metadata_timeout() = LogsMetadataTimeout;
    about_metadata_timeout() = LogsAboutMetadataTimeout;
    too_few_brokers() = LogsTooFewBrokers;
    about_too_few_brokers() = LogsAboutTooFewBrokers;
    restart_refused(broker) = LogsRestartRefused;
    about_restart_refused() = LogsAboutRestartRefused;
    fetcher_failed() = LogsFetcherFailed;
    about_fetcher_failed() = LogsAboutFetcherFailed;
    heartbeat_timed_out() = LogsHeartbeatTimedOut;
    about_heartbeat_timed_out() = LogsAboutHeartbeatTimedOut;
    fatal_error() = LogsFatalError;
    fatal_cause(quote) = LogsFatalCause;
    started_after(seconds) = LogsStartedAfter;
    about_fatal_error() = LogsAboutFatalError;
    missing_listener() = LogsMissingListener;
    about_missing_listener() = LogsAboutMissingListener;
    no_majority() = LogsNoMajority;
    about_no_majority() = LogsAboutNoMajority;
    out_of_order_sequence() = LogsOutOfOrderSequence;
    about_out_of_order_sequence() = LogsAboutOutOfOrderSequence;
    no_connection() = LogsNoConnection;
    request_failed() = LogsRequestFailed;
    rebalanced() = LogsRebalanced;

    // Beside a snapshot
    before_snapshot(event) = LogsBeforeSnapshot;

    // The metadata log and stray logs
    metadata_truncation_refused(offset, hw) = LogsMetadataTruncationRefused;
    committed_metadata_truncated(offset) = LogsCommittedMetadataTruncated;
    about_metadata_lost() = LogsAboutMetadataLost;
    metadata_truncated(offset) = LogsMetadataTruncated;
    about_metadata_truncated() = LogsAboutMetadataTruncated;
    named_as_leader(node) = LogsNamedAsLeader;
    about_named_as_leader() = LogsAboutNamedAsLeader;
    two_leaders(epoch) = LogsTwoLeaders;
    about_two_leaders() = LogsAboutTwoLeaders;
    stray_log() = LogsStrayLog;
    stray_reassigned() = LogsStrayReassigned;
    stray_without_topic_id() = LogsStrayWithoutTopicId;
    stray_unknown_topic() = LogsStrayUnknownTopic;
    stray_directory(path) = LogsStrayDirectory;
    about_reassigned_log() = LogsAboutReassignedLog;
    about_log_without_topic_id() = LogsAboutLogWithoutTopicId;
    about_stray_log() = LogsAboutStrayLog;
    about_forgotten_topic() = LogsAboutForgottenTopic;
}
