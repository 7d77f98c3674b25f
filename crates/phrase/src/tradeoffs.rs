//! What each setting buys and what it costs: the score, the table of failures, the stress test and the charts.

use crate::compose::messages;

messages! {
    // The figures of an outcome
    without_reads() = TradeWithoutReads;
    to_acknowledge() = TradeToAcknowledge;
    ack_p50() = TradeAckP50;
    ack_p99() = TradeAckP99;
    storage() = TradeStorage;
    skipped() = TradeSkipped;
    reprocessed() = TradeReprocessed;
    lag() = TradeLag;
    rebalancing() = TradeRebalancing;
    lost_of() = TradeLostOf;
    rejected(count) = TradeRejected;
    unknown(count) = TradeUnknown;
    simulated() = TradeSimulated;
    latency_note() = TradeLatencyNote;

    // What each control costs
    rf_one() = TradeRfOne;
    rf_many(count) = TradeRfMany;
    min_ignored(acks) = TradeMinIgnored;
    min_uncommitted(acks) = TradeMinUncommitted;
    min_unreachable() = TradeMinUnreachable;
    min_one() = TradeMinOne;
    min_all(count) = TradeMinAll;
    min_some(count, down) = TradeMinSome;
    unclean_off() = TradeUncleanOff;
    unclean_on() = TradeUncleanOn;
    unclean_ignored() = TradeUncleanIgnored;
    acks_not_default(time) = TradeAcksNotDefault;
    acks_none() = TradeAcksNone;
    acks_leader(time) = TradeAcksLeader;
    acks_all(time) = TradeAcksAll;
    see_difference() = TradeSeeDifference;

    // The table of failures
    tab_failures() = TradeTabFailures;
    tab_settings() = TradeTabSettings;
    tab_stress() = TradeTabStress;
    more() = TradeMore;
    failure() = TradeFailure;
    yours() = TradeYours;
    unclean() = TradeUnclean;
    pin() = TradePin;
    unpin() = TradeUnpin;
    press_cell() = TradePressCell;
    partial_legend() = TradePartialLegend;
    not_applicable() = TradeNotApplicable;
    reads_stop(time) = TradeReadsStop;
    slow_acks() = TradeSlowAcks;
    seconds_legend() = TradeSecondsLegend;
    everyday() = TradeEveryday;
    disasters() = TradeDisasters;
    waits(time) = TradeWaits;
    stops(time) = TradeStops;
    everything_lost() = TradeEverythingLost;
    partition_lost() = TradePartitionLost;
    survival(everyday, total, disasters, all) = TradeSurvival;
    gain_with(settings, gains) = TradeGainWith;
    cost(costs) = TradeCost;
    none_in_these() = TradeNoneInThese;
    avoids_failed_writes(failures) = TradeAvoidsFailedWrites;
    adds_failed_writes(failures) = TradeAddsFailedWrites;
    fewer_replicas_wait_less() = TradeFewerReplicasWaitLess;
    no_difference(settings) = TradeNoDifference;
    one_failure() = TradeOneFailure;
    some_failures(count) = TradeSomeFailures;
    avoids_loss(failures) = TradeAvoidsLoss;
    avoids_loss_by_waiting(failures) = TradeAvoidsLossByWaiting;
    adds_loss(failures) = TradeAddsLoss;
    smaller_loss(failures) = TradeSmallerLoss;
    larger_loss(failures) = TradeLargerLoss;
    shorter_writes(failures) = TradeShorterWrites;
    longer_writes(failures) = TradeLongerWrites;
    shorter_reads(failures) = TradeShorterReads;
    longer_reads(failures) = TradeLongerReads;
    faster_acks(failures) = TradeFasterAcks;
    slower_acks(failures) = TradeSlowerAcks;
    no_wait() = TradeNoWait;
    less_storage(count, before) = TradeLessStorage;
    more_storage(count, before) = TradeMoreStorage;

    // The grid
    depends_on_moment(acks) = TradeDependsOnMoment;

    // The stress test
    stress_title(count) = TradeStressTitle;
    stress_progress(done, count) = TradeStressProgress;
    stress_legend() = TradeStressLegend;
    records_lost(count) = TradeRecordsLost;
    stress_caveat() = TradeStressCaveat;
    stress_spared(count) = TradeStressSpared;
    stress_undecided() = TradeStressUndecided;
    stress_mix(count, total, faults) = TradeStressMix;
    stress_diluted() = TradeStressDiluted;
    no_replica_hit() = TradeNoReplicaHit;
    one_zone_lost(count) = TradeOneZoneLost;
    commits_lost(failures) = TradeCommitsLost;
    duplicated(count) = TradeDuplicated;
    reordered(count) = TradeReordered;
    retries_harm(harm) = TradeRetriesHarm;
    own_producer(settings) = TradeOwnProducer;
    added_brokers(count) = TradeAddedBrokers;
    offline_legend() = TradeOfflineLegend;
    offsets_topic(rf, min) = TradeOffsetsTopic;
    set_later(time, setting) = TradeSetLater;
    only_zone_lost() = TradeOnlyZoneLost;
    stress_single(count, other) = TradeStressSingle;
    text_settings(settings) = TradeTextSettings;
    no_verdict(count) = TradeNoVerdict;
    other_cluster() = TradeOtherCluster;
    change_mix() = TradeChangeMix;
    fault_crash() = TradeFaultCrash;
    fault_power_cut() = TradeFaultPowerCut;
    fault_lost_disk() = TradeFaultLostDisk;
    fault_isolation() = TradeFaultIsolation;
    fault_lag() = TradeFaultLag;
    fault_maintenance() = TradeFaultMaintenance;
    max_faults() = TradeMaxFaults;
    incidents(count) = TradeIncidents;
    new_incidents(seed) = TradeNewIncidents;
    watch_incident() = TradeWatchIncident;
    incident(number) = TradeIncident;
    with_loss() = TradeWithLoss;
    first_loss() = TradeFirstLoss;
    interval() = TradeInterval;
    undecided() = TradeUndecided;

    // The charts
    chart_isr(size, min) = TradeChartIsr;
    chart_latency(time) = TradeChartLatency;
    chart_lag(count) = TradeChartLag;
}
