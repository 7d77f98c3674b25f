//! What every scenario of the library does in every generation, as text that can be reviewed.
//!
//! `UPDATE_EXPECT=1 cargo test --test assessment traces::` writes `traces/` again.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::rc::Rc;

use expect_test::expect_file;
use highwater_assessment::assessment::{Assessment, Measure};
use highwater_assessment::narration;
use highwater_engine::{Category, Event};
use highwater_messages::{Lang, Locale};
use highwater_protocol::Generation;
use highwater_scenario::outcome::user_partitions;
use highwater_scenario::{Settings, Timeline, library};

/// Steady traffic is left out. The last state and the outcome show what it came to.
fn is_traced(event: &Event, run: &Timeline) -> bool {
    match event.fact.category() {
        Category::Protocol
        | Category::Append
        | Category::Replication
        | Category::HighWatermark
        | Category::Read
        | Category::Poll
        | Category::Flush
        | Category::Processing => false,
        Category::Response => {
            event.fact.batch().is_some_and(|id| !run.last().ledger().batch(id).is_traffic())
        }
        Category::Divergence
        | Category::Cleanup
        | Category::Configuration
        | Category::Operation
        | Category::Fault
        | Category::SessionTimeout
        | Category::Membership
        | Category::Election
        | Category::Truncation
        | Category::Violation => true,
    }
}

fn trace(run: &Timeline) -> String {
    let (mut text, end) = (String::new(), run.last());
    for event in run.events().filter(|event| is_traced(event, run)) {
        let what = narration::sentence(run, event, Lang::En).what;
        writeln!(text, "{:>7} {what}", event.at).unwrap();
    }
    let locale = Locale::of(Lang::En, end);
    for partition in user_partitions(end) {
        let replicas = end.brokers().iter().filter_map(|broker| {
            let log = &broker.replica(partition)?.log;
            Some(format!("{}: LEO {} HW {}", locale.id(broker.id), log.end(), log.high_watermark()))
        });
        let (name, replicas) = (end.config().partition_name(partition), Vec::from_iter(replicas));
        let committed = end.committed(partition).map(|at| format!("; committed {at}"));
        writeln!(text, "    end {name} {}{}", replicas.join(", "), committed.unwrap_or_default())
            .unwrap();
    }
    let outcome = [
        Measure::Acknowledged,
        Measure::Lost,
        Measure::Rejected,
        Measure::Unknown,
        Measure::Duplicated,
        Measure::WithoutWrites,
        Measure::WithoutLeader,
    ]
    .map(|measure| {
        format!(
            "{} {}",
            measure.label(Lang::En),
            Assessment::from(run.outcome()).figure(measure, Lang::En)
        )
    });
    writeln!(text, "    end {}", outcome.join(", ")).unwrap();
    text
}

#[test]
fn every_run_of_the_library_is_as_its_trace_says() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("traces");
    for slug in library::slugs() {
        let scenario = Rc::new(library::scenario(slug).unwrap());
        let traces = Generation::ALL.map(|generation| {
            let run = Timeline::run(Rc::clone(&scenario), Settings::of_generation(generation));
            (generation.to_string(), trace(&run.unwrap()))
        });
        let mut text = String::new();
        for same in traces.chunk_by(|a, b| a.1 == b.1) {
            let generations: Vec<&str> = same.iter().map(|(name, _)| name.as_str()).collect();
            writeln!(text, "## {}\n{}", generations.join(" "), same[0].1).unwrap();
        }
        expect_file![folder.join(format!("{slug}.txt"))].assert_eq(&text);
    }
    let files = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name());
    let expected = library::slugs().map(|slug| format!("{slug}.txt").into());
    assert_eq!(BTreeSet::from_iter(files), BTreeSet::from_iter(expected));
}
