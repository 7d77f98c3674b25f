//! Decides whether the lines that are no tool's output allow an all-clear. Only those that are understood do.

use highwater_protocol::sorting::InsertAll;
use std::collections::{BTreeMap, BTreeSet};

use super::blocks::Quote;
use super::blocks::log::{Entry, Message};
use super::tool_messages::Announced;
use super::{Doubt, MIN_ISR, PastedTopic, UNCLEAN, harmless, routine};

#[derive(Default)]
pub(super) struct OtherLines {
    pub(super) is_listing_settings: bool,
    /// The first line of the most serious kind.
    logged: Option<Doubt>,
    /// The partitions whose creation was logged.
    created: BTreeSet<Option<String>>,
    /// For each partition, each ISR that a log has, with its first line.
    isrs: BTreeMap<String, BTreeMap<String, Quote>>,
    /// The first error that was not understood, or else the first such line. The flag is set unless it is an error.
    first_unknown: Option<(bool, Quote)>,
    unknown_count: usize,
    /// Lines of one word, which may be the name of a topic.
    words: Vec<(usize, String)>,
    announced: Announced,
    /// Each value that the tail of a log gives a setting that the analysis depends on, with its first line.
    settings: BTreeMap<(&'static str, String), usize>,
    /// The lines with a known message that the reader of topics has skipped.
    pub(super) messages: BTreeSet<usize>,
}

impl OtherLines {
    pub(super) fn read(&mut self, line: usize, text: &str) {
        self.is_listing_settings = harmless::lists_settings(text, self.is_listing_settings);
        if self.announced.read(text) {
            return;
        }
        // The heading of a broker's settings is a step of its start.
        if !self.is_listing_settings
            || text.ends_with("Config values:") && Entry::parse(line, text).is_some()
        {
            let entry = Entry::parse(line, text);
            self.messages.extend(entry.is_some().then_some(line));
            self.add(line, text, entry.as_ref());
        }
    }

    /// Adds a line whose message has been looked up.
    pub(super) fn add(&mut self, line: usize, text: &str, entry: Option<&Entry>) {
        if !entry.is_some_and(|entry| self.read_message(line, text, entry)) && !is_harmless(text) {
            self.add_unknown(line, text);
        }
    }

    pub(super) fn add_unknown(&mut self, line: usize, text: &str) {
        if text.contains(char::is_whitespace) {
            self.count_unknown(line, text);
        } else {
            self.words.push((line, text.to_owned()));
        }
    }

    /// Adds a setting that a server has logged, which may be newer than the topics.
    pub(super) fn add_setting(&mut self, line: usize, text: &str) {
        if let Some((before, value)) = text.split_once(" = ")
            && let Some(name) = [MIN_ISR, UNCLEAN].into_iter().find(|name| before.ends_with(name))
        {
            self.settings.entry((name, value.to_owned())).or_insert(line);
        }
    }

    fn count_unknown(&mut self, line: usize, text: &str) {
        let is_minor = !routine::is_error(text);
        if self
            .first_unknown
            .as_ref()
            .is_none_or(|known| (is_minor, line) < (known.0, known.1.line))
        {
            self.first_unknown = Some((is_minor, Quote::new(line, text)));
        }
        self.unknown_count += 1;
    }

    pub(super) fn add_fault(&mut self, line: usize, text: &str) {
        self.note(Doubt::LoggedFault(Quote::new(line, text)));
    }

    pub(super) fn note(&mut self, doubt: Doubt) {
        self.logged = self.logged.take().into_iter().chain([doubt]).min();
    }

    /// Returns whether the message is whole.
    fn read_message(&mut self, line: usize, text: &str, entry: &Entry) -> bool {
        let Entry { message, partition, .. } = entry;
        // A pager has cut this line before its ISR. In older releases it has none, but names the previous epoch.
        if matches!(message, Message::BecameLeader { isr: None, .. }) && !text.contains("Previous")
        {
            return false;
        }
        match message {
            Message::BrokerStarting | Message::Started => {
                self.note(Doubt::LoggedStart(Quote::new(line, text)))
            }
            // A broker looks for stray logs when it starts.
            Message::StrayLog { .. } => self.note(Doubt::LoggedStart(Quote::new(line, text))),
            Message::CoordinatorChanged => {
                self.note(Doubt::LoggedLeaderChange(Quote::new(line, text)))
            }
            Message::LogCreated => _ = self.created.insert(partition.clone()),
            // A tail can begin after the creation of the log.
            Message::BecameFollower { .. } if text.contains(" leader epoch 0 from offset 0 ") => {
                self.created.insert(partition.clone());
            }
            // A follower does this whenever it starts to fetch from a leader.
            Message::Truncating { .. } if !self.created.contains(partition) => {
                self.note(Doubt::LoggedLeaderChange(Quote::new(line, text)))
            }
            _ if message.is_fault() => self.add_fault(line, text),
            _ => {}
        }
        if let Some(isr) = message.isr() {
            self.isrs
                .entry(partition.clone().unwrap_or_default())
                .or_default()
                .entry(isr.to_owned())
                .or_insert_with(|| Quote::new(line, text));
        }
        // After a missing line break, a warning follows the message.
        message.is_fault() || !(text.contains("] INFO ") && routine::has_warning(text))
    }

    pub(super) fn doubts(mut self, topics: &[PastedTopic]) -> impl Iterator<Item = Doubt> + use<> {
        if !self.words.is_empty() {
            // The output of `--list` adds nothing if each of its topics is described.
            let names: BTreeSet<&str> =
                topics.iter().map(|topic| &*topic.described.name).insert_all();
            for (line, word) in std::mem::take(&mut self.words) {
                if !names.contains(&*word) {
                    self.count_unknown(line, &word);
                }
            }
        }
        for ((name, value), line) in std::mem::take(&mut self.settings) {
            if topics.iter().any(|topic| is_riskier(name, &value, topic)) {
                self.count_unknown(line, &format!("{name}={value}"));
            }
        }
        if let Some(line) = self.smaller_isr(topics) {
            self.note(Doubt::LoggedIsr(line));
        }
        let count = self.unknown_count;
        let unknown = self.first_unknown.map(|(_, Quote { line, text })| Doubt::NotUnderstood {
            line,
            text,
            count,
        });
        // The advice for several lines is to leave the log out, which would also hide the known event.
        let unknown = unknown.filter(|_| count == 1 || self.logged.is_none());
        self.logged.into_iter().chain(unknown)
    }

    /// The first line whose ISR lacks a member of the described one. A partition that is not described may be on any broker.
    fn smaller_isr(&mut self, topics: &[PastedTopic]) -> Option<Quote> {
        if self.isrs.is_empty() {
            return None;
        }
        let lacking = |isrs: &BTreeMap<String, Quote>, ids: &[u32]| {
            let is_whole =
                |isr: &str| ids.iter().all(|id| isr.split(',').any(|it| it.parse() == Ok(*id)));
            isrs.iter().filter(|(isr, _)| !is_whole(isr)).map(|(_, line)| line).min().cloned()
        };
        let (mut lines, mut in_sync) = (Vec::new(), BTreeSet::new());
        for topic in topics.iter().map(|topic| &topic.described) {
            for partition in &topic.partitions {
                in_sync.extend(partition.isr.iter().copied());
                let isrs = self.isrs.remove(&format!("{}-{}", topic.name, partition.number));
                lines.extend(isrs.and_then(|isrs| lacking(&isrs, &partition.isr)));
            }
        }
        let in_sync = Vec::from_iter(in_sync);
        lines.extend(self.isrs.values().filter_map(|isrs| lacking(isrs, &in_sync)));
        lines.into_iter().min()
    }
}

/// Whether a server's setting may apply to a topic, and would make a restart riskier than the topic's description does.
fn is_riskier(name: &str, value: &str, topic: &PastedTopic) -> bool {
    let mut settings = topic.described.configs.iter().flatten().chain(&topic.described.settings);
    let described = settings.find(|(key, _)| key == name).map(|(_, value)| value.as_str());
    if topic.overrides.contains(name) {
        false
    } else if name == UNCLEAN {
        value != "false" && described != Some("true")
    } else {
        let minimum = described.and_then(|value| value.parse().ok()).unwrap_or(1_u32);
        value.parse().ok().is_none_or(|logged: u32| logged > minimum)
    }
}

fn is_harmless(text: &str) -> bool {
    routine::is_routine(text) || harmless::is_noise(text)
}
