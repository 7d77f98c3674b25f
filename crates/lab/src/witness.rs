//! What a cluster did in a scenario, as a text that people can read and tests compare: a recording.
//!
//! A real cluster and the engine are both asked for it in the same words; which of them speaks plays no part here.

use std::fmt::{self, Write as _};

use highwater_protocol::BrokerList;
use highwater_protocol::control::{LeaderRecoveryState, PartitionRegistration};
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;

/// What a cluster did.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Witness {
    /// Which scenario under which rules, on which Kafka and when.
    pub played: Occasion,
    /// The partitions by name, each with every state that the controller gave it.
    pub states: Vec<(String, Vec<String>)>,
    /// What each broker's log has at the end: `log orders-0 1`, with records and their leader epochs; and what its
    /// `leader-epoch-checkpoint` has. After a loss of the cluster metadata, the entries describe that loss instead.
    pub logs: Vec<(String, String)>,
    /// What the producer heard of each record. In a run with traffic, the entries are its totals instead.
    pub heard: Vec<(String, String)>,
    /// What the consumer group has committed, and how often the work on each record was done; nothing without a group.
    pub group: Vec<(String, String)>,
    /// What `kafka-topics.sh --describe` prints at the end; nothing for releases with ZooKeeper.
    pub describe: Vec<String>,
}

/// When and how something was played.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Occasion {
    /// The scenario's name, and settings in place of its own as a link has them: `wait-or-lose?rf=2`.
    pub scenario: String,
    /// Whether it was played under the second of the settings that it compares.
    pub is_second: bool,
    /// The generation or release whose rules it was compared with.
    pub generation: String,
    /// Kafka's version.
    pub kafka: String,
    /// The day, as `2026-12-17`.
    pub date: String,
}

/// The end of a state's line if the controller only assigned a replica to a log directory.
pub(crate) const DIRECTORY_ASSIGNED: &str = " directory-assigned";

/// A partition's state in one line: what is always there first, then what is there at the moment.
#[must_use]
pub(crate) fn state_line(
    registration: &PartitionRegistration,
    leader_epoch: u32,
    ids: &NodeIds,
) -> String {
    let leader =
        registration.leader.map_or_else(|| "none".to_owned(), |leader| ids.get(leader).to_string());
    let mut text =
        format!("leader {leader} epoch {leader_epoch} isr {}", brokers(&registration.isr, ids));
    let mut more = |name: &str, list: &BrokerList| {
        if !list.is_empty() {
            // Writing to a string can't fail.
            let _ = write!(text, " {name} {}", brokers(list, ids));
        }
    };
    more("elr", &registration.elr);
    more("replicas", &registration.replicas);
    more("adding", &registration.adding);
    more("removing", &registration.removing);
    if let Some(leader) = registration.last_known_elr.leader() {
        let _ = write!(text, " last-known-leader {}", ids.get(leader));
    }
    if registration.recovery == LeaderRecoveryState::Recovering {
        text.push_str(" recovering");
    }
    text
}

/// The end of a group's work: what is committed of its partitions, and how often each record was done.
#[must_use]
pub fn group<'a>(
    committed: impl Iterator<Item = (&'a str, Option<u64>)>,
    done: impl Iterator<Item = (String, u32)>,
) -> Vec<(String, String)> {
    let told = |offset: Option<u64>| offset.map_or_else(|| "none".to_owned(), |at| at.to_string());
    let committed = committed.map(|(name, offset)| (format!("committed {name}"), told(offset)));
    let mut done: Vec<_> =
        done.map(|(name, times)| (format!("done {name}"), times.to_string())).collect();
    done.sort();
    committed.chain(done).collect()
}

/// Whether a topic is Kafka's own. Its records are not compared: a group's members are written there as well.
#[must_use]
pub fn is_internal(partition: &str) -> bool {
    partition.starts_with("__")
}

/// A log's records with their leader epochs, in order; batches of many records are told by their first and last one.
#[must_use]
pub fn log(records: &[(String, Option<u32>)]) -> String {
    let mut text = String::new();
    let mut rest = records;
    while let Some((first, epoch)) = rest.first() {
        let run = run_length(rest);
        let (told, count) = if run < 4 {
            (first.clone(), 1)
        } else {
            (format!("{first}…{}", rest[run - 1].0), run)
        };
        let space = if text.is_empty() { "" } else { " " };
        // Writing to a string can't fail.
        let _ = write!(text, "{space}{told}");
        if let Some(epoch) = epoch {
            let _ = write!(text, "/{epoch}");
        }
        rest = &rest[count..];
    }
    text
}

/// How many records from here on are called by one name with rising numbers.
fn run_length(records: &[(String, Option<u32>)]) -> usize {
    let parts = |name: &str| {
        let start = name.trim_end_matches(|letter: char| letter.is_ascii_digit()).len();
        Some((name[..start].to_owned(), name[start..].parse::<usize>().ok()?))
    };
    let Some((stem, number)) = records.first().and_then(|(first, _)| parts(first)) else {
        return 1;
    };
    let belongs = |(place, (name, epoch)): &(usize, &(String, Option<u32>))| {
        *epoch == records[0].1 && *name == format!("{stem}{}", number + place)
    };
    records.iter().enumerate().take_while(belongs).count()
}

/// Brokers in ascending order: Kafka's own order of an ISR depends on who answered first.
fn brokers(list: &BrokerList, ids: &NodeIds) -> String {
    let mut sorted = list.clone();
    sorted.sort_unstable();
    if sorted.is_empty() { "none".to_owned() } else { ids.join(sorted) }
}

impl fmt::Display for Witness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Occasion { scenario, is_second, generation, kafka, date } = &self.played;
        let second = if *is_second { "\nsecond" } else { "" };
        writeln!(
            f,
            "scenario {scenario}{second}\ngeneration {generation}\nkafka {kafka}\ndate {date}"
        )?;
        for (partition, states) in &self.states {
            writeln!(f, "\npartition {partition}")?;
            states.iter().try_for_each(|state| writeln!(f, "  {state}"))?;
        }
        writeln!(f, "\nlogs")?;
        self.logs.iter().try_for_each(|(log, records)| writeln!(f, "  {log}: {records}"))?;
        writeln!(f, "\nheard")?;
        self.heard.iter().try_for_each(|(record, told)| writeln!(f, "  {record}: {told}"))?;
        if !self.group.is_empty() {
            writeln!(f, "\ngroup")?;
            self.group.iter().try_for_each(|(what, value)| writeln!(f, "  {what}: {value}"))?;
        }
        if !self.describe.is_empty() {
            writeln!(f, "\nkafka-topics.sh --describe")?;
            self.describe.iter().try_for_each(|line| writeln!(f, "  {line}"))?;
        }
        Ok(())
    }
}

/// A scenario's name with settings.
pub(crate) fn with_settings(slug: &str, settings: &Settings) -> String {
    if *settings == Settings::NONE {
        slug.to_owned()
    } else {
        format!("{slug}?{}", settings.write())
    }
}

/// The same in a file's name: `wait-or-lose.rf-2`.
pub(crate) fn file_name(scenario: &str) -> String {
    scenario.replace(['?', '&'], ".").replace('=', "-")
}

impl Occasion {
    /// What files about it are called.
    #[must_use]
    pub fn name(&self) -> String {
        let second = if self.is_second { ".second" } else { "" };
        format!("{}.{}{second}", file_name(&self.scenario), self.generation)
    }
}

impl Witness {
    /// Adds what the target of a pair did. A batch has the result that either cluster's producer got.
    pub(crate) fn add_target(&mut self, target: Witness) {
        fn renamed<T>((name, value): (String, T)) -> (String, T) {
            (format!("target/{name}"), value)
        }
        self.states.extend(target.states.into_iter().map(renamed));
        self.logs.extend(target.logs.into_iter().map(renamed));
        self.group.extend(target.group.into_iter().map(renamed));
        self.describe.extend(target.describe);
        self.heard.extend(target.heard);
        self.heard.sort_by_key(|(name, told)| (name.clone(), told == "pending"));
        self.heard.dedup_by_key(|(name, _)| name.clone());
    }

    /// Reads a recording.
    ///
    /// # Errors
    /// The line that can't be read, with its number.
    pub fn read(text: &str) -> Result<Witness, String> {
        let mut witness = Witness::default();
        let mut part = String::new();
        for (index, line) in text.lines().enumerate() {
            let wrong = || format!("line {}: `{line}` doesn't belong here", index + 1);
            match line.strip_prefix("  ") {
                Some(line) => witness.take(&part, line).ok_or_else(wrong)?,
                None if line.is_empty() => {}
                None => witness.begin(line, &mut part).ok_or_else(wrong)?,
            }
        }
        Ok(witness)
    }

    fn begin(&mut self, line: &str, part: &mut String) -> Option<()> {
        line.clone_into(part);
        let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
        let rest = rest.to_owned();
        match word {
            "scenario" => self.played.scenario = rest,
            "second" => self.played.is_second = true,
            "generation" => self.played.generation = rest,
            "kafka" => self.played.kafka = rest,
            "date" => self.played.date = rest,
            "partition" => self.states.push((rest, Vec::new())),
            "logs" | "heard" | "group" | "kafka-topics.sh" => {}
            _ => return None,
        }
        Some(())
    }

    fn take(&mut self, part: &str, line: &str) -> Option<()> {
        let pair =
            || line.split_once(": ").map(|(name, value)| (name.to_owned(), value.to_owned()));
        match part.split(' ').next()? {
            "partition" => self.states.last_mut()?.1.push(line.to_owned()),
            "logs" => self.logs.push(pair()?),
            "heard" => self.heard.push(pair()?),
            "group" => self.group.push(pair()?),
            "kafka-topics.sh" => self.describe.push(line.to_owned()),
            _ => return None,
        }
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_records_of_a_batch_are_told_as_one() {
        let one = |name: String, epoch| (name, Some(epoch));
        let mut records: Vec<_> = (0..100).map(|place| one(format!("m{place}"), 0)).collect();
        records.extend([one("b".to_owned(), 0), one("c1".to_owned(), 1), one("c2".to_owned(), 1)]);
        assert_eq!(log(&records), "m0…m99/0 b/0 c1/1 c2/1");
        assert_eq!(log(&[("m8".to_owned(), None)]), "m8");
    }

    #[test]
    fn a_recording_comes_back_from_its_text() {
        let pair = |name: &str, value: &str| (name.to_owned(), value.to_owned());
        let witness = Witness {
            played: Occasion {
                scenario: "two-crashes".to_owned(),
                is_second: true,
                generation: "hw".to_owned(),
                kafka: "0.10.2.2".to_owned(),
                date: "2026-12-17".to_owned(),
            },
            states: vec![("orders-0".to_owned(), vec!["leader 0 epoch 0 isr 0,1".to_owned()])],
            logs: vec![pair("orders-0 at 1", "m0/0")],
            heard: vec![pair("m0", "acked")],
            group: vec![pair("committed orders-0", "1"), pair("done m0", "2")],
            describe: vec!["Topic: orders\tPartitionCount: 1".to_owned()],
        };
        assert_eq!(Witness::read(&witness.to_string()), Ok(witness));
        let wrong = Witness::read("kafka 1\n\nwhat\n").unwrap_err();
        assert_eq!(wrong, "line 3: `what` doesn't belong here");
    }
}
