//! Setups, faults and changes from a seed, as the intents with which a user makes them.

use std::ops::Range;

use highwater_engine::{Command, Node, Stop};
use highwater_playground::actions::Action;
use highwater_playground::intent::Intent;
use highwater_playground::store::Store;
use highwater_protocol::BrokerId;
use highwater_scenario::failures::Failure;
use highwater_scenario::own_cluster::{ClusterChange as Change, Load, SiteLayout};
use highwater_test_support::{Rand32, pick};

use crate::intents::{open, set};

pub(crate) struct Generator {
    random: Rand32,
    /// What has been done, for the message of a failed test.
    pub(crate) steps: Vec<String>,
    pub(crate) store: Store,
}

impl Generator {
    /// A healthy cluster in a generated setup.
    pub(crate) fn new(seed: u64) -> Generator {
        let mut store = open("playground?kafka=4.4", []);
        store.apply(Intent::Resize(1_300, 520));
        let mut generator = Generator { random: Rand32::new(seed), steps: Vec::new(), store };
        for kind in 0..KINDS {
            if generator.one_in(if kind < 4 { 2 } else { 5 }) {
                let change = generator.change_of_kind(kind);
                generator.apply(change);
            }
        }
        generator
    }

    pub(crate) fn one_in(&mut self, count: u32) -> bool {
        self.random.rand_range(0..count) == 0
    }

    pub(crate) fn apply(&mut self, intent: Intent) {
        self.steps.push(format!("{intent:?}"));
        self.store.apply(intent);
    }

    /// Changes one thing in the setup.
    pub(crate) fn change(&mut self) {
        let kind = self.random.rand_range(0..KINDS);
        let change = match self.change_of_kind(kind) {
            // Without a group the slider stands at 1, and a user can't move it there.
            Intent::ChangeCluster(Change::Consumers(1))
                if self.store.scenario().group().is_none() =>
            {
                Intent::ChangeCluster(Change::Consumers(2))
            }
            change => change,
        };
        self.apply(change);
    }

    fn change_of_kind(&mut self, kind: u32) -> Intent {
        let random = &mut self.random;
        Intent::ChangeCluster(match kind {
            0 => Change::Brokers(pick(random, &[3, 4, 6])),
            1 => Change::Partitions(pick(random, &[1, 2, 3])),
            2 => Change::Sites(pick(random, &SiteLayout::ALL[1..])),
            3 => Change::Load(Some(pick(random, &Load::PRESETS[..2]))),
            4 => Change::Consumers(pick(random, &[1, 2, 3])),
            5 => return set(pick(random, &["rf=1", "rf=2", "rf=4"])),
            6 => return set(pick(random, &["min=1", "min=3"])),
            7 => return set(pick(random, &["acks=1", "acks=1", "acks=0"])),
            _ => return set("unclean=on"),
        })
    }

    /// Opens a failure of the table.
    pub(crate) fn failure(&mut self) {
        let failure = pick(&mut self.random, Failure::COMPARED);
        self.apply(Intent::Failure(failure.name));
    }

    /// Causes a fault by hand, some seconds after the last one. Returns the period in which it takes effect.
    pub(crate) fn fault(&mut self) -> Range<u64> {
        let time = self.store.micros() / 1_000 + pick(&mut self.random, &[2_300, 4_000, 13_700]);
        while self.store.timeline().last().now() < time {
            self.store.apply(Intent::ToEnd);
            self.store.apply(Intent::TogglePlay);
            self.store.apply(Intent::Tick(5_000));
        }
        self.apply(Intent::SeekTime(time));
        let state = self.store.timeline().state_at(self.store.position());
        let running = state.brokers().iter().filter(|broker| broker.has_process());
        let running = Vec::from_iter(running.map(|broker| broker.id));
        let broker =
            if running.is_empty() { BrokerId(0) } else { pick(&mut self.random, &running) };
        let leader = state.partitions().find_map(|id| state.registration(id)?.leader);
        let action = match (self.random.rand_range(0..8), leader) {
            _ if running.is_empty() => Action::CrashOrStart(Node::Broker(broker)),
            (0, _) => Action::Do(Command::Stop(broker, Stop::PowerCut)),
            (1, _) => Action::Do(Command::Stop(broker, Stop::Clean)),
            (2, _) => Action::DestroyDisk(broker),
            (3, Some(leader)) if running.contains(&leader) => Action::CrashInNextWrite(leader),
            (4, _) if !state.members().is_empty() => Action::CrashOrStart(Node::Member(1)),
            (5, _) if !state.voters().is_empty() => {
                Action::CrashOrStart(Node::Voter(BrokerId(pick(&mut self.random, &[1, 2, 3]))))
            }
            (6, _) => Action::CrashOrStart(Node::Broker(BrokerId(0))),
            _ => Action::Do(Command::Stop(broker, Stop::Crash)),
        };
        let time = state.now();
        // The next write can have to wait for an election.
        let delay = if matches!(action, Action::CrashInNextWrite(_)) { 15_000 } else { 500 };
        self.apply(Intent::Act(action));
        time..time + delay
    }
}

const KINDS: u32 = 9;
