//! Removing a fact from an input never turns a no into a yes.

use serde_json::{Value, json};

use crate::generated::answer::Request;
use crate::generated::case::{Case, Question};
use crate::generated::failures::Failures;
use crate::generated::faults::Fault;
use crate::generated::print::request;
use crate::generated::random::seeds;
use crate::generated::state::History;

/// The options that are the question. Without one of them, another question is asked.
const QUESTION: [&str; 5] = ["restart", "replace", "plan", "throttle", "bandwidth"];

/// The files whose lines are removed one at a time.
const DESCRIPTIONS: [&str; 3] = ["topics.txt", "quorum.txt", "status.txt"];

fn without_files(request: &Request) -> impl Iterator<Item = (String, Request)> {
    (0..request.files.len()).map(|index| {
        let mut smaller = request.clone();
        (smaller.files.remove(index).0.to_owned(), smaller)
    })
}

fn without_options(request: &Request) -> impl Iterator<Item = (String, Request)> {
    let options = request.options.as_object().expect("the options").iter();
    let facts = options.filter(|(name, value)| !value.is_null() && !QUESTION.contains(&&***name));
    facts.map(|(name, _)| {
        let mut smaller = request.clone();
        smaller.options.as_object_mut().expect("the options").remove(name);
        (name.clone(), smaller)
    })
}

fn without_lines(request: &Request) -> impl Iterator<Item = (String, Request)> {
    let files = request.files.iter().enumerate();
    files.filter(|(_, (name, _))| DESCRIPTIONS.contains(name)).flat_map(move |(index, file)| {
        let lines = Vec::from_iter(file.1.split_inclusive('\n'));
        (0..lines.len()).map(move |line| {
            let mut smaller = request.clone();
            smaller.files[index].1 = [&lines[..line], &lines[line + 1..]].concat().concat();
            (format!("a line of {}", file.0), smaller)
        })
    })
}

/// The broker has refused one request of the latest snapshot.
fn without_responses(request: &Request) -> Vec<(String, Request)> {
    let is_snapshot = |name: &str| ["cluster.json", "later.json"].contains(&name);
    let Some(index) = request.files.iter().position(|(name, _)| is_snapshot(name)) else {
        return Vec::new();
    };
    let snapshot: Value = serde_json::from_str(&request.files[index].1).expect("a snapshot");
    let fields = snapshot.as_object().expect("a snapshot").iter();
    let responses = fields.filter(|(_, field)| field.get("value").is_some());
    let refuse = |(name, field): (&String, &Value)| {
        let (mut smaller, mut snapshot) = (request.clone(), snapshot.clone());
        snapshot[name] = json!({"request": field["request"], "node": null, "absent": "refused"});
        smaller.files[index].1 = snapshot.to_string();
        (format!("the snapshot's {name}"), smaller)
    };
    responses.map(refuse).collect()
}

/// Whether a fact is the only trace of the fault, so that a healthy cluster has the same input without it.
/// No rule can refuse that input and still approve a description with its quorum.
fn is_only_trace(case: &Case, fact: &str) -> bool {
    use Fault::*;
    let traces: &[&str] = match case.fault {
        // Another source names the voters, but only the quorum's output shows who has stopped fetching.
        BrokerNotFencedYet | VoterNotFencedYet => &["quorum.txt", "status.txt"],
        StoppedSinceDescribed => &["brokers.txt"],
        FailedDirectory | DirectoryFailedSinceDescribed | EmptiedSinceDescribed => {
            &["log-dirs.txt"]
        }
        ShrunkSinceDescribed => &["log-dirs.txt", "a line of topics.txt"],
        UndescribedTopic => &["log-dirs.txt", "configs.txt"],
        GrowingDisk | HeavyWrites => &["earlier.json"],
        PastedThrottle | TypedThrottle => &["command.txt", "earlier.json", "writeRates"],
        // A replaced broker gets disks of the same size, unless the user gives their space.
        GrowingDestination | SmallDestination | TopicWithoutSizes
            if case.question == Question::Replace =>
        {
            &["freeSpace", "writeRates"]
        }
        // Without one of two sources that disagree, the other is believed.
        MistypedVoters => &["controllers", "quorum.txt"],
        MistypedRacks => &["racks", "configs.txt", "properties.txt"],
        // No rack is left in the input, as in a cluster without racks.
        SharedRacks => &["properties.txt"],
        _ => &[],
    };
    // The earlier snapshot precedes the fault.
    fact == "later.json" || traces.contains(&fact)
}

#[test]
fn removing_a_fact_never_turns_a_no_into_a_yes() {
    let (mut failures, mut removed) = (Failures::default(), 0);
    for case in seeds(2 * Fault::ALL.len()).map(Case::generate) {
        let whole = request(&case, &History::of(&case));
        let answer = whole.ask();
        if answer.passes || answer.is_refused {
            continue;
        }
        let smaller = without_files(&whole).chain(without_options(&whole));
        let smaller = smaller.chain(without_lines(&whole)).chain(without_responses(&whole));
        for (fact, request) in smaller.filter(|(fact, _)| !is_only_trace(&case, fact)) {
            removed += 1;
            let without = request.ask();
            if without.passes {
                let details = format!("{answer}{request}{without}");
                failures.add(&case, &format!("a yes without {fact}"), &details);
            }
        }
    }
    failures.assert_none();
    let expected = seeds(2 * Fault::ALL.len()).len() / Fault::ALL.len() * 200;
    assert!(removed >= expected.max(1), "only {removed} facts were removed");
}
