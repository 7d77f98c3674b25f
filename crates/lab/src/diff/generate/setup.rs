//! The first step of a random case: its cluster, topic and clients.

use super::{Focus, Generator};

/// Short, so that steps settle quickly. A follower leaves the ISR before a request that waits for it times out.
const TIMINGS: &str = "\
set replica.lag.time.max.ms=5000
set replica.high.watermark.checkpoint.interval.ms=1000
set request.timeout.ms=10000";

/// A delivery timeout that expires within the step of its write.
const SHORT_MS: u32 = 20_000;

/// A timeout that no run reaches.
const NEVER_MS: u32 = 900_000;

impl Generator {
    pub(super) fn setup(&mut self, seed: u64) -> String {
        let replicas = self.pick(&[2, 3, 3]);
        let (producer, idempotence, delivery_timeout) = self.pick(&[
            // Only an idempotent producer has a defined order for writes that are pending over several steps.
            ("retries=1000", "on", NEVER_MS),
            ("retries=1000", "on", NEVER_MS),
            ("retries=1000", "on", SHORT_MS),
            ("retries=1000", "off", SHORT_MS),
            ("retries=3", "on", SHORT_MS),
            ("retries=3", "off", SHORT_MS),
            ("acks=1 retries=3", "off", SHORT_MS),
            ("acks=all", "off", SHORT_MS),
            ("acks=0", "off", SHORT_MS),
        ]);
        self.producer = producer;
        // Writes of two producers would race if both were pending.
        let delivery_timeout =
            if self.focus == Focus::Transactions { SHORT_MS } else { delivery_timeout };
        let mut lines = vec![
            format!("scenario random-{seed}"),
            self.cluster(),
            format!(
                "topic t partitions={} rf={replicas}{}{}",
                { self.partitions },
                match self.pick(&[1, 2, 2, replicas]) {
                    // Half of these topics inherit the default.
                    1 if seed % 2 == 1 => String::new(),
                    minimum => format!(" min.insync.replicas={minimum}"),
                },
                self.pick(&["", "", " unclean.leader.election.enable=true"]),
            ),
            self.session().to_owned(),
            TIMINGS.to_owned(),
            format!("set delivery.timeout.ms={delivery_timeout}"),
        ];
        if self.random.bool() {
            lines.push("preload t-0 name=old records=2".to_owned());
        }
        lines.push(match self.focus {
            Focus::Group => self.group(),
            Focus::Transactions => format!(
                "set transaction.timeout.ms={}\nconsume t-0 from earliest isolation=read_committed",
                self.pick(&[NEVER_MS, NEVER_MS, 6_000])
            ),
            Focus::Racks => format!("consume t-0 from earliest client.rack={}", self.any_rack()),
            _ => format!("consume t-0 from {}", self.pick(&["earliest", "latest"])),
        });
        lines.push(format!("idempotence {idempotence}"));
        if self.random.u8(..4) == 0 {
            lines.push("producer max.in.flight.requests.per.connection=1".to_owned());
        }
        lines.join("\n")
    }

    fn cluster(&mut self) -> String {
        let release = self.kafka.release().expect("cases are generated for releases");
        // The lab's power cut takes everything that Kafka has not flushed.
        let mut line = format!(
            "cluster kafka={release} metadata={} brokers={} writeback=false",
            self.kafka.mode().name(),
            self.brokers
        );
        if self.kafka.has_elr() && self.random.u8(..3) == 0 {
            line.push_str(" elr=off");
        }
        match self.focus {
            Focus::Controllers => line.push_str(" controllers=3"),
            // The lab's producer blocks while it waits for its coordinator.
            Focus::Transactions => line.push_str(" transaction.state.log.min.isr=1"),
            Focus::Racks => {
                let racks = self.pick(&["a,b,a,b", "a,a,b,b", "a,b,c,a"]);
                self.racks = racks.chars().filter(char::is_ascii_alphabetic).collect();
                line.push_str(&format!(" broker.rack={racks}"));
            }
            _ => {}
        }
        line
    }

    fn session(&self) -> &'static str {
        if self.kafka.uses_zookeeper() {
            "set zookeeper.session.timeout.ms=5000"
        } else {
            "set broker.heartbeat.interval.ms=1000\nset broker.session.timeout.ms=5000"
        }
    }

    fn group(&mut self) -> String {
        let consumers = self.random.u8(1..=2);
        self.members.extend(1..=consumers);
        let group = format!(
            "group t consumers={consumers} commit={} auto.offset.reset={}",
            self.pick(&["auto", "auto", "auto", "after", "before"]),
            self.pick(&["earliest", "latest"]),
        );
        if self.kafka.has_group_shares() && self.random.u8(..3) == 0 {
            return format!(
                "set group.consumer.session.timeout.ms=10000\n{group} group.protocol=consumer"
            );
        }
        let option = self.pick(&[
            "",
            "",
            " static=true",
            " partition.assignment.strategy=cooperative-sticky",
        ]);
        format!("{group} session.timeout.ms=10000{option}")
    }
}
