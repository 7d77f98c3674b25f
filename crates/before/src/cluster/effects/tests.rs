//! Sharing outcomes between partitions must not change any of them.

use highwater_kafka_text::DescribedPartition;
use highwater_protocol::{Generation, KafkaVersion};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::{Config, RngSeed, TestRunner};

use super::*;
use crate::shape::{Layout, Possibility, Setting, Size, intersection, slots_where};

/// A partition with a leader on up to five brokers, in any state and with any change.
fn shapes(kafka: KafkaVersion) -> impl Strategy<Value = Shape> {
    let some = |sizes| subsequence(vec![0_u32, 1, 2, 3, 4], sizes).prop_shuffle();
    let lists = (some(1..=5), some(3..=5), some(0..=2), some(0..=2), some(0..=1), some(0..=1));
    let change =
        (prop::option::of(some(1..=4)), prop::option::weighted(0.2, 1..=3_u8), 1..=4_usize);
    (lists, change, 1..=4_u8, any::<bool>(), any::<bool>()).prop_filter_map(
        "no leader",
        move |(
            (replicas, isr, elr, down, adding, removing),
            (target, new_min_isr, first),
            min_isr,
            unclean,
            stops,
        )| {
            let among_replicas =
                |ids: Vec<u32>| Vec::from_iter(ids.into_iter().filter(|id| replicas.contains(id)));
            let (isr, adding, removing) =
                (among_replicas(isr), among_replicas(adding), among_replicas(removing));
            let partition = DescribedPartition {
                number: 1,
                leader: Some(*isr.first()?),
                elr: Some(elr.into_iter().filter(|id| !isr.contains(id)).collect()),
                removing: removing
                    .into_iter()
                    .filter(|id| !adding.contains(id) && replicas.len() > 1)
                    .collect(),
                adding,
                isr,
                replicas,
                ..DescribedPartition::default()
            };
            let first = Size { replicas: first, kept: first, added: 0 };
            let (mut layout, ids) = Layout::of(&partition, target.as_deref(), Some(first)).ok()?;
            let down = slots_where(&ids, |id| down.contains(&id));
            layout.down = down.minus(layout.isr);
            layout.stopped = if stops { intersection(down, layout.isr) } else { BrokerSet::EMPTY };
            layout.setting = new_min_isr.map(Setting::min_isr);
            let rules = Possibility {
                kafka,
                min_isr,
                unclean,
                lost_power: false,
                unclean_shutdown: false,
                stale_elr: false,
            };
            Some(Shape::new(&layout, rules))
        },
    )
}

/// Runs a test on several versions, each with a sequence of shapes.
fn check(test: impl Fn(&[Shape])) {
    let all = Vec::from_iter(KafkaVersion::all_releases().chain(Generation::ALL.map(Into::into)));
    let sequences = select(all).prop_flat_map(|kafka| prop::collection::vec(shapes(kafka), 20));
    let config = Config {
        rng_seed: RngSeed::Fixed(1),
        max_shrink_iters: 0,
        failure_persistence: None,
        ..Config::with_cases(8)
    };
    let run = |shapes: Vec<Shape>| {
        test(&shapes);
        Ok(())
    };
    TestRunner::new(config).run(&sequences, run).unwrap();
}

#[test]
fn a_shared_outcome_is_the_one_that_would_be_played() {
    check(|shapes| {
        let mut outcomes = Outcomes::default();
        for now in shapes.iter().filter_map(Play::begin) {
            let mut changed = now.clone();
            let _ = changed.change();
            for play in [now, changed.clone(), changed.healed()].map(Play::written) {
                let racks = play.replicas().iter().map(|spared| Event {
                    kind: Some(EventKind::PowerFails),
                    brokers: intersection(play.replicas(), play.running()).without(spared),
                });
                for event in
                    play.events().into_iter().chain(play.events_during_change()).chain(racks)
                {
                    assert_eq!(
                        outcomes.of(&play, event),
                        play.outcome(event),
                        "{event:?} {:?}",
                        play.shape
                    );
                }
            }
        }
    });
}

#[test]
fn a_simplified_shape_has_the_same_effects() {
    check(|shapes| {
        let effects = |shape: &Shape| {
            let outcomes = &mut Outcomes::default();
            let state =
                State::of(shape, outcomes).map(|it| (it.now, it.events, it.never_restartable));
            (state, of_change(shape, outcomes))
        };
        for shape in shapes.iter().filter(|shape| shape.for_single_faults() != **shape) {
            assert_eq!(effects(&shape.for_single_faults()), effects(shape), "{shape:?}");
        }
    });
}
