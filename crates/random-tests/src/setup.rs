//! Chooses a cluster and its settings, as the setup lines of a scenario.

use std::fmt::{Display, Write};

use highwater_protocol::KafkaVersion;

use crate::commands::Family;
use crate::random::Random;

/// The topic that every cluster has.
pub(crate) const TOPIC: &str = "t";

/// The setup lines for a run with these families of commands.
pub(crate) fn lines(random: &mut Random, kafka: KafkaVersion, families: &[Family]) -> String {
    let mut setup = Setup { random, kafka, families, text: String::new() };
    let brokers = setup.random.pick(&[1, 2, 2, 3, 3, 3, 3, 3, 4, 5]);
    setup.cluster(brokers);
    if kafka.release().is_some() {
        setup.broker_settings(brokers);
    }
    setup.timings();
    setup.topic(TOPIC, brokers);
    if setup.random.one_in(4) {
        setup.topic("u", brokers);
    }
    if families.contains(&Family::Groups) {
        setup.group();
    }
    if families.contains(&Family::Mirror) {
        setup.mirror(brokers);
    }
    if families.contains(&Family::Sizes) {
        setup.line(format_args!("preload {TOPIC}-0 name=old"));
        setup.set("size", &["20MB", "500MB", "3GB"]);
    } else if setup.random.one_in(2) {
        setup.line(format_args!("preload {TOPIC}-0 name=old records=3 epoch=2"));
    }
    setup.text + "\n"
}

/// The setup lines for one partition with a replica on every broker.
pub(crate) fn one_partition(
    random: &mut Random,
    kafka: KafkaVersion,
    broker_counts: &[u32],
    minimums: &[u32],
) -> String {
    let mut setup = Setup { random, kafka, families: &[], text: String::new() };
    let brokers = setup.random.pick(broker_counts);
    setup.version();
    setup.add("brokers", brokers);
    setup.timings();
    setup.line(format_args!("topic {TOPIC} rf={brokers} unclean.leader.election.enable=false"));
    setup.set("min.insync.replicas", minimums);
    setup.line(format_args!("preload {TOPIC}-0 name=old"));
    if kafka.has_transactions() && setup.random.one_in(2) {
        setup.line("idempotence on");
    }
    setup.text + "\n"
}

/// Three brokers with a static quorum, on the same nodes or on others.
pub(crate) fn static_quorum(random: &mut Random, kafka: KafkaVersion) -> String {
    let mut setup = Setup { random, kafka, families: &[], text: String::new() };
    setup.version();
    setup.add("brokers", 3);
    setup.add("quorum", "static");
    if !setup.sometimes(2, "process.roles", &["broker,controller"]) {
        setup.set("controllers", &[1, 2, 3, 3, 3, 4, 5]);
    }
    setup.line(format_args!(
        "topic {TOPIC} rf=3 min.insync.replicas=2 unclean.leader.election.enable=false"
    ));
    setup.line(format_args!("preload {TOPIC}-0 name=old"));
    if setup.random.one_in(3) {
        setup.line("traffic 1/s");
    }
    setup.text + "\n"
}

struct Setup<'a> {
    random: &'a mut Random,
    kafka: KafkaVersion,
    families: &'a [Family],
    text: String,
}

impl Setup<'_> {
    fn line(&mut self, start: impl Display) {
        let _ = write!(self.text, "\n{start}");
    }

    /// Adds a setting to the current line.
    fn add(&mut self, name: &str, value: impl Display) {
        let _ = write!(self.text, " {name}={value}");
    }

    /// Adds a setting with one of these values.
    fn set<T: Display + Clone>(&mut self, name: &str, values: &[T]) {
        let value = self.random.pick(values);
        self.add(name, value);
    }

    /// Adds a setting once in `count` times, and says whether it did.
    fn sometimes<T: Display + Clone>(&mut self, count: u32, name: &str, values: &[T]) -> bool {
        let is_set = self.random.one_in(count);
        if is_set {
            self.set(name, values);
        }
        is_set
    }

    /// Begins the `cluster` line.
    fn version(&mut self) {
        self.line("cluster");
        let kafka = self.kafka;
        let Some(release) = kafka.release() else { return self.add("generation", kafka) };
        self.add("kafka", release);
        self.add("metadata", kafka.mode().name());
        if let Some(level) = kafka.older_level() {
            self.add("finalized", level);
        }
        if release.supports_elr() {
            self.add("elr", if kafka.has_elr() { "on" } else { "off" });
        }
    }

    fn cluster(&mut self, brokers: u32) {
        self.version();
        let ids: Vec<String> = (1..=brokers).map(|id| (100 + id).to_string()).collect();
        if !self.sometimes(5, "brokers", &[ids.join(",")]) {
            self.set("brokers", &[brokers]);
        }
        if self.families.contains(&Family::Quorum) {
            if brokers < 2 || !self.sometimes(4, "process.roles", &["broker,controller"]) {
                self.set("controllers", &[2, 3, 3, 3, 4, 5, 5]);
            }
            self.sometimes(4, "quorum", &["static"]);
        }
        if self.families.contains(&Family::Machines) {
            self.sometimes(2, "log.dirs", &[2, 3]);
        }
        if brokers > 1 {
            let racks = ["a,b", "a,b,c"];
            if self.sometimes(3, "broker.rack", &racks[..racks.len().min(brokers as usize - 1)]) {
                self.sometimes(3, "rack.delay.ms", &[30, 200]);
            }
        }
        let one_in = if self.families.contains(&Family::Upgrade) { 1 } else { 6 };
        self.sometimes(one_in, "min.insync.replicas", &[brokers.min(2)]);
        self.sometimes(6, "placement", &[1, 5, 17]);
        if self.families.contains(&Family::Sizes) {
            self.sometimes(2, "network.speed", &["500kB/s", "10MB/s", "50MB/s"]);
            self.sometimes(3, "disk.speed", &["20MB/s", "200MB/s"]);
            self.sometimes(2, "log.retention.check.interval.ms", &[3_000]);
        }
    }

    fn mirror(&mut self, brokers: u32) {
        self.line("mirror");
        let replicas = self.random.number(1..=brokers.min(3));
        self.add("replication.factor", replicas);
        self.sometimes(2, "target.min.insync.replicas", &[replicas.min(2)]);
        self.sometimes(2, "offset.flush.interval.ms", &[2_000, 10_000]);
        self.sometimes(2, "offset.lag.max", &[0, 3]);
        self.set("emit.checkpoints.interval.seconds", &[2, 5, 60]);
        if self.sometimes(2, "sync.group.offsets.enabled", &[true]) {
            self.set("sync.group.offsets.interval.seconds", &[2, 60]);
        }
        self.sometimes(3, "consumer.isolation.level", &["read_committed"]);
        self.sometimes(3, "replication.policy.class", &["IdentityReplicationPolicy"]);
        self.sometimes(2, "link.delay.ms", &[50, 2_000]);
        self.sometimes(
            4,
            "link.speed",
            &[if self.families.contains(&Family::Sizes) { "20MB/s" } else { "5/s" }],
        );
    }

    /// Ends a `topic` line.
    fn tiers(&mut self) {
        self.add("remote.storage.enable", true);
        if self.families.contains(&Family::Sizes) {
            return self.set("local.retention.bytes", &["10MB", "30MB"]);
        }
        self.set("segment.records", &[1, 2, 5]);
        if !self.sometimes(3, "local.retention.ms", &[5_000]) {
            self.set("local.retention.records", &[1, 3]);
        }
        if self.families.contains(&Family::Retention)
            && !self.sometimes(2, "retention.ms", &[60_000])
        {
            self.set("retention.records", &[3, 10]);
        }
    }

    fn timings(&mut self) {
        if self.families.contains(&Family::Tiers) {
            self.line(
                "set log.initial.task.delay.ms=1000\nset remote.log.manager.task.interval.ms=2000",
            );
            if !self.families.contains(&Family::Sizes) {
                self.line("set log.retention.check.interval.ms=3000");
            }
            // At an older level, the setting keeps an empty follower from recovering.
            if self.kafka.has_last_tiered_offset()
                && self.random.one_in(2)
                && self.kafka.lists_pending_upload_offset()
            {
                self.line("set follower.fetch.last.tiered.offset.enable=true");
            }
        }
        // Controllers that are far apart often ask for votes at the same time.
        let is_far = self.families.contains(&Family::Quorum) && self.random.one_in(2);
        let delay = if is_far { self.random.number(10..=400) } else { self.random.number(1..=40) };
        if is_far || self.random.one_in(4) {
            self.line(format_args!("set network.delay.ms={delay}"));
        }
        let session = match self.kafka.release() {
            Some(_) if self.kafka.uses_zookeeper() => "zookeeper.session.timeout.ms",
            _ => "broker.session.timeout.ms",
        };
        for (name, values) in [
            ("replica.lag.time.max.ms", [4_000, 10_000]),
            ("replica.high.watermark.checkpoint.interval.ms", [500, 60_000]),
            (session, [6_000, 18_000]),
            ("request.timeout.ms", [3_000, 10_000]),
            ("delivery.timeout.ms", [35_000, 60_000]),
            ("transaction.timeout.ms", [5_000, 20_000]),
            ("buffer.memory", [1_000_000, 8_000_000]),
            ("max.block.ms", [0, 5_000]),
        ] {
            if self.random.one_in(5) {
                self.line("set");
                self.set(name, &values);
            }
        }
        // These choices leave the rest of a seed's run as it is.
        let mut random = Random::new(self.text.bytes().map(u64::from).sum());
        for (name, values) in [
            ("send", ["sync", "resend"]),
            ("source.waits", ["true"; 2]),
            ("linger.ms", ["0", "200"]),
        ] {
            if random.one_in(12) {
                self.line(format_args!("set {name}={}", random.pick(&values)));
            }
        }
    }

    /// Sizes the internal topics for the cluster, mostly, and shortens the brokers' timeouts.
    fn broker_settings(&mut self, brokers: u32) {
        self.add("log.flush.scheduler.interval.ms", 1_000);
        if !self.random.one_in(8) {
            self.set("offsets.topic.replication.factor", &[brokers.min(2), brokers.min(3)]);
        }
        if self.kafka.has_transactions() {
            self.add("transaction.state.log.replication.factor", brokers.min(3));
            self.set("transaction.state.log.min.isr", &[1, brokers.min(2)]);
        }
        if !self.kafka.uses_zookeeper() {
            // Combined nodes would keep exiting if it were shorter than an election and a session.
            self.sometimes(3, "initial.broker.registration.timeout.ms", &[40_000]);
        }
        if self.families.contains(&Family::Groups) {
            self.sometimes(8, "group.min.session.timeout.ms", &[8_000]);
            if self.sometimes(4, "offsets.retention.minutes", &[1]) {
                self.add("offsets.retention.check.interval.ms", 10_000);
            }
        }
    }

    fn topic(&mut self, name: &str, brokers: u32) {
        self.line(format_args!("topic {name}"));
        let replicas = self.random.pick(&[1, 2, 2, 3, 3, 3, 3, 4]).min(brokers);
        self.set("rf", &[replicas]);
        self.set("partitions", &[1, 1, 2, 2, 3]);
        self.set("min.insync.replicas", &[1, 1, replicas.min(2), replicas.min(2), replicas]);
        let is_unclean = self.families.contains(&Family::Destructive) && self.random.one_in(2);
        self.set("unclean.leader.election.enable", &[is_unclean]);
        if self.kafka.release().is_some() {
            self.sometimes(6, "flush.messages", &[1, 3]);
            self.sometimes(6, "flush.ms", &[500, 5_000]);
        }
        if self.families.contains(&Family::Sizes) {
            self.sometimes(2, "segment.bytes", &["5MB", "100MB"]);
            if self.families.contains(&Family::Retention) {
                self.set("retention.bytes", &["30MB", "400MB"]);
            }
        } else if self.families.contains(&Family::Retention)
            && !self.families.contains(&Family::Tiers)
        {
            self.set("segment.records", &[1, 2, 5]);
            if self.sometimes(2, "cleanup.policy", &["compact", "compact,delete"]) {
                self.sometimes(2, "delete.retention.ms", &[10_000]);
                self.sometimes(4, "min.compaction.lag.ms", &[5_000]);
                if self.kafka.has_max_compaction_lag() {
                    self.sometimes(4, "max.compaction.lag.ms", &[20_000]);
                }
            }
            self.sometimes(2, "retention.ms", &[5_000, 60_000]);
            self.sometimes(3, "retention.records", &[3, 10]);
        }
        if self.families.contains(&Family::Tiers) {
            self.tiers();
        }
    }

    /// A release refuses the settings that it lacks, or that don't go together.
    fn membership_of_release(&mut self) {
        self.sometimes(4, "max.poll.records", &[1, 2]);
        if self.kafka.has_transactions() {
            self.sometimes(4, "isolation.level", &["read_committed"]);
        }
        if self.kafka.has_static_members() {
            self.sometimes(3, "static", &[true]);
        }
        if self.kafka.has_group_shares() && self.sometimes(2, "group.protocol", &["consumer"]) {
            return;
        }
        if self.kafka.has_cooperative_assignor() {
            self.sometimes(2, "partition.assignment.strategy", &["sticky", "cooperative-sticky"]);
        }
        self.sometimes(2, "session.timeout.ms", &[6_000, 10_000]);
    }

    fn group(&mut self) {
        self.line(format_args!("group {TOPIC}"));
        self.set("consumers", &[1, 2, 2, 3]);
        self.set("auto.offset.reset", &["earliest", "earliest", "earliest", "latest", "none"]);
        self.set("each", &["0ms", "30ms", "1s", "1s"]);
        self.sometimes(3, "commit", &["before", "auto"]);
        self.sometimes(3, "queue", &[1, 2, 4]);
        self.sometimes(4, "workers", &[2, 3]);
        if self.kafka.release().is_some() {
            self.membership_of_release();
        } else {
            self.sometimes(3, "static", &[true]);
            self.sometimes(2, "partition.assignment.strategy", &["sticky", "cooperative-sticky"]);
            self.sometimes(2, "group.protocol", &["consumer"]);
            self.sometimes(2, "session.timeout.ms", &[6_000, 10_000]);
        }
        self.sometimes(2, "max.poll.interval.ms", &[30_000]);
        if self.sometimes(6, "fails", &[0, 2, 4]) {
            if self.sometimes(2, "retries", &[2]) {
                self.add("skip-failed", true);
            }
            self.set("dead-letter", &[true, false]);
        }
    }
}
