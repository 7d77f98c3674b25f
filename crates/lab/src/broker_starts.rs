//! How long real brokers took to start.

use std::fs;
use std::process::Command;
use std::time::Duration;

use highwater_protocol::BrokerId;

use crate::clock::unix_time;
use crate::files::printed_by;
use crate::keepers::PROCESS_START;
use crate::network::Machine;

/// Each launch of a broker's process, with its Unix time.
#[derive(Default)]
pub(crate) struct BrokerStarts(Vec<(BrokerId, Duration)>);

impl BrokerStarts {
    pub(crate) fn add(&mut self, broker: BrokerId) {
        self.0.push((broker, unix_time()));
    }

    /// When each process was launched, and when it logged that it had started.
    pub(crate) fn completed(&self) -> impl Iterator<Item = (Duration, Duration)> {
        self.0.iter().enumerate().filter_map(|(index, (broker, launched))| {
            let earlier = self.0[..index].iter().filter(|(other, _)| other == broker).count();
            let log = fs::read_to_string(printed_by(Machine::Broker(*broker))).ok()?;
            Some((*launched, started_at(log.split(PROCESS_START).nth(earlier + 1)?)?))
        })
    }
}

fn started_at(log: &str) -> Option<Duration> {
    let (local_time, _) =
        log.lines().filter_map(|line| line.split_once(" INFO ")).find(|(_, message)| {
            let logger = message.split(' ').next();
            matches!(logger, Some("KafkaRaftServer" | "KafkaServer"))
                && message.ends_with(" started")
        })?;
    let output = Command::new("date").args(["--date", local_time, "+%s%3N"]).output().ok()?;
    String::from_utf8_lossy(&output.stdout).trim().parse().ok().map(Duration::from_millis)
}
