//! A scenario written as text, the way [`Scenario::parse`] reads it.
//!
//! Reading what is written here gives the same scenario (but for line numbers). Comments are not
//! part of a scenario and are not kept.

mod application;
mod claim;
mod command;
mod found;
mod group;
mod mirror;
mod setup;
mod template;

pub(crate) use command::duration;
pub(crate) use template::template_source;

use std::fmt::{self, Write};

use highwater_engine::Command;
use highwater_protocol::produce::Acks;

use crate::concept::{Concept, Detail};
use crate::condition::{Claim, Condition, Polarity};
use crate::generations::Generations;
use crate::model::{Scenario, Statement};
use crate::moment_edit::MomentEdit;
use crate::parse::{MOMENT, OWN_CLUSTER, USER_ACTIONS};
use crate::prediction::Subject;
use crate::run::Expectation;
use crate::script::{Action, Text};
use crate::settings::Settings;
use crate::settings::{Encoded, Setting};

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut out = String::new();
        write_scenario(&mut out, self)?;
        f.write_str(&out)
    }
}

/// The statement without the end of its last line.
impl fmt::Display for MomentEdit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut head = format!("{MOMENT} {}", duration(self.id.time));
        if self.id.nth > 1 {
            write!(head, " nth={}", self.id.nth)?;
        }
        let restriction = restriction(&self.statement);
        let Some(caption) = self.caption() else {
            return write!(f, "{head} {}{restriction}", self.kind.word());
        };
        let mut out = String::new();
        write_text(&mut out, &format!("{head} say"), caption, &restriction, false)?;
        f.write_str(out.trim_end())
    }
}

impl Scenario {
    /// Writes a statement of the script, without the end of its last line.
    #[must_use]
    #[doc(hidden)]
    pub fn format_statement(&self, statement: &Statement) -> String {
        let mut out = String::new();
        let _ = write_statement(&mut out, self, statement, false);
        out.trim_end().to_owned()
    }

    /// Writes a command as a script has it, without the end of the line.
    #[must_use]
    #[doc(hidden)]
    pub fn format_command(&self, command: &Command) -> String {
        let mut out = String::new();
        let _ = command::write(&mut out, self, command);
        out
    }

    /// Writes a condition as it stands behind `until` and `expect`.
    #[must_use]
    #[doc(hidden)]
    pub fn format_condition(&self, condition: &Condition) -> String {
        let mut out = String::new();
        let _ = write_condition(&mut out, self, condition);
        out
    }

    /// Writes what an expectation asks for: with its roles, where it has some.
    #[must_use]
    #[doc(hidden)]
    pub fn format_expectation(&self, expectation: &Expectation) -> String {
        match self.script.iter().find(|statement| statement.line == expectation.line) {
            Some(Statement { action: Action::Template(template), .. }) => {
                template.source.trim_start_matches("expect ").to_owned()
            }
            _ => self.format_condition(&expectation.condition),
        }
    }

    /// Writes a claim.
    #[must_use]
    #[doc(hidden)]
    pub fn format_claim(&self, claim: &Claim) -> String {
        let mut out = String::new();
        let _ = claim::write(&mut out, self, claim);
        out
    }
}

fn write_scenario(out: &mut String, scenario: &Scenario) -> fmt::Result {
    writeln!(out, "scenario {}", scenario.slug)?;
    write_text(out, "title", &scenario.title, "", false)?;
    write_text(out, "about", &scenario.about, "", false)?;
    if let Some([first, second]) = &scenario.contrast {
        let (name, value) = setting(first);
        writeln!(out, "contrast {name}={value},{}", setting(second).1)?;
    }
    out.push('\n');
    setup::write_cluster(out, scenario)?;
    if scenario.is_own_cluster {
        writeln!(out, "{OWN_CLUSTER}")?;
    }
    setup::write_timings(out, scenario)?;
    setup::write_topics(out, scenario)?;
    group::write(out, scenario)?;
    mirror::write_setup(out, scenario)?;
    for preload in &scenario.config.preloads {
        setup::write_preload(out, scenario, preload)?;
    }
    if !scenario.controls.is_empty() {
        let names: Vec<&str> = scenario.controls.iter().map(|control| control.key()).collect();
        writeln!(out, "controls {}", names.join(","))?;
    }
    for (setting, values) in &scenario.sliders {
        writeln!(out, "slider {} from {} to {}", setting.key(), values.start(), values.end())?;
    }
    write_choices(out, "hide", &scenario.hidden, Concept::NAMES)?;
    write_choices(out, "show", &scenario.details, Detail::NAMES)?;
    if !scenario.script.is_empty() {
        out.push('\n');
    }
    let (mut english_first, mut is_user_action) = (false, false);
    for statement in &scenario.script {
        if statement.is_user_action && !std::mem::replace(&mut is_user_action, true) {
            writeln!(out, "{USER_ACTIONS}")?;
        }
        write_statement(out, scenario, statement, english_first)?;
        // A Korean line would be read as the translation of this caption.
        english_first = statement.action.caption().is_some_and(|text| text.ko.is_none());
    }
    if scenario.edits_moments() {
        out.push('\n');
    }
    scenario.moment_edits.iter().try_for_each(|edit| writeln!(out, "{edit}"))
}

fn write_choices<T: PartialEq>(
    out: &mut String,
    head: &str,
    chosen: &[T],
    names: &[(&str, T)],
) -> fmt::Result {
    if chosen.is_empty() {
        return Ok(());
    }
    let name = |choice| names.iter().find(|(_, value)| value == choice).map(|(name, _)| *name);
    writeln!(out, "{head} {}", Vec::from_iter(chosen.iter().filter_map(name)).join(","))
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
            writeln!(out, "{head} {language}{}{restriction}", quoted(words))?;
        }
    }
    Ok(())
}

pub(crate) fn quoted(words: &str) -> String {
    format!("\"{}\"", words.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"))
}

/// What stands behind an action, with a space in front.
fn restriction(statement: &Statement) -> String {
    let mut text = String::new();
    if statement.under != Settings::default() {
        let (name, value) = setting(&statement.under);
        text = format!(" in {name}={value}");
    }
    if statement.generations != Generations::ALL {
        text += &format!(" in {}", statement.generations);
    }
    text
}

/// The one setting that these are, as the language has it.
fn setting(settings: &Settings) -> (&'static str, String) {
    let compared = settings.iter().find(|(setting, _)| setting.row().is_compared);
    let (setting, value) = compared.unwrap_or((Setting::Acks, Acks::All.encode()));
    (setting.row().text, setting.row().write(value))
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
        Action::Reveal => out.push_str("reveal"),
        Action::Template(template) if let Some(text) = statement.action.caption() => {
            let rest = format!(" {}{}", template.source, restriction(statement));
            return write_text(out, "say", text, &rest, english_first);
        }
        Action::Template(template) => out.push_str(&template.source),
        Action::OnTarget(template) => write!(out, "target {}", template.source)?,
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
        Subject::Acked(record) => {
            out.push_str("acked ");
            claim::write_record(out, record)
        }
        Subject::Offset(record) => {
            out.push_str("offset ");
            claim::write_record(out, record)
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
