//! The playground's failures: the files of `scenarios/playground/`. Each can be played on any cluster.

use std::sync::OnceLock;

use highwater_engine::Command;
use highwater_engine::group::GroupConfig;
use highwater_protocol::control::RackId;

use crate::model::Scenario;
use crate::roles::{BrokerRef, placement};
use crate::script::Action;
use crate::settings::Settings;

macro_rules! files {
    ($($name:literal),*) => {
        &[$(Failure {
            name: $name,
            embedded: cfg_select! {
                all(feature = "_external-failures", not(feature = "texts")) => { None }
                _ => { Some(include_str!(concat!("../../../scenarios/playground/", $name, ".hw"))) }
            },
        }),*]
    };
}

/// The name of the running cluster without a failure.
pub const HEALTHY: &str = "playground";

/// The script of one of the playground's scenarios. It names brokers by role and rack only.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Failure {
    /// Its name in links and on the command line.
    pub name: &'static str,
    embedded: Option<&'static str>,
}

/// How many brokers a failure hits.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FailureClass {
    /// One at a time.
    Everyday,
    /// Several.
    Disaster,
}

impl Failure {
    /// Traffic, and nothing fails.
    pub const NONE: Failure = (files!("playground"))[0];

    /// A rack loses power. What that does depends on the racks of the brokers and of the controllers.
    pub const ZONE_LOST: Failure = (files!("zone-power-cut"))[0];

    /// The failures that settings are compared by, in the order of the page. Each hits the same machines at the same
    /// times under all settings, and among them the first replica.
    pub const COMPARED: &[Failure] = files!(
        "crash-before-copy",
        "disk-dies",
        "first-broker-maintenance",
        "slow-replication",
        "leader-isolated",
        "first-two-disks-die",
        "two-down-disk-dies",
        "one-down-two-disks-die",
        "stale-and-empty-return",
        "zone-power-cut",
        "power-cut"
    );

    /// The failures of a producer, which follow those if a setup configures its producer.
    const OF_PRODUCER: &[Failure] = files!("ack-is-lost", "producer-crashes");

    /// The same for a consumer group.
    pub const OF_GROUP: &[Failure] =
        files!("consumer-crashes", "consumer-is-deployed", "poll-is-late", "record-keeps-failing");

    /// The other failures that the page offers.
    pub const OTHERS: &[Failure] =
        files!("rolling-restart", "two-brokers-crash", "followers-lag", "maintenance-crash");

    /// Further failures that the playground's steps use, because one decision explains each.
    pub const OF_STEPS: &[Failure] = files!("one-copy-loses-power", "two-copies-lose-power");

    /// Failures that only their names and links lead to.
    const UNLISTED: &[Failure] = files!(
        "crash-mid-write",
        "leader-crash",
        "stale-replica-returns",
        "two-disks-die",
        "long-maintenance",
        "last-copy-dies",
        "disks-die-in-maintenance",
        "slow-broker",
        "zone-lost",
        "stale-broker-returns"
    );

    /// Whether it hits one broker at a time, or several.
    #[must_use]
    pub fn class(self) -> FailureClass {
        match self.name {
            HEALTHY
            | "crash-before-copy"
            | "crash-mid-write"
            | "disk-dies"
            | "first-broker-maintenance"
            | "slow-replication"
            | "leader-isolated"
            | "rolling-restart"
            | "leader-crash"
            | "long-maintenance"
            | "slow-broker" => FailureClass::Everyday,
            _ if self.is_of_application() => FailureClass::Everyday,
            _ => FailureClass::Disaster,
        }
    }

    /// Whether it hits a producer or a consumer group.
    #[must_use]
    pub fn is_of_application(self) -> bool {
        Failure::of_application().any(|failure| failure.name == self.name)
    }

    /// The failures of a producer and of a consumer group.
    pub fn of_application() -> impl Iterator<Item = Failure> {
        Failure::OF_PRODUCER.iter().chain(Failure::OF_GROUP).copied()
    }

    /// The failures in the table of a cluster: [`Failure::COMPARED`], and those of the clients that it configures.
    #[must_use]
    pub fn in_table(cluster: Option<&Scenario>) -> Vec<Failure> {
        let of_client = |failures, is_configured: fn(&Scenario) -> bool| {
            if cluster.is_some_and(is_configured) { failures } else { &[][..] }
        };
        let of_producer = of_client(Failure::OF_PRODUCER, Scenario::configures_producer);
        [Failure::COMPARED, of_producer, of_client(Failure::OF_GROUP, Scenario::configures_group)]
            .concat()
    }

    /// The scenarios that can be played on any cluster.
    pub fn all() -> impl Iterator<Item = Failure> {
        [&[Failure::NONE], Failure::COMPARED, Failure::OTHERS, Failure::OF_STEPS, Failure::UNLISTED]
            .concat()
            .into_iter()
    }

    /// The one with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Failure> {
        Failure::all().chain(Failure::of_application()).find(|failure| failure.name == name)
    }

    /// Its file, which plays it on three brokers.
    ///
    /// # Panics
    /// With `_external-failures`, if [`install`] has not been called.
    #[must_use]
    pub fn text(self) -> &'static str {
        let installed = || Some(&*INSTALLED.get()?.iter().find(|(name, _)| *name == self.name)?.1);
        self.embedded.or_else(installed).expect("the texts are embedded or installed")
    }

    /// Its file as a scenario.
    ///
    /// # Panics
    /// Never: a test parses every file.
    #[must_use]
    pub fn scenario(self) -> Scenario {
        Scenario::parse(self.text()).unwrap_or_else(|_| panic!("{}.hw is invalid", self.name))
    }

    /// A scenario with the name and setup of `cluster`, and this script. Roles refer to the first partition.
    ///
    /// The zone that fails is the rack of the first replica, or in `zone-lost` that of the first broker.
    /// A cluster without racks is given those of the failure's file.
    #[must_use]
    pub fn on(self, cluster: &Scenario) -> Scenario {
        self.in_zone(cluster, None)
    }

    /// The same with the zone that fails, if that is to be another one.
    #[must_use]
    pub fn in_zone(self, cluster: &Scenario, zone: Option<RackId>) -> Scenario {
        let mut own = self.scenario();
        let mut cluster = Scenario { controls: own.controls.clone(), ..cluster.clone() };
        if cluster.config.racks.is_empty() {
            cluster.config.racks.clone_from(&own.config.racks);
        }
        let first = if self == Failure::ZONE_LOST {
            placement(&cluster, &Settings::NONE).first().copied()
        } else {
            cluster.config.brokers.first().copied()
        };
        let zone = zone.or_else(|| cluster.config.rack_of_broker(first?));

        for statement in &mut own.script {
            if let Action::Template(template) = &mut statement.action {
                for item in template.selectors.iter_mut().flat_map(|it| &mut it.include) {
                    if let (BrokerRef::Rack(rack), Some(zone)) = (item, zone) {
                        *rack = zone;
                    }
                }
            }
        }
        if let Some(group) = &mut cluster.config.group {
            // A record that fails is a fault, so it belongs to the failure.
            group.poison.at = own.config.group.and_then(|group| group.poison.at);
            if let Some(default) = own.config.group {
                self.outlast_timeout(&mut own, &default, group);
            }
        }
        cluster.with_faults_of(&own)
    }

    /// The times in which a script outlasts a timeout of its own group outlast that of another group by as much.
    fn outlast_timeout(self, script: &mut Scenario, own: &GroupConfig, other: &GroupConfig) {
        let [own, other] = [own, other].map(|group| match self.name {
            "poll-is-late" => group.max_poll_interval,
            _ => group.session_timeout,
        });
        for statement in &mut script.script {
            if let Action::Wait(time) | Action::Command(Command::SlowMember(_, time)) =
                &mut statement.action
                && *time > own
            {
                *time = *time - own + other;
            }
        }
    }
}

static INSTALLED: OnceLock<Vec<(&str, String)>> = OnceLock::new();

/// Supplies the files of a build with `_external-failures`. `read` returns the text for a name.
#[doc(hidden)]
pub fn install(read: impl Fn(&str) -> String) {
    INSTALLED.get_or_init(|| slugs().map(|name| (name, read(name))).collect());
}

/// The names of the playground's scenarios, in the order of the page.
pub fn slugs() -> impl Iterator<Item = &'static str> {
    Failure::all().chain(Failure::of_application()).map(|failure| failure.name)
}

/// The text of one of them.
#[must_use]
pub fn text(slug: &str) -> Option<&'static str> {
    Failure::named(slug).map(Failure::text)
}
