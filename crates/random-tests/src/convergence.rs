//! What a cluster has to reach once its faults are repaired.

use highwater_engine::command::{Election, Produce, RecordKey};
use highwater_engine::consumer::{LogEdge, StartAt};
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::pair::Pair;
use highwater_engine::reconcile::Discrepancy;
use highwater_engine::{Cluster, Command, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, RecordId};
use highwater_scenario::outcome::user_partitions;

use crate::failure::{Checked, Failure, Property, ensure};
use crate::invariants::{first_undone, is_at_least_once, mirror};
use crate::preconditions;
use crate::repair;
use crate::run::Run;
use crate::topics::{is_compacted, topic_of};

/// The waits between the operator's visits, in seconds. Together they outlast every timeout.
const WAITS: [Millis; 12] = [2, 10, 10, 20, 20, 40, 60, 60, 120, 300, 300, 600];

/// The longest further wait for a copy without a longer forecast, or for a producer that only counts its retries.
const MAX_HOURS: usize = 3;

/// What the names of the writes that have to succeed begin with.
const LAST_WRITE: &str = "last";

/// Waits for each cluster, and then for a mirror.
pub(crate) fn check(run: &mut Run) -> Checked {
    for site in run.clusters.sites() {
        run.site = *site;
        check_cluster(run)?;
    }
    if comparable_pair(run).is_none() {
        return Ok(());
    }
    eventually(run, |run| {
        comparable_pair(run).map_or(Ok(()), |pair| mirror::check_complete(pair, &run.events[0]))
    })?
}

/// The pair, if both clusters can be repaired and have kept all their records.
pub(crate) fn comparable_pair(run: &Run) -> Option<Pair<'_>> {
    run.clusters.pair().filter(|it| {
        run.keeps_all_records()
            && !run.clusters.has_lost_metadata()
            && [it.source, it.target].into_iter().all(preconditions::quorum_can_elect)
    })
}

/// Waits for the replicas, then writes to every partition and waits for the clients.
fn check_cluster(run: &mut Run) -> Checked {
    let mut recovered = eventually(run, replicas_have_recovered)?;
    // A restart that is still due must not fall among the writes that have to succeed.
    if !repair::zookeeper_repairs(run).is_empty() {
        recovered = eventually(run, replicas_have_recovered)?;
    }
    if run.clusters.has_lost_metadata() || !preconditions::quorum_can_elect(run.cluster()) {
        return Ok(());
    }
    recovered?;
    if run.invariants().is_durable() && !run.invariants().requires(Property::NoDivergence) {
        elect_differing_replicas(run)?;
    }
    if !run.has_clients() {
        return nothing_is_missing(run);
    }
    if run.cluster().consumer().is_none() {
        let from = StartAt::Edge(LogEdge::Earliest);
        run.submit(&Command::Consume(PartitionId(0), from, Isolation::ReadUncommitted))?;
    }
    // After a gap in its sequence numbers, an idempotent producer loses one more write.
    write_everywhere(run, "first", 2)?;
    run.wait(10_000)?;
    // Keys go to other partitions once the producer knows that their topic has grown.
    let has_keys = user_partitions(run.cluster()).any(|id| is_compacted(run.cluster(), id));
    if has_keys || run.cluster().partitions().any(|id| run.cluster().final_error(id).is_some()) {
        // That write can itself leave a gap, if a metadata request has yet to time out.
        run.wait(run.cluster().config().timings.request_timeout)?;
        write_everywhere(run, "second", 2)?;
        run.wait(10_000)?;
    }
    write_everywhere(run, LAST_WRITE, 100)?;
    eventually(run, |run| {
        replicas_have_recovered(run)?;
        clients_have_recovered(run)
    })??;
    nothing_is_missing(run)
}

/// Waits until a check passes, and returns its last result. The outer error is a broken invariant.
fn eventually(run: &mut Run, holds: impl Fn(&Run) -> Checked) -> Result<Checked, Failure> {
    // Lost metadata ends a run, and no operator can repair that.
    let holds = |run: &Run| if run.clusters.has_lost_metadata() { Ok(()) } else { holds(run) };
    if holds_after_visits(run, &holds)? {
        return Ok(Ok(()));
    }
    // With a long round trip, a large log takes longer to copy than any timeout.
    if run.cluster().is_rebuilding() {
        let forecast = run.cluster().catch_ups().into_iter().filter_map(|copy| copy.time_left);
        run.wait(forecast.fold(MAX_HOURS as Millis * 3_600_000, Ord::max))?;
    }
    if let Some(time) = run.clusters.pair().and_then(Pair::time_to_catch_up) {
        run.wait(time)?;
    }
    // A group that takes a second for each record can have a backlog of more than all those waits.
    if run.cluster().groups().any(|it| it.partitions().any(|id| it.lag(id) > Some(0))) {
        let each = run.cluster().groups().map(|group| group.config().each).fold(0, Ord::max);
        run.wait(3_600_000 + each * run.cluster().lag_in_bytes_and_records().1)?;
    }
    // Without a delivery timeout, a batch behind a gap uses all its retries, which can take an hour.
    for _ in 0..run.cluster().producer().pending.len().min(MAX_HOURS) {
        if run.cluster().producer().pending.values().any(|it| it.deadline == Millis::MAX) {
            run.wait(3_600_000)?;
        }
    }
    // A broker that is being retired stops after its copy.
    holds_after_visits(run, &holds)?;
    Ok(holds(run))
}

fn holds_after_visits(run: &mut Run, holds: &impl Fn(&Run) -> Checked) -> Result<bool, Failure> {
    for seconds in WAITS {
        repair::operate(run)?;
        run.wait(seconds * 1_000)?;
        if holds(run).is_ok() {
            return Ok(true);
        }
    }
    Ok(false)
}

fn write_everywhere(run: &mut Run, name: &str, retries: u32) -> Checked {
    for id in user_partitions(run.cluster()).collect::<Vec<_>>() {
        let write = write_to(run.cluster(), id, format!("{name}{}", id.0));
        run.submit(&Command::Produce(Produce { retries: Some(retries), ..write }))?;
    }
    Ok(())
}

fn write_to(cluster: &Cluster, id: PartitionId, name: String) -> Produce {
    let needs_key = is_compacted(cluster, id);
    let key =
        needs_key.then(|| RecordKey { name: format!("k{}", id.0).into(), is_tombstone: false });
    let partition = if needs_key { topic_of(cluster, id) } else { id };
    Produce { key, ..Produce::new(name, partition) }
}

/// A failure with the condition of the scenario language that does not hold.
#[track_caller]
fn expect(holds: bool, property: Property, condition: String) -> Checked {
    if holds {
        return Ok(());
    }
    let message = format!("`{condition}` does not hold after the repairs");
    Err(Failure::new(property, message).expecting(condition))
}

fn replicas_have_recovered(run: &Run) -> Checked {
    let cluster = run.cluster();
    let property = Property::ReplicasRecover;
    let has_controller = cluster.voters().is_empty() || cluster.active_controller().is_some();
    expect(has_controller, property, "not controller = none".to_owned())?;
    for broker in cluster.brokers() {
        ensure!(broker.is_up(), ReplicasRecover, "{:?} is {:?}", broker.id, broker.process);
    }
    for id in cluster.partitions() {
        let name = cluster.config().partition_name(id);
        let (Some(partition), Some(leader)) = (cluster.registration(id), cluster.acting_leader(id))
        else {
            return expect(false, property, format!("not under-min-isr {name}"));
        };
        let count = partition.replicas.len();
        expect(partition.isr.len() == count, property, format!("isr-size {name} = {count}"))?;
        expect(
            !partition.is_reassigning(),
            property,
            format!("adding {name} = none and removing {name} = none"),
        )?;
        expect(!cluster.is_under_min_isr(id), property, format!("not under-min-isr {name}"))?;
        for follower in &partition.replicas {
            let offsets =
                cluster.replica(*follower, id).map(|it| (it.log.high_watermark(), it.log.end()));
            let end = leader.log.end();
            ensure!(
                offsets == Some((end, end)),
                ReplicasRecover,
                "{name} ends at {end}, but on {follower:?} HW and end are {offsets:?}"
            );
        }
    }
    expect(cluster.records_are_quiet(), property, "quiet".to_owned())
}

fn clients_have_recovered(run: &Run) -> Checked {
    let cluster = run.cluster();
    let property = Property::ClientsRecover;
    let written = cluster.ledger().batches().map(|(_, batch)| batch);
    for batch in written.filter(|batch| batch.name.starts_with(LAST_WRITE)) {
        let is_acked = matches!(batch.outcome, ProduceOutcome::Acked(_));
        expect(is_acked, property, format!("acked {}", batch.name))?;
    }
    if let Some(consumer) = cluster.consumer()
        && let Some(leader) = cluster.acting_leader(consumer.partition)
    {
        let end = match consumer.isolation {
            Isolation::ReadUncommitted => leader.log.high_watermark(),
            Isolation::ReadCommitted => cluster.last_stable(leader.broker, consumer.partition),
        };
        expect(consumer.position >= end, property, format!("consumed >= {end}"))?;
    }
    for group in cluster.groups().filter(|group| preconditions::group_can_finish(cluster, *group)) {
        let prefix = group.name().as_ref().map(|name| format!("group {name} ")).unwrap_or_default();
        for id in group.partitions() {
            let name = cluster.config().partition_name(id);
            let progress = group.reader_of(id).and(group.progress(id));
            let has_read = progress.is_some_and(|it| it.position == it.end);
            expect(has_read, property, format!("{prefix}unread {name} = 0"))?;
            let has_processed = !is_at_least_once(run.invariants(), cluster, group)
                || first_undone(run.invariants(), group, id).is_none();
            expect(has_processed, Property::AtLeastOnce, format!("{prefix}undone {name} = none"))?;
        }
    }
    let may_be_busy =
        cluster.groups().any(|group| !preconditions::group_can_finish(cluster, group));
    expect(may_be_busy || cluster.is_quiet(), property, "quiet".to_owned())
}

/// Compares the logs themselves, in case the engine has missed a verdict.
fn nothing_is_missing(run: &Run) -> Checked {
    let (cluster, ledger) = (run.cluster(), run.cluster().ledger());
    for id in cluster.partitions() {
        let name = cluster.config().partition_name(id);
        let is_excused = |record: &RecordId| {
            ledger.batch_of(*record).is_some_and(|(batch, index)| {
                run.invariants().acked_excuse(ledger.batch(batch), index).is_some()
            })
        };
        let missing = cluster.discrepancies(id, Discrepancy::Missing).unwrap_or_default();
        expect(missing.iter().all(is_excused), Property::NoLoss, format!("missing {name} = none"))?;
        if run.invariants().requires(Property::NoDivergence) {
            let differing = differing_replica(cluster, id);
            ensure!(differing.is_none(), NoDivergence, "{name} differs on {differing:?}");
        }
    }
    Ok(())
}

/// A replica that has another record than its leader at some offset.
fn differing_replica(cluster: &Cluster, id: PartitionId) -> Option<BrokerId> {
    let leader = cluster.acting_leader(id)?;
    let mut replicas = cluster.brokers().iter().filter_map(|broker| broker.replica(id));
    let differing = replicas.find(|replica| {
        let (from, to) = (leader.log.start().max(replica.log.start()), leader.log.end());
        let mut pairs = leader.log.range(from, to).iter().zip(replica.log.range(from, to));
        !pairs.all(|(ours, theirs)| ours.agrees_with(*theirs))
    });
    differing.map(|replica| replica.broker)
}

/// Any in-sync replica may be the next leader, so one whose log differs has to lead without a loss too.
fn elect_differing_replicas(run: &mut Run) -> Checked {
    for id in run.cluster().partitions().collect::<Vec<_>>() {
        let (Some(next), Some(partition)) =
            (differing_replica(run.cluster(), id), run.cluster().registration(id))
        else {
            continue;
        };
        let mut replicas = partition.replicas.clone();
        replicas.sort_by_key(|replica| *replica != next);
        run.submit(&Command::Reassign(id, replicas))?;
        run.submit(&Command::Elect(id, Election::Preferred))?;
        run.wait(10_000)?;
    }
    Ok(())
}
