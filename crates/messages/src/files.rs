//! Explanations of checkpoint files, Docker Compose files and consumer groups.

use crate::compose::messages;

messages! {
    static_quorum() = FilesStaticQuorum;
    // The page
    example_epochs() = FilesExampleEpochs;
    example_high_watermarks() = FilesExampleHighWatermarks;
    example_compose() = FilesExampleCompose;
    example_group() = FilesExampleGroup;
    title_assumptions() = FilesTitleAssumptions;
    title_background() = FilesTitleBackground;
    title_related() = FilesTitleRelated;
    open() = FilesOpen;
    show_all(count) = FilesShowAll;
    and_more(items, count) = FilesAndMore;
    use_out() = FilesUseOut;

    // Errors
    needs_topics() = FilesNeedsTopics;
    at_line(line, cause) = FilesAtLine;
    expected(what, found) = FilesExpected;
    only_expected(what) = FilesOnlyExpected;
    expect_header() = FilesExpectHeader;
    expect_entry() = FilesExpectEntry;
    expect_increasing() = FilesExpectIncreasing;
    expect_once() = FilesExpectOnce;
    expect_row() = FilesExpectRow;
    expect_columns() = FilesExpectColumns;
    expect_number(name, min, max) = FilesExpectNumber;
    expect_either(name, first, second) = FilesExpectEither;
    wrong_count(count, found) = FilesWrongCount;
    no_rows() = FilesNoRows;
    bad_yaml(cause) = FilesBadYaml;
    stray_service() = FilesStrayService;
    bad_variable() = FilesBadVariable;
    no_broker() = FilesNoBroker;
    duplicate_id(id) = FilesDuplicateId;
    too_large(size) = FilesTooLarge;
    compressed() = FilesCompressed;
    empty() = FilesEmpty;
    no_byte_order_mark() = FilesNoByteOrderMark;
    rack_not_utf8() = FilesRackNotUtf8;
    truncated() = FilesTruncated;
    too_many_checkpoints(files, epochs) = FilesTooManyCheckpoints;
    too_many_brokers(max) = FilesTooManyBrokers;
    too_many_services(max) = FilesTooManyServices;

    // Leader epochs
    numbered(number) = FilesNumbered;
    no_header() = FilesNoHeader;
    no_entries() = FilesNoEntries;
    diverged(offset) = FilesDiverged;
    may_diverge(offset) = FilesMayDiverge;
    no_divergence() = FilesNoDivergence;
    latest_epoch(epoch, start) = FilesLatestEpoch;
    epoch_range(epoch, offsets) = FilesEpochRange;
    epoch_from(epoch, start) = FilesEpochFrom;
    epochs_legend() = FilesEpochsLegend;
    epochs_differ(offset, own, replica, other, newest) = FilesEpochsDiffer;
    both_reach() = FilesBothReach;
    if_both_reach() = FilesIfBothReach;
    truncates(replica, newest, offset) = FilesTruncates;
    not_repaired() = FilesNotRepaired;
    may_be_earlier() = FilesMayBeEarlier;
    starts_late(replica, start) = FilesStartsLate;
    epoch_gaps(replica, epochs) = FilesEpochGaps;
    compared_with(newest) = FilesComparedWith;
    same_partition() = FilesSamePartition;
    add_replica() = FilesAddReplica;
    epochs_format() = FilesEpochsFormat;
    epochs_purpose() = FilesEpochsPurpose;
    epochs_limits() = FilesEpochsLimits;

    // Offset checkpoints
    high_watermark() = FilesHighWatermark;
    recovery_point() = FilesRecoveryPoint;
    log_start() = FilesLogStart;
    first_dirty() = FilesFirstDirty;
    offsets_read(term, count) = FilesOffsetsRead;
    offsets_differ(term, partitions) = FilesOffsetsDiffer;
    offsets_legend(term) = FilesOffsetsLegend;
    none_committed() = FilesNoneCommitted;
    committed_up_to(offset, last) = FilesCommittedUpTo;
    why_differ() = FilesWhyDiffer;
    offsets_topic() = FilesOffsetsTopic;
    assumed_high_watermarks() = FilesAssumedHighWatermarks;
    offsets_format() = FilesOffsetsFormat;
    about_high_watermark() = FilesAboutHighWatermark;
    high_watermark_limits() = FilesHighWatermarkLimits;
    about_recovery_point() = FilesAboutRecoveryPoint;
    about_log_start() = FilesAboutLogStart;
    about_first_dirty() = FilesAboutFirstDirty;
    end_offsets(count) = FilesEndOffsets;
    hot_partitions(partitions) = FilesHotPartitions;
    empty_partitions(partitions) = FilesEmptyPartitions;
    about_end_offsets() = FilesAboutEndOffsets;

    // Consumer groups
    group(name) = FilesGroup;
    lag_total(total) = FilesLagTotal;
    lag_zero() = FilesLagZero;
    healthy_groups(count, names) = FilesHealthyGroups;
    lag_partial(total, unknown, count) = FilesLagPartial;
    lag_unknown() = FilesLagUnknown;
    group_row(lag, committed, end) = FilesGroupRow;
    group_legend() = FilesGroupLegend;
    rebalancing() = FilesRebalancing;
    unassigned(partitions) = FilesUnassigned;
    no_commit(partitions) = FilesNoCommit;
    no_end(partitions) = FilesNoEnd;
    negative_lag(partitions) = FilesNegativeLag;
    commit_beyond_end(partitions) = FilesCommitBeyondEnd;
    skewed(partition, lag, total) = FilesSkewed;
    idle_members(count) = FilesIdleMembers;
    one_each() = FilesOneEach;
    lag_definition() = FilesLagDefinition;
    lag_not_done() = FilesLagNotDone;
    lag_not_unread() = FilesLagNotUnread;
    lag_not_time() = FilesLagNotTime;
    lag_not_durable() = FilesLagNotDurable;

    // Docker Compose
    scenario_title() = FilesScenarioTitle;
    with_zookeeper(kafka, brokers, voters) = FilesWithZookeeper;
    with_combined(kafka, brokers, voters) = FilesWithCombined;
    with_separate(kafka, brokers, voters) = FilesWithSeparate;
    broker(id) = FilesBroker;
    controller(id) = FilesController;
    rack(name) = FilesRack;
    topic(name, rf, min, unclean) = FilesTopic;
    new_topic(rf, min, unclean) = FilesNewTopic;
    rf_above_brokers(rf, brokers) = FilesRfAboveBrokers;
    min_above_rf() = FilesMinAboveRf;
    one_replica() = FilesOneReplica;
    min_equals_rf() = FilesMinEqualsRf;
    min_one() = FilesMinOne;
    small_quorum(voters) = FilesSmallQuorum;
    offsets_rf_above_brokers(rf) = FilesOffsetsRfAboveBrokers;
    offsets_rf_one() = FilesOffsetsRfOne;
    zookeeper_removed() = FilesZookeeperRemoved;
    voters_differ(voters, controllers) = FilesVotersDiffer;
    settings_differ(name) = FilesSettingsDiffer;
    controller_decides(name) = FilesControllerDecides;
    broker_decides(name) = FilesBrokerDecides;
    ignored(names) = FilesIgnored;
    unresolved(names) = FilesUnresolved;
    external(names) = FilesExternal;
    variable_defaults(names) = FilesVariableDefaults;
    unused(names) = FilesUnused;
    other_services(names) = FilesOtherServices;
    was_flat() = FilesWasFlat;
    assumed_version(releases) = FilesAssumedVersion;
    mixed_versions() = FilesMixedVersions;
    assumed_voters() = FilesAssumedVoters;
    assumed_roles(names) = FilesAssumedRoles;
    assumed_ids(ids) = FilesAssumedIds;
    assumed_default(names) = FilesAssumedDefault;
    created_topic(name) = FilesCreatedTopic;
    default_topic() = FilesDefaultTopic;
    single_broker(id) = FilesSingleBroker;
    combined_first(count) = FilesCombinedFirst;
    fewer_voters(count) = FilesFewerVoters;
    controller_racks() = FilesControllerRacks;
    racks_dropped() = FilesRacksDropped;
    compose_limits() = FilesComposeLimits;
    compose_one_host() = FilesComposeOneHost;

    // Logs, Strimzi and server.properties
    example_log() = FilesExampleLog;
    needs_id() = FilesNeedsId;
    no_other_nodes() = FilesNoOtherNodes;
    assumed_nodes(ids) = FilesAssumedNodes;
    assumed_node() = FilesAssumedNode;
    assumed_cluster(cluster) = FilesAssumedCluster;
    configuration_limits() = FilesConfigurationLimits;
    does_not_start(names) = FilesDoesNotStart;
    image_needs_kraft() = FilesImageNeedsKraft;
    image_needs_all_settings() = FilesImageNeedsAllSettings;
    offsets_min_above_rf(rf, min) = FilesOffsetsMinAboveRf;

    // Assumptions about Strimzi and server.properties
    no_version(release) = FilesNoVersion;
    strimzi_ids() = FilesStrimziIds;
}
