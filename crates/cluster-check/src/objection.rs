//! Why a description or a plan is rejected, and how that is said.

use highwater_cluster_input::described::Limit;
use highwater_cluster_input::paste;
use highwater_cluster_input::paste::blocks::compose::MAX_SERVICES;
use highwater_cluster_input::paste::{MAX_PARTITIONS, MAX_SKIPPED};
use highwater_cluster_input::{DescriptionError, Wanted, snapshot};
use highwater_messages::{Lang, before as text, checks, grouped};

use crate::plan::{JsonWanted, Place, PlanError, PlanWanted};

/// The most brokers of a paste.
pub(crate) const MAX_CLUSTER_SIZE: usize = paste::MAX_BROKERS;

/// Why nothing can be said.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Objection {
    /// The first text is no description.
    Description(DescriptionError),
    /// The second is no plan.
    Plan(PlanError),
    /// This partition is in the plan, but not in the description.
    NotDescribed(String),
    /// This partition has to do with more brokers than can be played.
    TooManyBrokers(String, usize),
    /// A topic with a `min.insync.replicas` that can't be.
    BadMinimum(String, String),
}

impl Objection {
    /// What is wrong, where, and what would be right.
    #[must_use]
    pub fn say(&self, lang: Lang) -> String {
        match self {
            Objection::Description(error) => description(lang, error),
            Objection::Plan(error) => plan(lang, error),
            Objection::NotDescribed(name) => text::not_described(lang, name),
            Objection::TooManyBrokers(name, count) => text::too_many_brokers(lang, name, count),
            Objection::BadMinimum(topic, value) => {
                text::invalid_min_isr(lang, topic, quoted(value, lang))
            }
        }
    }
}

/// A quote in parentheses, to follow the number of its line. A line without a quote gets none.
pub(crate) fn quoted(quote: &str, lang: Lang) -> String {
    if quote.is_empty() { String::new() } else { format!("{}(\"{quote}\")", lang.pick("", " ")) }
}

/// What a line should have, and the quote of what it has.
pub(crate) fn expectation(what: String, quote: &str, lang: Lang) -> String {
    match quote {
        "" => highwater_messages::files::only_expected(lang, what),
        _ => highwater_messages::files::expected(lang, what, quote),
    }
}

fn description(lang: Lang, error: &DescriptionError) -> String {
    let expected = match &error.wanted {
        Wanted::DescribedLine => text::expect_line(lang),
        Wanted::Brokers(field) => text::expect_brokers(lang, field),
        Wanted::Topics => text::expect_topics(lang),
        Wanted::Setting => text::expect_setting(lang),
        Wanted::Partitions => text::expect_partitions(lang),
        Wanted::PartitionsOnce => text::expect_partitions_once(lang),
        Wanted::PartitionNumber => text::expect_partition_number(lang),
        Wanted::Leader => text::expect_leader(lang),
        Wanted::BrokersOnce => text::expect_brokers_once(lang),
        Wanted::KnownReplicas => text::expect_known_replicas(lang),
        Wanted::LastKnownLeader => text::expect_last_known_leader(lang),
        Wanted::Field(field) => text::expect_field(lang, field),
        Wanted::Number(field) => text::expect_number(lang, field),
        Wanted::TopicName => text::expect_topic_name(lang),
        Wanted::SettingHeading => text::expect_heading(lang),
        Wanted::KcatPartition => text::expect_kcat_partition(lang),
        Wanted::WholeRow => text::expect_whole_row(lang),
        Wanted::Syntax(format) => text::expect_syntax(lang, format),
        Wanted::SmallerInput => return exceeded(Limit::Bytes, lang),
        Wanted::Within(limit @ Limit::SkippedLines) => {
            return highwater_messages::files::at_line(lang, error.line, exceeded(*limit, lang));
        }
        Wanted::Within(limit) => return exceeded(*limit, lang),
        Wanted::SameState { earlier_line, is_in_earlier_input } => {
            let sentence =
                if *is_in_earlier_input { text::two_states_across } else { text::two_states };
            return sentence(lang, error.line, error.found.clone(), *earlier_line);
        }
        Wanted::KnownContent => {
            return format!("{} {}", text::nothing_known(lang), text::known_formats(lang));
        }
        Wanted::KnownFormat => {
            return format!(
                "{} {}",
                text::unknown_format(lang, error.line, quoted(&error.found, lang)),
                text::known_formats(lang)
            );
        }
        Wanted::SnapshotVersion => {
            return text::snapshot_version(lang, &error.found, snapshot::VERSION);
        }
        Wanted::TopicsOfSizes => return text::only_sizes(lang),
        Wanted::TopicsOfTool => return checks::only_tool(lang, &error.found),
        Wanted::TopicsOfPlan => return text::misplaced_plan(lang, error.line),
        Wanted::OneSnapshot => return text::second_snapshot(lang, error.line),
        Wanted::VisibleTopics => return text::no_visible_topics(lang),
    };
    match &*error.found {
        "" => text::description_lacks(lang, error.line, expected),
        found => text::description_error(lang, error.line, expected, found),
    }
}

fn plan(lang: Lang, error: &PlanError) -> String {
    let expected = match &error.wanted {
        PlanWanted::Json(JsonWanted::Value) => text::json_value(lang),
        PlanWanted::Json(JsonWanted::Name) => text::json_name(lang),
        PlanWanted::Json(JsonWanted::Colon) => text::json_colon(lang),
        PlanWanted::Json(JsonWanted::CommaOr(bracket)) => text::json_comma_or(lang, bracket),
        PlanWanted::Json(JsonWanted::Quote) => text::json_quote(lang),
        PlanWanted::Json(JsonWanted::End) => text::json_end(lang),
        PlanWanted::Json(JsonWanted::Escape) => text::json_escape(lang),
        PlanWanted::Partitions => text::plan_partitions(lang),
        PlanWanted::Proposed => text::plan_proposed(lang),
        PlanWanted::SmallerInput => return exceeded(Limit::Bytes, lang),
        PlanWanted::Version => highwater_messages::copies::plan_version(lang),
        PlanWanted::LogDirs => highwater_messages::copies::plan_log_dirs(lang),
        PlanWanted::Topic => text::plan_topic(lang),
        PlanWanted::Partition => text::plan_partition(lang),
        PlanWanted::Replicas => text::plan_replicas(lang),
        PlanWanted::ReplicasOnce => text::plan_replicas_once(lang),
        PlanWanted::Once(name) => text::plan_once(lang, name),
        PlanWanted::UniqueKey(key) => text::plan_unique_key(lang, format!("{key:?}")),
    };
    let Place { line, column } = error.place;
    text::plan_error(lang, line, column, expected)
}

fn exceeded(limit: Limit, lang: Lang) -> String {
    match limit {
        Limit::Bytes => checks::too_many_bytes(lang, highwater_input::MAX_BYTES >> 20),
        Limit::Partitions => checks::too_many_partitions(lang, grouped(MAX_PARTITIONS as u64)),
        Limit::Brokers => checks::too_many_nodes(lang, grouped(MAX_CLUSTER_SIZE as u64)),
        Limit::SkippedLines => text::too_many_skipped(lang, grouped(MAX_SKIPPED as u64)),
        Limit::Resources => checks::too_many_resources(lang, MAX_SERVICES),
        Limit::Simulations => checks::too_many_states(lang),
    }
}
