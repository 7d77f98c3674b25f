//! One sentence on why the traffic of a live run is not served at this moment.

use highwater_engine::Cluster;
use highwater_engine::obstacle::Obstacle;
use highwater_phrase::{Lang, Locale, Sentence, status as words};

/// The present obstacle and the producer's errors; `None` while the cluster works.
pub(crate) fn status(cluster: &Cluster, lang: Lang) -> Option<Sentence> {
    let voters = cluster.voters();
    let no_controller = (!voters.is_empty() && cluster.active_controller().is_none()).then(|| {
        words::no_controller(lang, voters.iter().filter(|node| node.is_up).count(), voters.len())
    });
    let mut traffic = cluster.traffic().running();
    let found =
        traffic.find_map(|it| Some((it.partition, cluster.obstacle(it.partition, it.acks)?)));
    let Some((partition, obstacle)) = found else {
        return no_controller.map(|what| Sentence { what, why: String::new() });
    };
    let Sentence { mut what, mut why } = words::obstacle(&Locale::of(lang, cluster), &obstacle);
    let log = cluster.acting_leader(partition).map(|leader| &leader.log);
    let has_waiting_write = log.is_some_and(|log| log.high_watermark() < log.end())
        && !cluster.producer().pending.is_empty();
    if has_waiting_write && matches!(obstacle, Obstacle::TooFewInSync { .. }) {
        why = words::behind_append(lang);
    }
    if cluster.config().must_name(partition) {
        what = format!("{}: {what}", cluster.config().partition_name(partition));
    }
    // There are two lines, so a general explanation gives way to what is happening.
    let news = Vec::from_iter(
        no_controller.into_iter().chain(words::producer_errors(cluster, partition, lang)),
    );
    Some(Sentence { what, why: if news.is_empty() { why } else { news.join(" ") } })
}
