//! Names the clients of a run, because its result holds only for them.

use highwater_engine::Cluster;
use highwater_engine::group::CommitTime;
use highwater_engine::traffic::Producers;
use highwater_messages::{Lang, capacity, grouped, releases as words};
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::produce::Acks;
use highwater_protocol::version::Release;
use highwater_scenario::Timeline;

/// The producer and the groups of a run under a release. A generation has no real clients to name.
#[must_use]
pub fn paragraph(run: &Timeline, lang: Lang) -> Option<String> {
    let state = run.last_clusters().source();
    let java = state.kafka().client_release()?;
    let sentences = [
        producer(run, java, lang),
        assumed_producers(state, lang),
        large_records(state, lang),
        consumers(state, java, lang),
    ];
    let sentences = Vec::from_iter(sentences.into_iter().flatten());
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

fn producer(run: &Timeline, java: Release, lang: Lang) -> Option<String> {
    let state = run.last_clusters().source();
    let written = || highwater_scenario::outcome::written(state);
    let used = [Acks::All, Acks::Leader, Acks::None].into_iter();
    let acks = Vec::from_iter(
        used.filter(|acks| written().any(|batch| batch.acks == *acks)).map(Acks::name),
    );
    let client = match state.producer().client() {
        None | Some(ClientLibrary::Java) => format!("Java {java}"),
        Some(library) => format!("{} {}", library.name(), library.defaults().version),
    };
    (!acks.is_empty()).then(|| words::producer_is(lang, client, acks.join("/")))
}

/// The producers that a load gets if it names none, where one default producer would not carry it.
fn assumed_producers(state: &Cluster, lang: Lang) -> Option<String> {
    let producers = state.traffic().assumed_producers().find(|it| *it != Producers::ONE)?;
    let size = capacity::exact_size(producers.batch_size.into());
    Some(words::assumes_producers(lang, grouped(producers.count.into()), size))
}

fn large_records(state: &Cluster, lang: Lang) -> Option<String> {
    let size = state.traffic().plans().map(|plan| plan.record_bytes()).max()?;
    (size > Producers::BATCH_SIZE_MAX.into())
        .then(|| words::assumes_large_records(lang, capacity::size(size)))
}

fn consumers(state: &Cluster, java: Release, lang: Lang) -> Option<String> {
    let client = format!("Java {java}");
    Some(match state.groups().next()?.config().commit() {
        CommitTime::Auto => words::consumers_commit_automatically(lang, client),
        CommitTime::After => words::consumers_commit_after(lang, client),
        CommitTime::Before => words::consumers_commit_before(lang, client),
    })
}
