//! The consumers of a group: how each of them is started, and what they did, by what they printed.
//!
//! What the group's coordinator says is asked elsewhere; a diary has nothing of it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::Duration;
use std::{fs, io};

use highwater_engine::consumer::LogEdge;
use highwater_engine::group::{CONSUMERS_MAX, CommitTime, GroupConfig};
use highwater_engine::processing::Handover;
use highwater_protocol::KafkaVersion;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::group::assign::Assignor;
use highwater_protocol::lag::Millis;
use highwater_protocol::read::Isolation;

use crate::failure::{LabFailure, LabResult};
use crate::files::{FOLDER, printed_by};
use crate::network::Machine;
use crate::room::wait_for;

/// The first group's name in the cluster.
pub(crate) const GROUP: &str = "lab";

/// How a cluster's consumers are set up.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct MembersPlan {
    /// Their `group.id`.
    pub(crate) name: String,
    /// What the scenario says.
    pub(crate) group: GroupConfig,
    /// The topic that they read.
    pub(crate) topic: String,
    /// The rules that the scenario is played under.
    pub(crate) kafka: KafkaVersion,
    /// `max.poll.records`
    pub(crate) max_poll_records: u32,
    /// `isolation.level`
    pub(crate) isolation: Isolation,
}

/// The `group.id` of a group that the script adds.
pub(crate) fn group_id(name: &str) -> String {
    format!("{GROUP}.{name}")
}

impl MembersPlan {
    /// What `Member` is told: its topic, Kafka's configurations, and how it works.
    pub(crate) fn words(&self, id: u8, start: u32, servers: &str) -> Vec<String> {
        let MembersPlan { name, group, topic, kafka, max_poll_records, isolation } = self;
        let mut words = vec![topic.clone()];
        let mut set =
            |name: &str, value: &dyn std::fmt::Display| words.push(format!("{name}={value}"));
        set("bootstrap.servers", &servers);
        // The coordinator takes a static member that returns for the one that it was, and calls it so.
        let client = if group.is_static { format!("g{id}") } else { format!("g{id}.{start}") };
        set("client.id", &client);
        set("group.id", name);
        set("enable.auto.commit", &(group.commit() == CommitTime::Auto));
        set("max.poll.interval.ms", &group.max_poll_interval);
        set("max.poll.records", max_poll_records);
        if *isolation == Isolation::ReadCommitted {
            set("isolation.level", &"read_committed");
        }
        let reset = match group.reset {
            _ if group.never_resets => "none",
            LogEdge::Earliest => "earliest",
            LogEdge::Latest => "latest",
        };
        set("auto.offset.reset", &reset);
        if group.protocol == GroupProtocol::Consumer
            && (kafka.has_elr() || kafka.release().is_some())
        {
            set("group.protocol", &"consumer");
        } else {
            set("session.timeout.ms", &group.session_timeout);
            set("partition.assignment.strategy", &class_of(group.assignor));
            if group.is_static {
                set("group.instance.id", &format!("g{id}"));
            }
        }
        let commit = match group.commit() {
            CommitTime::After => "after",
            CommitTime::Before => "before",
            CommitTime::Auto => "auto",
        };
        set("commit", &commit);
        set("each", &group.each);
        set("workers", &group.workers);
        set("called", &client);
        set("slow", &slow_file(id));
        set("request", &request_file(id));
        set("resume-at", &resume_file(id));
        set("rest", &rest_file());
        if let Some(first) = group.first {
            set("first", &first);
        }
        if let Some(queue) = group.queue {
            set("queue", &queue);
        }
        if let Some(offset) = group.poison.at {
            set("fails", &offset);
            set("retries", &group.poison.retries);
            set("aside", &group.poison.is_put_aside);
            set("skips", &group.poison.is_skipped);
        }
        words
    }
}

fn class_of(assignor: Assignor) -> &'static str {
    match assignor {
        Assignor::Range => "org.apache.kafka.clients.consumer.RangeAssignor",
        Assignor::Sticky => "org.apache.kafka.clients.consumer.StickyAssignor",
        Assignor::CooperativeSticky => {
            "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"
        }
    }
}

fn slow_file(id: u8) -> String {
    format!("{FOLDER}/slow-member{id}")
}

/// Each record takes a consumer so much longer from now on.
pub(crate) fn slow_down(id: u8, extra: Millis) -> LabResult<()> {
    fs::write(slow_file(id), extra.to_string()).map_err(LabFailure::while_to("slow a consumer"))
}

fn resume_file(id: u8) -> String {
    format!("{FOLDER}/resume-at-member{id}")
}

/// Sets the queue length at which a consumer resumes, also after a restart.
pub(crate) fn set_resume_at(id: u8, length: u32) -> LabResult<()> {
    fs::write(resume_file(id), length.to_string()).map_err(LabFailure::while_to("set resume-at"))
}

fn request_file(id: u8) -> String {
    format!("{FOLDER}/request-member{id}")
}

/// Sends a request to a running consumer, and waits until its polling thread has executed it.
pub(crate) fn request(id: u8, request: &str) -> LabResult<()> {
    let file = request_file(id);
    let draft = format!("{file}.draft");
    fs::write(&draft, request)
        .and_then(|()| fs::rename(&draft, &file))
        .map_err(LabFailure::while_to("send a request to a consumer"))?;
    if wait_for(Duration::from_secs(60), || !Path::new(&file).exists()) {
        return Ok(());
    }
    Err(LabFailure::new(format!("g{id} did not execute `{request}` within a minute")))
}

fn rest_file() -> String {
    format!("{FOLDER}/members-rest")
}

/// Whether the consumers' work goes on. All else does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Work {
    /// It does.
    GoesOn,
    /// It rests while their state is looked at.
    Rests,
}

/// Lets the consumers' work rest or go on.
pub(crate) fn set_work(work: Work) -> LabResult<()> {
    let done = match work {
        Work::Rests => fs::write(rest_file(), ""),
        Work::GoesOn => fs::remove_file(rest_file()).or_else(|error| {
            if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) }
        }),
    };
    done.map_err(LabFailure::while_to("tell the consumers whether to work"))
}

/// What a consumer was at when it printed its last line.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct MemberPage {
    /// Its `client.id`, by which the coordinator's answers tell it from itself before a restart.
    client: String,
    /// Where it is in each partition that it reads.
    positions: BTreeMap<String, u64>,
    /// How many records it has polled and not done.
    pub(crate) in_hand: u64,
    pub(crate) is_paused: bool,
    /// How it last gave up partitions.
    pub(crate) handover: Option<Handover>,
}

/// What the group's consumers did.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Diary {
    members: BTreeMap<u8, MemberPage>,
    /// Where the group began to read, by partition.
    pub(crate) began: BTreeMap<String, u64>,
    /// How often the work on each record was done.
    done: BTreeMap<String, u32>,
    /// Each processed record, with the Unix time of its processing.
    pub(crate) receipts: Vec<(String, Duration)>,
    /// The offsets that were processed, by partition.
    processed: BTreeMap<String, BTreeSet<u64>>,
    /// Records that were put aside, since nobody can do the work on them.
    aside: BTreeSet<String>,
}

impl Diary {
    /// Reads what the members of a group printed.
    pub(crate) fn read(group: &str) -> Diary {
        let mut diary = Diary::default();
        for id in 1..=CONSUMERS_MAX {
            let printed = fs::read_to_string(printed_by(Machine::Member(id))).unwrap_or_default();
            if printed.contains(&format!("@group {group}\n")) {
                printed.lines().for_each(|line| _ = diary.take(id, line));
            }
        }
        diary
    }

    /// How many unprocessed records precede the last processed one of their partition.
    pub(crate) fn skipped(&self) -> u64 {
        self.processed
            .values()
            .filter_map(|offsets| Some(offsets.last()? + 1 - offsets.len() as u64))
            .sum()
    }

    fn take(&mut self, id: u8, line: &str) -> Option<()> {
        let mut words = line.strip_prefix('@')?.split(' ');
        let kind = words.next()?;
        let what = words.next()?;
        let page = self.members.entry(id).or_default();
        match kind {
            "starts" => *page = MemberPage { client: what.to_owned(), ..MemberPage::default() },
            "at" => {
                let at = words.next()?.parse().ok()?;
                page.positions.insert(what.to_owned(), at);
                let began = self.began.entry(what.to_owned()).or_insert(at);
                *began = at.min(*began);
            }
            "lets" => {
                page.positions.remove(what);
                page.handover =
                    Some(if words.next()? == "lost" { Handover::Lost } else { Handover::Revoked });
            }
            "paused" => page.is_paused = what.parse().ok()?,
            "hand" => page.in_hand = what.parse().ok()?,
            "did" => {
                self.processed
                    .entry(what.to_owned())
                    .or_default()
                    .insert(words.next()?.parse().ok()?);
                let record = words.next()?.to_owned();
                *self.done.entry(record.clone()).or_default() += 1;
                self.receipts.push((record, Duration::from_micros(words.next()?.parse().ok()?)));
            }
            "aside" => _ = self.aside.insert(words.nth(1)?.to_owned()),
            // Its application has closed it.
            "throws" => page.positions.clear(),
            _ => {}
        }
        Some(())
    }

    /// What a consumer last reported.
    pub(crate) fn member(id: u8) -> MemberPage {
        let mut diary = Diary::default();
        let printed = fs::read_to_string(printed_by(Machine::Member(id))).unwrap_or_default();
        printed.lines().for_each(|line| _ = diary.take(id, line));
        diary.members.remove(&id).unwrap_or_default()
    }

    /// How often the work on a record was done.
    pub(crate) fn times_done(&self, record: &str) -> u32 {
        self.done.get(record).copied().unwrap_or_default()
    }

    /// Whether nobody has to do anything about a record any more.
    pub(crate) fn is_settled(&self, record: &str) -> bool {
        self.done.contains_key(record) || self.aside.contains(record)
    }

    /// Who reads a partition and where, of those that run. The coordinator's word counts, if it has one; whoever was too slow
    /// may not know yet that somebody else has its partitions.
    pub(crate) fn reader(
        &self,
        partition: &str,
        running: &BTreeSet<u8>,
        owner: Option<&str>,
    ) -> Option<(u8, u64)> {
        let mut readers = self.members.iter().filter(|(id, page)| {
            running.contains(id) && owner.is_none_or(|owner| owner == page.client)
        });
        readers.find_map(|(id, page)| Some((*id, *page.positions.get(partition)?)))
    }

    /// Whether nobody that runs has anything in hand.
    pub(crate) fn is_idle(&self, running: &BTreeSet<u8>) -> bool {
        self.members.iter().all(|(id, page)| page.in_hand == 0 || !running.contains(id))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_restarted_consumer_reads_nothing_until_it_says_so() {
        let mut diary = Diary::default();
        let lines =
            ["@starts g1.1", "@at orders-0 0", "@hand 2", "@did orders-0 0 m0 7", "@at orders-0 2"];
        lines.iter().for_each(|line| _ = diary.take(1, line));
        let running = BTreeSet::from([1]);
        assert_eq!(diary.reader("orders-0", &running, None), Some((1, 2)));
        assert_eq!(diary.reader("orders-0", &running, Some("g1.2")), None);
        assert!(!diary.is_idle(&running));
        let _ = diary.take(1, "@starts g1.2");
        assert_eq!(diary.reader("orders-0", &running, None), None);
        assert!(diary.is_idle(&running));
        assert_eq!((diary.times_done("m0"), diary.times_done("m1")), (1, 0));
        assert_eq!(diary.receipts, [("m0".to_owned(), Duration::from_micros(7))]);
        assert_eq!(diary.began["orders-0"], 0);
    }
}
