//! Reductions and threads don't change a result.

use std::num::NonZeroUsize;

use highwater_explorer::kafka::{Guard, Kafka, Step, World};
use highwater_explorer::search::{Budget, Model, Progress};
use highwater_explorer::session::{KafkaRequest, KafkaSearch, SearchAnswer, SearchRequest, Stage};

/// A seeded random number generator.
struct Random(fastrand::Rng);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0.usize(..bound)
    }

    fn pick<T: Copy>(&mut self, values: &[T]) -> T {
        values[self.below(values.len())]
    }

    fn request(&mut self, rf: usize, records: usize) -> KafkaRequest {
        let generations =
            ["hw", "kip101", "kip279", "kip320", "kip320", "strict", "strict", "elr", "elr", "elr"];
        let mut lines = vec![
            format!("generation {}", self.pick(&generations)),
            format!("rf {rf}\nrecords {records}\nmin.insync.replicas {}", 1 + self.below(rf)),
            format!("preloaded {}\nfaults {}", self.below(3), 1 + self.below(3)),
        ];
        let without = format!("without {}", self.pick(&Guard::ALL).name());
        let options = [
            (3, "limit isolation 0"),
            (3, "limit power-cut 0"),
            (4, "unclean true"),
            (4, "fetch.records 1"),
            (5, "limit lag free"),
            (6, "limit clean-stop free"),
            (6, "limit reconfiguration 1"),
            (6, "deeds 2"),
            (8, "limit blackout 1"),
            (8, "acks 1"),
            (8, &without),
            (16, "question consumed-record-lost"),
            (16, "question diverged"),
        ];
        for (one_in, line) in options {
            if self.below(one_in) == 0 {
                lines.push(line.to_owned());
            }
        }
        request(&lines.join("\n"))
    }
}

fn request(text: &str) -> KafkaRequest {
    match SearchRequest::parse(text) {
        Ok(SearchRequest::Kafka(request)) => request,
        other => panic!("{text}: {other:?}"),
    }
}

fn finish(mut search: KafkaSearch) -> (SearchAnswer, Progress) {
    while search.run(10_000).stage == Stage::Working {}
    (search.answer().expect("the search has ended"), search.report().progress)
}

#[test]
fn the_reduced_search_has_the_answer_of_the_unreduced_search() {
    let (seeds, states) = (highwater_test_support::seeds(150) as u64, 40_000);
    let (mut violated, mut exhausted, mut smaller) = (0, 0, 0);
    for seed in 0..seeds {
        let mut random = Random(fastrand::Rng::with_seed(seed));
        let (rf, records) = random.pick(&[(2, 1), (2, 2), (2, 3), (3, 1), (3, 2), (4, 1), (5, 1)]);
        let mut request = random.request(rf, records);
        request.budget.states = states;
        let (expected, all) = finish(KafkaSearch::unreduced(&request).unwrap());
        match expected {
            SearchAnswer::LimitHit { .. } => continue,
            SearchAnswer::Violated(_) => violated += 1,
            SearchAnswer::Exhausted { .. } => exhausted += 1,
        }
        let (answer, reduced) = finish(KafkaSearch::new(&request).unwrap());
        smaller += u64::from(reduced.distinct < all.distinct);
        match (&answer, &expected) {
            // Symmetry reduction can find another counterexample of the same size.
            (SearchAnswer::Violated(a), SearchAnswer::Violated(b)) if 4 <= rf => {
                let [a, b] =
                    [a, b].map(|found| (found.faults, found.operations, found.steps.len()));
                assert_eq!(a, b, "{request:?}");
            }
            _ => assert_eq!(answer, expected, "{request:?}"),
        }
    }
    let counts = format!("{violated} violated, {exhausted} exhausted, {smaller} smaller");
    eprintln!("{counts}");
    assert!(seeds / 8 < violated && seeds / 8 < exhausted && seeds / 4 < smaller, "{counts}");
}

fn encoded(kafka: &Kafka, world: &World) -> Vec<u8> {
    let mut bytes = Vec::new();
    kafka.encode(world, &mut bytes);
    bytes
}

/// The normal steps of a state, and its faults and admin operations of the kinds that the budget allows.
fn actions(kafka: &Kafka, budget: &Budget, world: &World) -> [Vec<Step>; 2] {
    let [mut steps, mut faults, mut operations] = [const { Vec::new() }; 3];
    kafka.steps(world, &mut steps);
    kafka.faults(world, &mut faults);
    kafka.operations(world, &mut operations);
    for (list, limits) in [(&mut faults, budget.faults), (&mut operations, budget.operations)] {
        list.retain(|step| {
            let kind = kafka.fault_kind(*step);
            0 < limits.of(kind) || limits.is_free(kind)
        });
    }
    [steps, [faults, operations].concat()]
}

/// Random walks reach states with five replicas and many faults, where no unreduced search finishes.
#[test]
fn a_state_and_its_reduced_form_have_the_same_successors() {
    let seeds = highwater_test_support::seeds(2_000) as u64;
    let mut compared = 0;
    for seed in 0..seeds {
        let mut random = Random(fastrand::Rng::with_seed(seed));
        let (rf, records) = (2 + random.below(4), 1 + random.below(4));
        let KafkaRequest { settings, question, budget } = random.request(rf, records);
        let full = Kafka::within(settings, question, &budget).unwrap();
        let reduced = full.clone().reduced(&budget);
        let mut world = full.follow(&[]).unwrap().remove(0);
        let (mut path, mut is_pruned) = (Vec::new(), false);
        for _ in 0..80 {
            world = full.decode(&encoded(&full, &world));
            let stored = reduced.decode(&encoded(&reduced, &world));
            assert_eq!(full.breaks(&world), !is_pruned && reduced.breaks(&stored), "seed {seed}");
            if full.breaks(&world) {
                break;
            }
            let possible = actions(&full, &budget, &world);
            let listed = actions(&reduced, &budget, &stored);
            is_pruned |= listed.iter().all(Vec::is_empty);
            assert!(is_pruned || listed == possible, "seed {seed}: {path:?}");
            for step in listed.concat() {
                let [a, b] = [&world, &stored]
                    .map(|from| encoded(&reduced, full.next(from, step).as_ref().unwrap_or(from)));
                assert!(
                    a == b,
                    "seed {seed}, {settings:?}: {step:?} after {path:?}\n{:?}\n{:?}",
                    reduced.decode(&a),
                    reduced.decode(&b)
                );
                compared += 1;
            }
            let is_fault = !possible[1].is_empty() && random.below(5) == 0;
            let step = random.pick(&possible[usize::from(is_fault)]);
            if let Some(next) = full.next(&world, step) {
                path.push(step);
                world = next;
            }
        }
    }
    assert!(seeds * 300 < compared, "only {compared} transitions were compared");
}

mod large {
    use super::*;

    #[test]
    fn threads_change_neither_the_answer_nor_the_counts() {
        for text in [
            "rf 4\nrecords 1\nfaults 2",
            "rf 5\nstates 30000",
            "rf 5\ndepth 7",
            "rf 5\nmemory 2000000",
            "generation hw\nlimit crash 1",
            "generation elr\nfaults 1\ndeeds 2\nlimit power-cut 0",
        ] {
            let start = || KafkaSearch::new(&request(text)).unwrap();
            let counts = |(answer, progress)| (answer, Progress { frontier: 0, ..progress });
            let expected = counts(finish(start()));
            for threads in [2, 5].into_iter().filter_map(NonZeroUsize::new) {
                let mut search = start();
                while search.run_parallel(10_000, threads).stage == Stage::Working {}
                assert_eq!(counts(finish(search)), expected, "{text} on {threads} threads");
            }
        }
    }

    #[test]
    fn two_faults_on_five_replicas_are_exhausted_under_the_default_limits() {
        let request = request("generation strict\nrf 5\nmin.insync.replicas 2\nfaults 2");
        let (answer, progress) = finish(KafkaSearch::new(&request).unwrap());
        assert!(matches!(answer, SearchAnswer::Exhausted { .. }), "{answer:?}");
        assert_eq!(progress.distinct, 520_167);
    }
}
