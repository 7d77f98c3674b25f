//! Sharing outcomes between partitions must not change any of them.

use std::collections::HashSet;

use highwater_cluster_input::DescribedPartition;
use highwater_protocol::{Generation, KafkaVersion};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::{Config, RngSeed, TestRunner};

use super::*;
use crate::cluster::versions::{Groups, in_production};
use crate::shape::{Layout, Possibility, Setting, Size, intersection, slots, slots_where};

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
                last_in_sync: None,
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

/// A partition on up to nine brokers, with or without a leader. Few of its replicas are in sync, or nearly all.
fn wide_shapes(kafka: KafkaVersion) -> impl Strategy<Value = Shape> {
    let some = |sizes| subsequence(Vec::from_iter(0..9_u32), sizes).prop_shuffle();
    let few_or_most = move || prop_oneof![some(0..=2), some(7..=9)];
    let rarely = move |sizes| prop_oneof![3 => Just(Vec::new()), 1 => some(sizes)];
    let lists = (some(6..=9), few_or_most(), rarely(1..=4), few_or_most(), rarely(1..=3));
    let moves =
        (rarely(1..=2), rarely(1..=4), rarely(1..=9), prop::option::weighted(0.3, 1..=9_u8));
    (lists, moves, (1..=10_u8, 1..=9_usize), any::<[bool; 6]>()).prop_filter_map(
        "no replica is in sync",
        move |(lists, (adding, removing, target, new_min_isr), (min_isr, first), flags)| {
            let (replicas, isr, elr, down, stopped) = lists;
            let [has_leader, is_elr_hidden, has_last, unclean, lost_power, unclean_shutdown] =
                flags;
            let among = |ids: &[u32], except: &[u32]| {
                Vec::from_iter(
                    ids.iter().copied().filter(|id| replicas.contains(id) && !except.contains(id)),
                )
            };
            let mut isr = among(&isr, &[]);
            if !has_leader {
                isr.truncate(usize::from(!kafka.has_elr()));
            }
            let partition = DescribedPartition {
                number: 1,
                leader: if has_leader { Some(*isr.first()?) } else { None },
                elr: (!is_elr_hidden).then(|| among(&elr, &isr)),
                last_known_elr: (has_last && !has_leader && !is_elr_hidden)
                    .then(|| replicas[2] as _),
                removing: among(&removing, &adding),
                adding: among(&adding, &isr),
                isr,
                replicas,
            };
            let first = Size { replicas: first, kept: first, added: 0 };
            let target = Some(&target[..]).filter(|ids| !ids.is_empty());
            let (mut layout, ids) = Layout::of(&partition, target, Some(first)).ok()?;
            let down = slots_where(&ids, |id| down.contains(&id));
            layout.down = if has_leader {
                down.minus(layout.isr)
            } else {
                down.union(layout.isr).union(layout.elr)
            };
            layout.stopped = slots_where(&ids, |id| stopped.contains(&id)).minus(layout.down);
            layout.setting = new_min_isr.map(Setting::min_isr);
            let lost_power = lost_power && !has_leader;
            let rules = Possibility {
                last_in_sync: None,
                kafka,
                min_isr,
                unclean,
                lost_power,
                unclean_shutdown,
                stale_elr: is_elr_hidden && has_last,
            };
            Some(Shape::new(&layout, rules))
        },
    )
}

/// Runs a test on several versions, each with a sequence of shapes.
fn check(test: impl Fn(&[Shape])) {
    let all = Vec::from_iter(KafkaVersion::all_releases().chain(Generation::ALL.map(Into::into)));
    let sequences = select(all).prop_flat_map(|kafka| {
        (prop::collection::vec(shapes(kafka), 20), prop::collection::vec(wide_shapes(kafka), 5))
    });
    let config = Config {
        rng_seed: RngSeed::Fixed(15),
        max_shrink_iters: 0,
        failure_persistence: None,
        ..Config::with_cases(8)
    };
    let run = |(narrow, wide): (Vec<Shape>, Vec<Shape>)| {
        test(&[narrow, wide].concat());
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
                let trial = Trial::on(play.clone());
                for event in
                    play.events().into_iter().chain(play.events_during_change()).chain(racks)
                {
                    assert_eq!(
                        outcomes.of(&trial, event),
                        play.outcome(event),
                        "{event:?} {:?}",
                        play.shape
                    );
                }
            }
        }
    });
}

fn effects(shape: &Shape) -> impl PartialEq + std::fmt::Debug + use<> {
    let outcomes = &mut Outcomes::default();
    let state = State::of(shape, outcomes).map(|it| (it.now, it.events, it.never_restartable));
    (state, of_change(shape, outcomes))
}

#[test]
fn the_releases_of_a_group_have_the_same_effects() {
    let groups = Groups::new(&Vec::from_iter(in_production()));
    check(|shapes| {
        for (index, Shape { layout, rules }) in shapes.iter().enumerate() {
            let mut shared = groups.of(layout).iter().filter(|group| group.len() > 1).cycle();
            let group = shared.nth(index).unwrap();
            let [oldest, newest] = [group[0], group[group.len() - 1]]
                .map(|kafka| Shape::new(layout, Possibility { kafka, ..*rules }));
            assert_eq!(effects(&oldest), effects(&newest), "{oldest:?}");
        }
    });
}

#[test]
fn a_simplified_shape_has_the_same_effects() {
    check(|shapes| {
        for shape in shapes.iter().filter(|shape| shape.for_single_faults() != **shape) {
            assert_eq!(effects(&shape.for_single_faults()), effects(shape), "{shape:?}");
        }
    });
}

#[test]
fn a_shared_state_gives_the_effects_of_a_racks_failure() {
    check(|shapes| {
        for shape in shapes {
            let (Some(play), outcomes) = (Play::begin(shape), &mut Outcomes::default()) else {
                continue;
            };
            let play = play.written();
            let now = play.outcome(Event::NONE);
            let simplified = shape.for_single_faults();
            let mut state = State::of(&simplified, outcomes).unwrap();
            for rack in [slots((0..9).step_by(2)), slots(0..4), slots(1..9)] {
                let brokers =
                    intersection(intersection(rack, shape.layout.replicas), play.running());
                let outcome = play.outcome(Event { kind: Some(EventKind::PowerFails), brokers });
                let played =
                    Vec::from_iter(outcome.outage(now).into_iter().chain(outcome.damage(now)));
                state.rack_effects(&simplified, brokers, outcomes);
                let shared = state.rack_effects(shape, brokers, outcomes).unwrap();
                assert_eq!(
                    Vec::from_iter(shared.iter().map(|(.., effect)| *effect)),
                    played,
                    "{brokers:?} {shape:?}"
                );
            }
        }
    });
}

#[test]
fn a_wide_partition_needs_as_few_simulations_as_a_narrow_one() {
    let count = |brokers: u8| {
        let healthy = Layout::healthy(brokers);
        let layout = Layout { leader: None, isr: slots([0]), down: healthy.replicas, ..healthy };
        let shape = |min_isr| {
            let kafka = Generation::Strict.into();
            let rules = Possibility {
                last_in_sync: None,
                kafka,
                min_isr,
                unclean: false,
                lost_power: false,
                unclean_shutdown: false,
                stale_elr: false,
            };
            Shape::new(&layout, rules).for_single_faults()
        };
        let shapes = HashSet::<Shape>::from_iter((1..=brokers).map(shape));
        let shape = shape(2);
        let play = Play::begin(&shape).unwrap();
        let events = play.events().into_iter().map(|event| play.representative(event));
        (shapes.len(), HashSet::<Event>::from_iter(events).len())
    };
    assert_eq!(count(31), count(8));
}
