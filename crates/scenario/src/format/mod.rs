//! A scenario written as text, the way [`crate::parse()`] reads it.
//!
//! Reading what is written here gives the same scenario (but for line numbers). Comments are not
//! part of a scenario and are not kept.

mod application;
mod claim;
mod command;
mod group;
mod template;

pub(crate) use template::template_source;

use std::fmt::{self, Write};

use highwater_engine::Command;
use highwater_engine::config::{Controllers, Preload};
use highwater_protocol::compaction::CompactionLag;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::control::configs::DEFAULT_MIN_ISR;
use highwater_protocol::produce::Acks;
use highwater_protocol::retention::{CleanupPolicy, Retention};

use crate::condition::{Claim, Condition, Polarity};
use crate::generations::Generations;
use crate::overrides::Overrides;
use crate::prediction::Subject;
use crate::run::Expectation;
use crate::script::{Action, Contrast, Scenario, Statement, Text, TopicSetup};
use crate::timings::TIMINGS;

/// Writes a scenario.
#[must_use]
pub fn format(scenario: &Scenario) -> String {
    let mut out = String::new();
    // Writing to a string can't fail.
    let _ = write_scenario(&mut out, scenario);
    out
}

/// Writes a command as a script has it, without the end of the line.
#[must_use]
pub fn format_command(scenario: &Scenario, command: &Command) -> String {
    let mut out = String::new();
    let _ = command::write(&mut out, scenario, command);
    out
}

/// Writes a condition as it stands behind `until` and `expect`.
#[must_use]
pub fn format_condition(scenario: &Scenario, condition: &Condition) -> String {
    let mut out = String::new();
    let _ = write_condition(&mut out, scenario, condition);
    out
}

/// Writes what an expectation asks for: with its roles, where it has some.
#[must_use]
pub fn format_expectation(scenario: &Scenario, expectation: &Expectation) -> String {
    match scenario.script.iter().find(|statement| statement.line == expectation.line) {
        Some(Statement { action: Action::Template(template), .. }) => {
            template.source.trim_start_matches("expect ").to_owned()
        }
        _ => format_condition(scenario, &expectation.condition),
    }
}

/// Writes a claim.
#[must_use]
pub fn format_claim(scenario: &Scenario, claim: &Claim) -> String {
    let mut out = String::new();
    let _ = claim::write(&mut out, scenario, claim);
    out
}

fn write_scenario(out: &mut String, scenario: &Scenario) -> fmt::Result {
    writeln!(out, "scenario {}", scenario.slug)?;
    write_text(out, "title", &scenario.title, "", false)?;
    write_text(out, "about", &scenario.about, "", false)?;
    if let Some(Contrast([first, second])) = &scenario.contrast {
        let (name, value) = setting(first);
        writeln!(out, "contrast {name}={value},{}", setting(second).1)?;
    }
    out.push('\n');
    write_cluster(out, scenario)?;
    write_timings(out, scenario)?;
    write_topics(out, scenario)?;
    group::write(out, scenario)?;
    for preload in &scenario.preloads {
        write_preload(out, scenario, preload)?;
    }
    if !scenario.script.is_empty() {
        out.push('\n');
    }
    let mut english_first = false;
    for statement in &scenario.script {
        write_statement(out, scenario, statement, english_first)?;
        // A Korean line would be read as the translation of this caption.
        english_first = statement.action.caption().is_some_and(|text| text.ko.is_none());
    }
    Ok(())
}

fn write_topics(out: &mut String, scenario: &Scenario) -> fmt::Result {
    for topic in &scenario.topics {
        write_topic(out, scenario, topic)?;
    }
    for topic in &scenario.topics {
        write_assignments(out, scenario, topic)?;
    }
    Ok(())
}

fn write_text(
    out: &mut String,
    head: &str,
    text: &Text,
    restriction: &str,
    english_first: bool,
) -> fmt::Result {
    let lines: &[_] = if text.ko == text.en {
        &[("", &text.ko)]
    } else if english_first {
        &[("en ", &text.en), ("ko ", &text.ko)]
    } else {
        &[("ko ", &text.ko), ("en ", &text.en)]
    };
    for (language, words) in lines {
        if let Some(words) = words {
            write!(out, "{head} {language}\"")?;
            for c in words.chars() {
                match c {
                    '"' => out.push_str("\\\""),
                    '\\' => out.push_str("\\\\"),
                    '\n' => out.push_str("\\n"),
                    _ => out.push(c),
                }
            }
            out.push('"');
            writeln!(out, "{restriction}")?;
        }
    }
    Ok(())
}

/// What stands behind an action, with a space in front.
fn restriction(statement: &Statement) -> String {
    let mut text = String::new();
    if statement.under != Overrides::default() {
        let (name, value) = setting(&statement.under);
        text = format!(" in {name}={value}");
    }
    if statement.generations != Generations::ALL {
        text += &format!(" in {}", statement.generations);
    }
    text
}

/// The one setting that these are, as the language has it.
fn setting(overrides: &Overrides) -> (&'static str, String) {
    if let Some(generation) = overrides.generation {
        ("generation", generation.name().to_owned())
    } else if let Some(count) = overrides.replication_factor {
        ("rf", count.to_string())
    } else if let Some(count) = overrides.min_insync_replicas {
        ("min.insync.replicas", count.to_string())
    } else if let Some(unclean) = overrides.unclean {
        ("unclean.leader.election.enable", unclean_word(unclean).to_owned())
    } else if let Some((name, word)) = overrides.group.pairs().next() {
        (name, word.to_owned())
    } else {
        ("acks", overrides.acks.map_or("all", Acks::name).to_owned())
    }
}

fn write_cluster(out: &mut String, scenario: &Scenario) -> fmt::Result {
    let counted = (0..).zip(&scenario.brokers).all(|(place, id)| scenario.node_id(*id) == place);
    out.push_str("cluster brokers=");
    if counted {
        write!(out, "{}", scenario.brokers.len())?;
    } else {
        claim::write_brokers(out, scenario, scenario.brokers.iter().copied())?;
    }
    write!(out, " generation={}", scenario.generation)?;
    match scenario.controllers {
        Controllers::One => {}
        several => write!(out, " controllers={}", several.voters().len())?,
    }
    let deployment = scenario.deployment();
    if deployment.has_static_quorum {
        out.push_str(" quorum=static");
    } else if scenario.controllers == Controllers::Single {
        out.push_str(" quorum=dynamic");
    }
    if deployment.is_combined {
        out.push_str(" process.roles=broker,controller");
    }
    if !deployment.racks.is_empty() {
        write!(out, " broker.rack={}", deployment.racks.join(","))?;
    }
    if deployment.log_dirs > 1 {
        write!(out, " log.dirs={}", deployment.log_dirs)?;
    }
    if u32::from(deployment.min_insync_replicas) != DEFAULT_MIN_ISR {
        write!(out, " min.insync.replicas={}", deployment.min_insync_replicas)?;
    }
    match scenario.placement {
        Some(seed) => writeln!(out, " placement={seed}"),
        None => writeln!(out),
    }
}

fn write_timings(out: &mut String, scenario: &Scenario) -> fmt::Result {
    for timing in TIMINGS.iter().filter(|timing| scenario.sets_timing(timing)) {
        writeln!(out, "set {}={}", timing.name, (timing.get)(&scenario.timings))?;
    }
    Ok(())
}

pub(crate) fn unclean_word(unclean: UncleanElection) -> &'static str {
    match unclean {
        UncleanElection::Disabled => "false",
        UncleanElection::Enabled => "true",
    }
}

fn write_topic(out: &mut String, scenario: &Scenario, topic: &TopicSetup) -> fmt::Result {
    write!(
        out,
        "topic {} partitions={} rf={}",
        topic.name, topic.partitions, topic.replication_factor
    )?;
    if !scenario.deployment().inherits_min_isr(&topic.name, topic.min_insync_replicas) {
        write!(out, " min.insync.replicas={}", topic.min_insync_replicas)?;
    }
    if let Some(unclean) = topic.unclean {
        write!(out, " unclean.leader.election.enable={}", unclean_word(unclean))?;
    }
    let Retention { policy, time, size, segment, tombstones } = topic.retention;
    if policy.compacts() {
        out.write_str(" cleanup.policy=compact")?;
    }
    if policy == CleanupPolicy::CompactAndDelete {
        out.write_str(",delete")?;
    }
    let CompactionLag { least, most: longest } = topic.compaction_lag;
    let most = [("retention.records", size), ("segment.records", segment)];
    let limits = most.map(|(name, most)| (name, most.map(u64::from)));
    for (name, limit) in [
        ("retention.ms", time),
        ("delete.retention.ms", tombstones),
        ("min.compaction.lag.ms", least),
        ("max.compaction.lag.ms", longest),
    ]
    .into_iter()
    .chain(limits)
    {
        limit.map_or(Ok(()), |limit| write!(out, " {name}={limit}"))?;
    }
    writeln!(out)
}

fn write_assignments(out: &mut String, scenario: &Scenario, topic: &TopicSetup) -> fmt::Result {
    for (number, assignment) in topic.assignments.iter().enumerate() {
        if let Some(replicas) = assignment {
            write!(out, "assign {}-{number} = ", topic.name)?;
            claim::write_brokers(out, scenario, replicas.iter().copied())?;
            writeln!(out)?;
        }
    }
    Ok(())
}

fn write_preload(out: &mut String, scenario: &Scenario, preload: &Preload) -> fmt::Result {
    let partition = scenario.partition_name(preload.partition);
    writeln!(
        out,
        "preload {partition} name={} records={} epoch={}",
        preload.name, preload.count, preload.epoch
    )
}

fn write_statement(
    out: &mut String,
    scenario: &Scenario,
    statement: &Statement,
    english_first: bool,
) -> fmt::Result {
    match &statement.action {
        Action::Say(text) => {
            return write_text(out, "say", text, &restriction(statement), english_first);
        }
        Action::Command(command) => command::write(out, scenario, command)?,
        Action::Wait(ms) => {
            out.push_str("wait ");
            command::write_duration(out, *ms)?;
        }
        Action::Steps(count) => write!(out, "steps {count}")?,
        Action::Until(condition) => {
            out.push_str("until ");
            write_condition(out, scenario, condition)?;
        }
        Action::StopIf(condition) => {
            out.push_str("stop if ");
            write_condition(out, scenario, condition)?;
        }
        Action::Finally => out.push_str("finally"),
        Action::Expect(condition) => {
            out.push_str("expect ");
            write_condition(out, scenario, condition)?;
        }
        Action::Predict(subject) => write_subject(out, scenario, subject)?,
        // It is part of the `cluster` line.
        Action::Deploy(_) => return Ok(()),
        Action::Reveal => out.push_str("reveal"),
        Action::KeepTiming(_) => return Ok(()),
        Action::Controls(controls) => {
            let names: Vec<&str> = controls.iter().map(|control| control.name()).collect();
            write!(out, "controls {}", names.join(","))?;
        }
        Action::Template(template) if let Some(text) = statement.action.caption() => {
            let rest = format!(" {}{}", template.source, restriction(statement));
            return write_text(out, "say", text, &rest, english_first);
        }
        Action::Template(template) => out.push_str(&template.source),
        Action::End => out.push_str("end"),
        Action::Reconfigure(command) => {
            command::write(out, scenario, command)?;
            out.push_str(" always");
        }
    }
    writeln!(out, "{}", restriction(statement))
}

fn write_subject(out: &mut String, scenario: &Scenario, subject: &Subject) -> fmt::Result {
    out.push_str("predict ");
    match subject {
        Subject::Leader(partition) => {
            out.push_str("leader");
            command::write_partition(out, scenario, " ", *partition)
        }
        Subject::HighWatermark(broker, partition) => {
            write!(out, "hw {}", scenario.node_id(*broker))?;
            command::write_partition(out, scenario, " ", *partition)
        }
        Subject::Done(record) => {
            out.push_str("done ");
            claim::write_record(out, record)
        }
        Subject::EpochEnd(epoch, partition) => {
            write!(out, "epoch-end {epoch}")?;
            command::write_partition(out, scenario, " ", *partition)
        }
        Subject::Lost(record) => {
            out.push_str("lost ");
            claim::write_record(out, record)
        }
    }
}

fn write_condition(out: &mut String, scenario: &Scenario, condition: &Condition) -> fmt::Result {
    if condition.polarity == Polarity::IsNot {
        out.push_str("not ");
    }
    claim::write(out, scenario, &condition.claim)
}
