//! Turns a seed into the text of a scenario.

use std::rc::Rc;

use highwater_engine::command::{Produce, ProducerCommand};
use highwater_engine::mirror::Site;
use highwater_engine::pair::{Clusters, Events};
use highwater_engine::{Command, Event, Fact};
use highwater_protocol::lag::Millis;
use highwater_protocol::version::Release;
use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::model::Scenario;

use crate::commands::{
    Arguments, CONTROLLER_DISKS, Choose, FAILOVERS, Family, KINDS, UNCLEAN_SHUTDOWNS,
};
use crate::failure::catch_panic;
use crate::random::Random;
use crate::{run, setup};

/// The longest waits after a command, in ms. A seed takes one row, and each wait one of its limits.
const PACES: [&[u32]; 3] = [
    &[0, 60, 60, 60, 1_200, 1_200, 1_200, 12_000, 12_000, 40_000],
    &[0, 30, 60, 400, 400, 400, 4_000, 4_000],
    &[60, 1_200, 8_000, 12_000],
];

/// Longer than a broker's session usually lasts, in ms.
const TRANSITION_WAIT_MAX: Millis = 12_000;

/// One seed in so many plays a generation instead of a release.
const GENERATION_EVERY: u64 = 3;

/// One seed in so many starts at an older finalized level.
const UPGRADE_EVERY: u64 = 19;

/// Families that one seed in so many has, unless it is given a generation.
const BY_SEED: [(Family, u64); 5] = [
    (Family::Sizes, 7),
    (Family::Growth, 11),
    (Family::Tiers, 13),
    (Family::Mirror, 17),
    (Family::Upgrade, UPGRADE_EVERY),
];

/// The pace of a run with sizes, whose longest waits can be skipped.
const SIZED_PACE: &[u32] = &[0, 60, 60, 1_200, 1_200, 1_200, 12_000, 12_000, 12_000, 200_000];

/// Which faults a seed may choose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Faults {
    /// All of them.
    Any,
    /// None that destroys data: no power cut, new disk or unclean election.
    Survivable,
    /// Survivable ones that move the leadership of one partition, in quick succession.
    Failovers,
    /// Stops of every kind and new disks, which take the ISR of one partition below its minimum. Most have ELR.
    UncleanShutdowns,
    /// Stops and new disks of the voters of a static quorum.
    ControllerDisks,
}

/// The scenario of a seed, in this generation or in a version that the seed chooses.
pub(crate) fn scenario(seed: u64, generation: Option<Generation>, faults: Faults) -> String {
    let mut random = Random::new(seed);
    let chosen =
        random.pick(&[&Generation::ALL[..], &Generation::ALL[3..], &[Generation::Elr]].concat());
    let kafka = match generation {
        None if faults == Faults::UncleanShutdowns && !random.one_in(3) => random
            .pick(&Vec::from_iter(KafkaVersion::all_releases().filter(|kafka| kafka.has_elr()))),
        None if faults == Faults::ControllerDisks => random.pick(&Vec::from_iter(
            KafkaVersion::all_releases().filter(|kafka| !kafka.uses_zookeeper()),
        )),
        None if seed % UPGRADE_EVERY == UPGRADE_EVERY - 1 => unfinalized(&mut random),
        None if !seed.is_multiple_of(GENERATION_EVERY) => release(&mut random),
        _ => generation.unwrap_or(chosen).into(),
    };
    let (families, setup) = if faults == Faults::Failovers {
        (Vec::new(), setup::one_partition(&mut random, kafka, &[2, 3], &[1, 2]))
    } else if faults == Faults::ControllerDisks {
        (vec![Family::Admin], setup::static_quorum(&mut random, kafka))
    } else if faults == Faults::UncleanShutdowns {
        (Vec::new(), setup::one_partition(&mut random, kafka, &[3, 3, 4], &[2, 2, 3]))
    } else {
        let mut families = families(&mut random, kafka, faults);
        if generation.is_none() {
            families.extend(
                BY_SEED
                    .iter()
                    .filter(|(_, every)| seed % every == every - 1)
                    .map(|(family, _)| family),
            );
        }
        families.retain(|it| match it {
            Family::Tiers => kafka.has_tiered_storage(),
            Family::Mirror => kafka.has_mirror_maker(),
            _ => true,
        });
        let setup = setup::lines(&mut random, kafka, &families);
        (families, setup)
    };
    let mut text = format!("scenario seed-{seed}{setup}");
    // A `grow` line makes room for the partitions that commands can add.
    let mut room = if families.contains(&Family::Admin) {
        format!("grow {} to=4", setup::TOPIC)
    } else {
        String::new()
    };
    if families.contains(&Family::Growth) {
        room += "\ncreate-topic v rf=1 min.insync.replicas=1 unclean.leader.election.enable=false";
    }
    // Whatever fails here fails again when the text is played, and is reported there.
    let _ = catch_panic(|| {
        let (scenario, clusters) = run::deploy(&format!("{text}{room}"))?;
        let mix = match faults {
            Faults::Failovers => Mix::weighted(FAILOVERS, &[0, 30, 60, 400, 1_200]),
            Faults::UncleanShutdowns => {
                Mix::weighted(UNCLEAN_SHUTDOWNS, &[0, 60, 1_200, 4_000, 12_000])
            }
            Faults::ControllerDisks => {
                Mix::weighted(CONTROLLER_DISKS, &[0, 60, 1_200, 4_000, 12_000])
            }
            Faults::Any | Faults::Survivable => Mix::of(&mut random, &families),
        };
        add_commands(&mut text, &mut random, &mix, &scenario, clusters);
        Ok(())
    });
    text
}

/// Any release, with a preference for the common ones.
fn release(random: &mut Random) -> KafkaVersion {
    let common: Vec<_> = KafkaVersion::common().collect();
    let all: Vec<_> = KafkaVersion::all_releases().collect();
    let choices = random.pick(&[common, all]);
    random.pick(&choices)
}

/// A release at any level that it supports, with a preference for the newest release.
fn unfinalized(random: &mut Random) -> KafkaVersion {
    let kafka = if random.one_in(2) { KafkaVersion::latest() } else { release(random) };
    let levels = Release::ALL.iter().filter_map(|level| kafka.with_finalized(*level, None).ok());
    random.pick(&Vec::from_iter(levels))
}

fn families(random: &mut Random, kafka: KafkaVersion, faults: Faults) -> Vec<Family> {
    let mut families = vec![Family::Clients, Family::Brokers];
    for (family, one_in, is_possible) in [
        (Family::Network, 1, !random.one_in(4)),
        (Family::Machines, 3, true),
        (Family::Admin, 3, true),
        (Family::Traffic, 6, true),
        (Family::Transactions, 3, kafka.has_transactions()),
        (Family::Quorum, 3, !kafka.uses_zookeeper()),
        (Family::Groups, 3, true),
        (Family::Retention, 5, true),
        (Family::Destructive, 3, faults == Faults::Any),
    ] {
        if random.one_in(one_in) && is_possible {
            families.push(family);
        }
    }
    if families.contains(&Family::Groups) && random.one_in(2) {
        families.push(Family::Applications);
    }
    if kafka.release().is_some() && random.one_in(4) {
        families.push(Family::Libraries);
    }
    families
}

/// How the commands of a run are chosen.
struct Mix {
    /// Each kind of command, as often as its weight says.
    choices: Vec<Choose>,
    pace: &'static [u32],
    /// Whether most commands wait for the next transition.
    is_reactive: bool,
}

impl Mix {
    fn of(random: &mut Random, families: &[Family]) -> Mix {
        let mut choices = Vec::new();
        for family in families {
            let emphasis = random.pick(&[1, 1, 1, 3]);
            for kind in KINDS.iter().filter(|kind| kind.family == *family) {
                choices.extend(std::iter::repeat_n(kind.choose, kind.weight * emphasis));
            }
        }
        Mix {
            choices,
            pace: if families.contains(&Family::Sizes) { SIZED_PACE } else { random.pick(&PACES) },
            is_reactive: random.one_in(2),
        }
    }

    fn weighted(commands: &[(usize, Choose)], pace: &'static [u32]) -> Mix {
        let choices =
            commands.iter().flat_map(|(weight, choose)| std::iter::repeat_n(*choose, *weight));
        Mix { choices: choices.collect(), pace, is_reactive: false }
    }
}

/// Plays the commands as it chooses them, so that each fits the state that it meets.
fn add_commands(
    text: &mut String,
    random: &mut Random,
    mix: &Mix,
    scenario: &Scenario,
    mut clusters: Clusters,
) {
    let mut transactions: Vec<Rc<str>> = Vec::new();
    for number in 0..random.number(20..=100) {
        let choose = random.pick(&mix.choices);
        let site =
            if clusters.pair().is_some() && random.one_in(3) { Site::Target } else { Site::Source };
        let arguments = &mut Arguments {
            random,
            cluster: clusters.get(site),
            number,
            transactions: &transactions,
        };
        let command = choose(arguments).on(site);
        let events = &mut Events::default();
        if clusters.check(&command).is_err() {
            continue;
        }
        *text += &format!("{}\n", scenario.format_command(&command));
        clusters.submit(&command, events).expect("the command was checked");
        if let Command::Produce(Produce { transaction: Some(name), .. })
        | Command::Producer(ProducerCommand::Begin { name, .. }) = command
            && !transactions.contains(&name)
        {
            transactions.push(name);
        }
        let start = clusters.now();
        let longest = random.pick(mix.pace);
        if longest == 0 {
            let steps = random.number(0..=6);
            (0..steps).for_each(|_| _ = clusters.take_step(events));
            if steps > 0 {
                *text += &format!("steps {steps}\n");
            }
            continue;
        }
        let mut until = start + Millis::from(random.number(1..=longest));
        if mix.is_reactive && !random.one_in(4) {
            until = next_transition(&clusters).unwrap_or(until) + random.pick(&[0, 1, 10, 10, 20]);
        }
        *text += &format!("wait {}ms\n", until - start);
        if !advance(&mut clusters, until, |_| false) {
            // Time stands still, which playing the text reports.
            return;
        }
    }
}

/// When a write is next acknowledged or a broker next changes its role, if that is soon. A fault at such a
/// moment meets replicas that disagree.
fn next_transition(clusters: &Clusters) -> Option<Millis> {
    let is_transition = |event: &Event| {
        matches!(
            event.fact,
            Fact::Acked { .. } | Fact::BecameLeader { .. } | Fact::BecameFollower { .. }
        )
    };
    let (mut future, until) = (clusters.clone(), clusters.now() + TRANSITION_WAIT_MAX);
    advance(&mut future, until, is_transition);
    Some(future.now()).filter(|at| *at < until)
}

/// Steps up to a time, or to the first event that is wanted. Returns false if the steps do not end.
fn advance(clusters: &mut Clusters, until: Millis, is_wanted: impl Fn(&Event) -> bool) -> bool {
    let mut events = Events::default();
    (0..run::STEPS_AT_ONCE_MAX).any(|_| {
        events.iter_mut().for_each(Vec::clear);
        if clusters.next_at().is_none_or(|at| at > until) {
            clusters.run_until(until, &mut events);
            return true;
        }
        clusters.step_or_skip(until, &mut events);
        events.iter().flatten().any(&is_wanted)
    })
}
