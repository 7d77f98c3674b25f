//! Passes each line to the reader of its format, and collects the topics.

use std::borrow::Cow;
use std::collections::BTreeMap;

use highwater_input::{is_log, is_noise, is_prompt, strip_markup, unquote};

use super::blocks::is_name;
use super::commands::Commands;
use super::configs::{self, Owner};
use super::gaps::is_stack_frame;
use super::inventory::{Change, ClusterFact, Rate, Throttle};
use super::nodes::lists_brokers;
use super::other_lines::OtherLines;
use super::partitions::Outputs;
use super::quorum::{QuorumOutput, Table};
use super::snapshot_time::SnapshotTime;
use super::strimzi::Resources;
use super::topics::{self, Record};
use super::{
    Hint, MAX_PARTITIONS, MAX_SKIPPED, Parsed, Paste, PastedTopic, SkipReason, SkippedLine,
    count_line_breaks, error, quote, tool_messages,
};
use super::{gaps, harmless, rates, sizes};
use crate::described::{DescribedTopic, Limit, Wanted};

/// A longer line is not split into words. kcat's output for the most partitions fits, also if its lines are joined.
const MAX_LINE_BYTES: usize = 32 << 20;

/// So much of a skipped line shows what kind of line it is.
const SKIPPED_BYTES: usize = 100;

/// The heading that the following lines belong to.
#[derive(Clone, Copy, Default)]
pub(super) enum Context {
    #[default]
    None,
    Configs(Owner),
    KcatTopic(usize),
    Endpoints,
    ApiVersions,
    Replication(Table),
}

#[derive(Default)]
pub(super) struct Reader {
    pub(super) paste: Paste,
    pub(super) context: Context,
    /// The number of the current line.
    pub(super) line: usize,
    /// A line of `kafka-topics.sh`, which the next may continue.
    pub(super) record: Record,
    /// How many of the brokers that kcat announced have not been listed yet.
    pub(super) brokers_to_come: u32,
    /// The brokers that kcat has listed so far.
    pub(super) kcat_brokers: Vec<u32>,
    /// The line up to which the text is known not to be JSON.
    pub(super) invalid_json_until: usize,
    topic_indices: BTreeMap<String, usize>,
    pub(super) outputs: Outputs,
    /// The outputs of `kafka-log-dirs.sh` in the current input.
    pub(super) log_dirs: Vec<sizes::Coverage>,
    /// Whether the next line may continue a setting of `kafka-configs.sh`.
    pub(super) is_setting_wrapped: bool,
    /// The rates that the current list of settings has replaced.
    pub(super) former_rates: Vec<(Throttle, Rate)>,
    /// The latest command.
    pub(super) command: String,
    /// The line on which it begins.
    pub(super) command_line: usize,
    command_continues: bool,
    pub(super) commands: Commands,
    /// The beginning of the latest line that was skipped. No output has it.
    pub(super) skipped_text: String,
    has_gap: bool,
    /// The first line of the current input.
    pub(super) first_line: usize,
    pub(super) quorum: QuorumOutput,
    pub(super) strimzi: Resources,
    pub(super) other_lines: OtherLines,
    /// The time of the latest snapshot, which describes the cluster.
    pub(super) latest_snapshot: Option<String>,
    pub(super) snapshots: rates::Snapshots,
    /// The output of `kafka-get-offsets.sh`, by topic and partition.
    pub(super) offsets: BTreeMap<(String, u32), u64>,
}

impl Reader {
    /// Line numbers run through all texts, as if a line break joined them.
    pub(super) fn read(texts: &[Cow<'_, str>], other_lines: OtherLines) -> Parsed<Reader> {
        if texts.iter().map(|text| text.len()).sum::<usize>() > highwater_input::MAX_BYTES {
            return Err(error(1, "", Wanted::Within(Limit::Bytes)));
        }
        let texts = Vec::from_iter(texts.iter().map(|text| highwater_input::cleaned(text)));
        let mut time = SnapshotTime::default();
        texts.iter().for_each(|text| time.read(text));
        let mut reader =
            Reader { line: 1, latest_snapshot: time.latest, other_lines, ..Reader::default() };
        for text in texts {
            reader.read_input(&text)?;
            reader.end_input()?;
        }
        reader.end_snapshots()?;
        reader.end_strimzi();
        let paste = &mut reader.paste;
        paste.log_messages = std::mem::take(&mut reader.other_lines.messages);
        let selection = reader.commands.doubt(|topic| {
            let created = Change::CreatedTopic(paste.topics[topic].described.name.clone());
            let mut facts = paste.inventory.cluster.iter().map(|entry| &entry.fact);
            facts.any(|fact| matches!(fact, ClusterFact::Changed(change, _) if *change == created))
        });
        for doubt in std::mem::take(&mut reader.other_lines).doubts(&paste.topics).chain(selection)
        {
            paste.inventory.add_doubt(reader.line, doubt);
        }
        Ok(reader)
    }

    fn read_input(&mut self, mut rest: &str) -> Parsed<()> {
        while !rest.is_empty() {
            let line = rest.split_inclusive('\n').next().unwrap_or(rest);
            let length = if line.trim_ascii().is_empty() {
                line.len()
            } else if let Some(length) = self.json(line, rest)? {
                length
            } else if let Some(length) = self.yaml(line, rest)? {
                length
            } else if let Some(length) = self.wrapped_kcat_partition(rest)? {
                length
            } else {
                for part in configs::split_at_headings(unquote(&strip_markup(line))) {
                    self.read_line(part.trim())?;
                }
                line.len()
            };
            if self.paste.skipped.len() > MAX_SKIPPED {
                return Err(error(self.line, line, Wanted::Within(Limit::SkippedLines)));
            }
            self.line += count_line_breaks(&rest[..length]);
            rest = &rest[length..];
        }
        Ok(())
    }

    /// No record, heading, command or list continues in the next input.
    fn end_input(&mut self) -> Parsed<()> {
        self.end_record()?;
        self.context = Context::None;
        self.command.clear();
        self.command_continues = false;
        self.end_quorum();
        self.log_dirs.clear();
        self.brokers_to_come = 0;
        self.kcat_brokers.clear();
        self.other_lines.is_listing_settings = false;
        self.commands.end_input(&mut self.paste.inventory);
        self.line += 1;
        self.paste.inventory.end_input(self.line);
        self.first_line = self.line;
        Ok(())
    }

    fn read_line(&mut self, text: &str) -> Parsed<()> {
        if text.is_empty() {
            return Ok(());
        }
        let continues = std::mem::take(&mut self.command_continues);
        if sizes::is_heading(text) {
            return self.end_record();
        }
        if topics::is_output(text) {
            self.quorum.is_awaited = false;
            self.check_end(text);
            return self.topics_line(text);
        }
        if text.len() > MAX_LINE_BYTES {
            self.skip(text, SkipReason::Gap);
            return self.end_record();
        }
        let is_command = continues || is_command(text);
        if is_command || harmless::is_typed(text) {
            self.commands.read(self.line, text);
        }
        if is_command {
            self.end_record()?;
            self.command_continues = text.ends_with('\\') || text.ends_with(" ^");
            if !continues {
                self.command.clear();
                self.command_line = self.line;
            }
            self.command.extend([text, " "]);
            if !self.command_continues {
                self.read_command();
            }
            self.quorum.is_awaited = self.command.contains("kafka-metadata-quorum");
            self.context = Context::None;
            self.skip(
                text,
                if gaps::is_failed_job(text) { SkipReason::Gap } else { SkipReason::Noise },
            );
            if harmless::may_be_logged(text) {
                self.other_lines.read(self.line, text);
            }
            return Ok(());
        }
        self.read_confirmation(text);
        let is_log = is_log(text) && !is_logged_output(text);
        // An exception's message can have a `=`, like a setting.
        let ends_configs = matches!(self.context, Context::Configs(_))
            && !text.contains(" sensitive=")
            && (gaps::is_failure(text) || harmless::may_be_logged(text));
        let is_connection_error = self.connection_error(text);
        if !is_log
            && (self.offsets_line(text)
                || !ends_configs && self.configs_line(text)?
                || self.kcat_line(text)?
                || self.nodes_line(text)?)
        {
            self.quorum.is_awaited = false;
            return self.end_record();
        }
        let is_failure = gaps::is_failure(text);
        // Another command follows a prompt.
        if is_prompt(text) && !is_failure {
            self.command.clear();
            self.quorum.is_awaited = false;
        }
        let is_noise = is_noise(text) || is_stack_frame(text);
        if !is_log && topics::looks_like_data(text) {
            self.check_end(text);
            return self.topics_line(text);
        }
        if self.continues_trace(text) {
            // An exception is a fault even below a routine line.
            if is_failure && !self.quorum.is_awaited {
                self.other_lines.add_fault(self.line, text);
            }
            self.skip(text, SkipReason::Noise);
        } else if is_failure && self.quorum_failure(text) {
            return Ok(());
        } else if is_failure || gaps::is_omission(text) || !is_noise && gaps::is_table_heading(text)
        {
            self.skip(text, SkipReason::Gap);
        } else if is_connection_error
            || self.commands.is_echo(self.line, text)
            || self.is_listed_group(text)
            || is_stack_frame(text) && self.above().is_some()
        {
            self.skip(text, SkipReason::Noise);
        } else if is_noise && !is_logged_output(text) {
            self.skip_other(text, SkipReason::Noise);
        } else if self.record.is_continued_by(text) {
            return self.topics_line(text);
        } else if configs::mentions_setting(text) {
            if !self.other_lines.is_listing_settings {
                return Err(error(self.line, text, Wanted::SettingHeading));
            }
            self.other_lines.add_unknown(self.line, text);
            self.skip(text, SkipReason::Unrecognized);
        } else if resembles_partition(text) {
            return Err(error(self.line, text, Wanted::DescribedLine));
        } else if self.is_unexplained_list() {
            self.skip(text, SkipReason::Unrecognized);
            return self.end_record();
        } else {
            let reason = if tool_messages::is_success(text) {
                SkipReason::Noise
            } else {
                SkipReason::Unrecognized
            };
            self.skip_other(text, reason);
            return self.end_record();
        }
        Ok(())
    }

    fn is_listed_group(&self, text: &str) -> bool {
        self.command.contains("kafka-consumer-groups")
            && self.command.contains(" --list")
            && is_name(text)
    }

    fn is_unexplained_list(&self) -> bool {
        let last = self.paste.inventory.cluster.last();
        last.is_some_and(|entry| {
            entry.line == self.line && matches!(entry.fact, ClusterFact::UnexplainedList(_))
        })
    }

    /// Whether a line continues the stack trace or the warning above it.
    fn continues_trace(&self, text: &str) -> bool {
        const CONNECTION_ERRORS: [&str; 3] = ["java.net.", "java.nio.", "java.io."];
        self.above().is_some_and(|above| {
            let is_in_trace = self.skipped_text.starts_with("at ")
                || above.reason == SkipReason::Noise && self.skipped_text.starts_with("... ");
            is_in_trace && (gaps::is_elided_frames(text) || text.starts_with("Caused by: "))
                || is_log(&self.skipped_text)
                    && CONNECTION_ERRORS.iter().any(|it| text.starts_with(it))
        })
    }

    /// The previous line, if it was skipped.
    fn above(&self) -> Option<&SkippedLine> {
        self.paste
            .skipped
            .last()
            .filter(|last| last.line + 1 == self.line && last.line >= self.first_line)
    }

    /// Notes a gap at the end of a line with data.
    fn check_end(&mut self, text: &str) {
        if gaps::ends_with_gap(text) {
            self.skip(text, SkipReason::Gap);
        }
    }

    /// Skips a line that no reader has accounted for.
    pub(super) fn skip_other(&mut self, text: &str, reason: SkipReason) {
        self.other_lines.read(self.line, text);
        self.skip(text, reason);
    }

    pub(super) fn skip(&mut self, text: &str, reason: SkipReason) {
        if reason == SkipReason::Gap && !std::mem::replace(&mut self.has_gap, true) {
            self.add_cluster(ClusterFact::Gap(quote(text)));
        }
        text[..text.floor_char_boundary(SKIPPED_BYTES)].clone_into(&mut self.skipped_text);
        self.paste.skipped.push(SkippedLine { line: self.line, text: quote(text), reason });
    }

    pub(super) fn add_hint(&mut self, hint: Hint) {
        if self.paste.hints.insert(hint) {
            self.add_cluster(ClusterFact::Format(hint));
        }
    }

    /// The index of a topic, which is added if it is new.
    pub(super) fn topic(&mut self, name: &str, line: usize) -> Parsed<usize> {
        const MAX_NAME_LENGTH: usize = 255;
        // Nearly every line is about the same topic as the one before it.
        if self.paste.topics.last().is_some_and(|last| last.described.name == name) {
            return Ok(self.paste.topics.len() - 1);
        }
        if let Some(index) = self.topic_indices.get(name) {
            return Ok(*index);
        }
        if !(1..=MAX_NAME_LENGTH).contains(&name.len())
            || name.contains(|c: char| c.is_whitespace() || c.is_control() || c == '=')
        {
            return Err(error(line, name, Wanted::TopicName));
        }
        let index = self.paste.topics.len();
        if index == MAX_PARTITIONS {
            return Err(error(line, name, Wanted::Within(Limit::Partitions)));
        }
        self.topic_indices.insert(name.to_owned(), index);

        self.paste.topics.push(PastedTopic {
            described: DescribedTopic {
                name: name.to_owned(),
                configs: None,
                settings: Vec::new(),
                partitions: Vec::new(),
            },
            partition_count: None,
            replication_factor: None,
            lists_configs: false,
            is_manifest: false,
            observers: Default::default(),
            overrides: Default::default(),
            from_broker: Default::default(),
            lists_inherited: false,
        });
        Ok(index)
    }

    /// Whether the latest command's output has gone through a pipe.
    pub(super) fn is_filtered(&self) -> bool {
        self.command.contains('|')
    }
}

/// A tool's name with an option after it; a topic can have such a name, too.
fn is_command(line: &str) -> bool {
    let is_tool = |word: &&str| {
        let name = word.rsplit(['/', '\\', '>']).next().unwrap_or(word);
        ["kafka-", "kcat", "kafkacat", "kubectl"].iter().any(|tool| name.starts_with(tool))
    };
    let is_option = |word: &str| {
        word.strip_prefix('-')
            .is_some_and(|rest| rest.starts_with(|c: char| c == '-' || c.is_alphabetic()))
    };
    let mut words = line.split_whitespace();
    line.starts_with("--") && line.contains(char::is_alphabetic) && !gaps::is_omission(line)
        || lists_brokers(line)
        || words.find(is_tool).is_some() && words.any(|word| word == "\\" || is_option(word))
}

/// Whether a line has a tool's output, although a logger's prefix may precede it.
fn is_logged_output(line: &str) -> bool {
    line.contains("Topic:") && line.contains("Partition:") && line.contains("Leader")
        || line.contains(", isrs:")
        || line.contains("topic \"") && line.contains(" partitions:")
        || line.contains(" sensitive=")
}

/// A partition whose punctuation or case was changed, or in another tool's format.
fn resembles_partition(line: &str) -> bool {
    let line = line.to_lowercase();
    let numbers = line.split(|c: char| !c.is_ascii_digit()).filter(|digits| !digits.is_empty());
    line.contains("isr") && line.contains("replicas") && numbers.count() >= 2
}
