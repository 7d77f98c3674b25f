//! One sentence on the present state of a live run: why its traffic is not served, or how safely it is.

use highwater_engine::obstacle::Obstacle;
use highwater_engine::{Cluster, PartitionId};
use highwater_phrase::{Lang, Locale, Sentence, status as words};
use highwater_protocol::produce::Acks;
use highwater_protocol::quorum::is_majority;
use highwater_scenario::outcome::user_partitions;

use crate::caveats;

/// The present obstacle and the producer's errors; `None` while the cluster works.
pub(crate) fn status(cluster: &Cluster, lang: Lang) -> Option<Sentence> {
    let voters = cluster.voters();
    let no_controller = (!voters.is_empty() && cluster.active_controller().is_none()).then(|| {
        // A controller with a new disk is still in the quorum, but knows nothing of it and can't vote.
        let quorum = voters
            .iter()
            .map(|node| node.voter.voters.ids())
            .max_by_key(|ids| ids.len())
            .unwrap_or_default();
        let intact = voters.iter().filter(|node| node.voter.votes());
        let running = intact.clone().filter(|node| node.is_up).count();
        let words = match (is_majority(running, quorum), is_majority(intact.count(), quorum)) {
            (true, _) => words::no_controller,
            (false, true) => words::quorum_lost,
            (false, false) => words::quorum_disks_lost,
        };
        words(lang, running, quorum.len())
    });
    if !cluster.producer().is_up() {
        return Some(Sentence {
            what: words::producer_down(lang),
            why: no_controller.unwrap_or_default(),
        });
    }
    let mut traffic = cluster.traffic().running();
    let found =
        traffic.find_map(|it| Some((it.partition, cluster.obstacle(it.partition, it.acks)?)));
    let Some((partition, obstacle)) = found else {
        let of_group = || cluster.groups().find_map(|it| words::group_obstacle(cluster, it, lang));
        return no_controller.map(|what| Sentence { what, why: String::new() }).or_else(of_group);
    };
    let Sentence { what, mut why } = words::obstacle(&Locale::of(lang, cluster), &obstacle);
    // A broker answers the requests of one connection in order, whichever partition they are for.
    let leader = |id| cluster.registration(id).and_then(|it| it.leader);
    let has_waiting_write = user_partitions(cluster)
        .filter(|id| leader(*id) == leader(partition))
        .filter_map(|id| cluster.acting_leader(id))
        .any(|it| it.log.high_watermark() < it.log.end())
        && !cluster.producer().pending.is_empty();
    if has_waiting_write && matches!(obstacle, Obstacle::TooFewInSync { .. }) {
        why = words::behind_append(lang);
    }
    if obstacle == Obstacle::NoLeader {
        why = words::consumers_wait(lang);
    }
    let what = about(cluster, partition, what);
    // There are two lines, so a general explanation gives way to what is happening.
    let news = Vec::from_iter(
        no_controller.into_iter().chain(words::producer_errors(cluster, partition, lang)),
    );
    Some(Sentence { what, why: if news.is_empty() { why } else { news.join(" ") } })
}

/// The state of a cluster that serves its clients.
pub(crate) fn working(cluster: &Cluster, lang: Lang) -> Sentence {
    let missing = |id: &PartitionId| {
        cluster.registration(*id).map_or(0, |it| it.replicas.len() - it.isr.len())
    };
    let worst = user_partitions(cluster).min_by_key(|id| std::cmp::Reverse(missing(id)));
    let has_one_replica = |id| cluster.registration(id).is_some_and(|it| it.replicas.len() == 1);
    let single =
        || user_partitions(cluster).any(has_one_replica).then(|| words::single_replica(lang));
    let healthy = || Sentence {
        what: words::healthy(lang),
        why: single()
            .or_else(|| slow_follower(cluster, lang))
            .or_else(|| slow_bystander(cluster, lang))
            .unwrap_or_default(),
    };
    let sentence = reassignment(cluster, lang)
        .or_else(|| under_replicated(cluster, worst?, lang))
        .or_else(|| slow_member(cluster, lang))
        .unwrap_or_else(healthy);
    let duplicated =
        user_partitions(cluster).map(|id| cluster.duplicated_records(id).len() as u32).sum();
    Sentence {
        why: caveats::of_retries(cluster, duplicated, lang).unwrap_or(sentence.why),
        ..sentence
    }
}

/// A reassignment that has not completed.
fn reassignment(cluster: &Cluster, lang: Lang) -> Option<Sentence> {
    let id = user_partitions(cluster).find(|id| cluster.is_reassigning(*id))?;
    let state = cluster.registration(id)?;
    let target = state.replicas.iter().filter(|it| !state.removing.contains(it));
    let missing: Vec<_> = target.filter(|it| !state.isr.contains(it)).copied().collect();
    let sentence = words::reassignment(&Locale::of(lang, cluster), &missing);
    Some(Sentence { what: about(cluster, id, sentence.what), ..sentence })
}

fn under_replicated(cluster: &Cluster, id: PartitionId, lang: Lang) -> Option<Sentence> {
    let state = cluster.registration(id).filter(|it| it.isr.len() < it.replicas.len())?;
    let rack = |id: &_| cluster.deployment().rack_of_broker(&cluster.config().brokers, *id);
    let first = rack(state.isr.first()?);
    let is_in_one_rack = state.isr.iter().all(|it| rack(it) == first)
        && state.replicas.iter().any(|it| rack(it) != first);
    let why = match first {
        _ if state.isr.len() == 1 => words::single_replica(lang),
        Some(rack) if is_in_one_rack => words::one_rack(lang, cluster.deployment().rack_name(rack)),
        _ if state.isr.len() == usize::from(cluster.min_insync_replicas(id)) => {
            words::at_minimum(lang)
        }
        _ => String::new(),
    };
    let what =
        about(cluster, id, words::under_replicated(lang, state.isr.len(), state.replicas.len()));
    Some(Sentence { what, why })
}

fn slow_member(cluster: &Cluster, lang: Lang) -> Option<Sentence> {
    cluster.groups().find_map(|group| {
        let member = group.members().find(|it| it.is_up && it.slow > 0)?;
        let lag = member.reading.keys().filter_map(|id| group.lag(*id)).reduce(|a, b| a + b)?;
        Some(words::slow_member(lang, member.id.consumer.into(), lag))
    })
}

fn slow_follower(cluster: &Cluster, lang: Lang) -> Option<String> {
    let waiting = cluster.traffic().running().filter(|it| it.acks == Acks::All);
    let isrs =
        waiting.filter_map(|it| cluster.registration(it.partition)).filter(|it| it.isr.len() > 1);
    let mut members = isrs.flat_map(|it| &it.isr).filter_map(|id| cluster.broker(*id));
    let slow = members.find(|broker| broker.slow > 0)?;
    Some(words::slow_follower(lang, cluster.node_ids().get(slow.id)))
}

fn slow_bystander(cluster: &Cluster, lang: Lang) -> Option<String> {
    let is_in_isr = |broker| {
        user_partitions(cluster)
            .filter_map(|id| cluster.registration(id))
            .any(|it| it.isr.contains(&broker))
    };
    let slow = cluster.brokers().iter().find(|it| it.slow > 0 && !is_in_isr(it.id))?;
    Some(words::slow_bystander(lang, cluster.node_ids().get(slow.id)))
}

/// A sentence with its partition's name, if there are several.
fn about(cluster: &Cluster, id: PartitionId, what: String) -> String {
    let config = cluster.config();
    if config.must_name(id) { format!("{}: {what}", config.partition_name(id)) } else { what }
}
