//! Explanations of log messages.

use crate::compose::messages;

messages! {
    // Sections
    title_timeline() = LogsTitleTimeline;
    source_partition(name) = LogsSourcePartition;
    source_other() = LogsSourceOther;
    on_broker(id) = LogsOnBroker;
    repeated(count) = LogsRepeated;
    repeated_until(count, time) = LogsRepeatedUntil;
    unrecognized(count, lines) = LogsUnrecognized;
    no_all_clear() = LogsNoAllClear;
    only_routine() = LogsOnlyRoutine;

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
}
