//! The `mirror` statement, and the commands and conditions of a pair.

use highwater_engine::Command;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::{Bandwidth, MirrorConfig, Site};
use highwater_protocol::Offset;

use super::actions::{self, Restriction, SCRIPT_HEADS, STOPS, ScriptHead};
use super::conditions::{number, optional_partition};
use super::cursor::{Cursor, Parsed, words};
use super::hosts::per_minute;
use super::names::Names;
use super::settings::Pairs;
use crate::condition::{MirrorClaim, MirrorCount};
use crate::error::{Alternative, Problem, ScenarioError};
use crate::script::Action;
use crate::settings::{Field, Scope, Setting, with_count};

const SITES: &[(&str, Site)] =
    &[(Site::Source.name(), Site::Source), (Site::Target.name(), Site::Target)];

pub(super) fn setup(cursor: &mut Cursor<'_>, names: &mut Names) -> Parsed<()> {
    let (line, config) = (cursor.line, &mut names.config);
    let fail = |problem| Err(ScenarioError::new(line, 1, problem).found(Some("mirror")));
    if config.mirror.is_some() {
        return fail(Problem::ThirdCluster);
    }
    // Even after an error here, the script may use the mirror.
    let release = config.named_release();
    let mirror = config.mirror.insert(MirrorConfig::default());
    if let Some(kafka) = release.filter(|it| !it.has_mirror_maker()) {
        return fail(Problem::NotInVersion(kafka));
    }
    let mut settings = Pairs::new(Setting::accepted_by(Scope::Mirror));
    while let Some(setting) = settings.next(cursor)? {
        if let Field::Mirror(_, set) = setting.row().field {
            set(mirror, cursor.value(setting)?);
        } else if let Some(bytes) = cursor.optional_speed()? {
            mirror.bandwidth = Some(Bandwidth::BytesPerSecond(bytes));
        } else if !cursor.takes_word("off") {
            mirror.bandwidth = Some(Bandwidth::RecordsPerMinute(per_minute(cursor)?));
        }
    }
    match mirror.brokers.filter(|it| *it < mirror.settings.replication_factor) {
        Some(brokers) => {
            settings.reject(Setting::TargetBrokers, Problem::TooFewBrokers { brokers })
        }
        None => Ok(()),
    }
}

/// A script may name the brokers of the larger cluster. The other one refuses those that it lacks.
pub(super) fn admit_target_brokers(names: &mut Names) {
    if let Some(mirror) = names.config.mirror {
        names.brokers = with_count(
            &names.brokers,
            names
                .brokers
                .len()
                .max(mirror.brokers.unwrap_or(mirror.settings.replication_factor).into()),
        );
    }
}

pub(super) fn check_supported(
    action: &Action,
    head: ScriptHead,
    cursor: &Cursor<'_>,
    names: &Names,
) -> Parsed<()> {
    if names.config.mirror.is_none() || action.command().is_none_or(Command::works_with_mirror) {
        return Ok(());
    }
    let word = SCRIPT_HEADS.iter().find(|it| it.1 == head).map(|it| it.0);
    Err(ScenarioError::new(cursor.line, 1, Problem::ConflictsWith { other: "mirror" }).found(word))
}

impl Names {
    /// Takes a word, unless the script uses it as a name for brokers.
    pub(super) fn takes_keyword(&self, cursor: &mut Cursor<'_>, word: &str) -> bool {
        self.aliases.iter().all(|it| **it != *word) && cursor.takes_word(word)
    }

    pub(super) fn require_mirror(&self, cursor: &Cursor<'_>) -> Parsed<()> {
        self.config
            .mirror
            .map(drop)
            .ok_or_else(|| ScenarioError::new(cursor.line, 1, Problem::NoMirror))
    }
}

/// `target stop leader crash`
pub(super) fn on_target(
    cursor: &mut Cursor<'_>,
    names: &mut Names,
) -> Parsed<(Action, Restriction)> {
    names.require_mirror(cursor)?;
    let conflict = cursor.fail(Problem::ConflictsWith { other: "target" });
    let wrong = cursor.fail(Problem::NotOnTarget);
    let head = cursor.choice(SCRIPT_HEADS)?;
    let is_allowed = head.can_be_refused()
        || matches!(
            head,
            ScriptHead::Set
                | ScriptHead::Consume
                | ScriptHead::Isolate
                | ScriptHead::Reconnect
                | ScriptHead::Let
        );
    if !is_allowed || cursor.peek_word().is_some_and(|it| it.text == "if") {
        return Err(wrong);
    }
    let (mut action, restriction) = actions::read(head, cursor.clone(), names)?;
    if action.command().is_some_and(|it| it.is_for_clients() || matches!(it, Command::Pair(_))) {
        return Err(wrong);
    }
    if action.command().is_some_and(|it| !it.clone().on(Site::Target).works_with_mirror()) {
        return Err(conflict);
    }
    if let Action::Template(template) = &mut action {
        template.source = template.source.trim_start_matches("target ").into();
    }
    Ok((action.on(Site::Target), restriction))
}

pub(super) fn command(
    head: ScriptHead,
    cursor: &mut Cursor<'_>,
    names: &Names,
) -> Parsed<Option<PairCommand>> {
    let site = |cursor: &mut Cursor<'_>| {
        Site::ALL.into_iter().find(|it| names.takes_keyword(cursor, it.name()))
    };
    let command = match head {
        ScriptHead::Failover => PairCommand::FailOver,
        // An editor offers these words only with a mirror.
        _ if names.config.mirror.is_none()
            && cursor
                .peek_word()
                .is_none_or(|it| !["mirror", "source", "target"].contains(&it.text)) =>
        {
            return Ok(None);
        }
        ScriptHead::Stop if names.takes_keyword(cursor, "mirror") => {
            PairCommand::StopMirror(cursor.choice(STOPS)?)
        }
        ScriptHead::Start if names.takes_keyword(cursor, "mirror") => PairCommand::StartMirror,
        ScriptHead::Cut if names.takes_keyword(cursor, "mirror") => {
            PairCommand::CutMirror(cursor.choice(SITES)?)
        }
        ScriptHead::Heal if names.takes_keyword(cursor, "mirror") => {
            PairCommand::HealMirror(cursor.choice(SITES)?)
        }
        ScriptHead::Stop if let Some(site) = site(cursor) => {
            PairCommand::StopCluster(site, cursor.choice(STOPS)?)
        }
        ScriptHead::Start if let Some(site) = site(cursor) => PairCommand::StartCluster(site),
        _ => return Ok(None),
    };
    names.require_mirror(cursor).map(|()| Some(command))
}

/// `mirror lag = 0`
pub(super) fn claim(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<MirrorClaim> {
    names.require_mirror(cursor)?;
    if let Some(count) = cursor.optional_choice(&MirrorCount::NAMES) {
        return Ok(MirrorClaim::Count(count, number(cursor)?));
    }
    let make = if cursor.takes_word("position") {
        MirrorClaim::Position
    } else if cursor.takes_word("checkpoint") {
        MirrorClaim::Checkpoint
    } else {
        return Err(cursor.unexpected(
            [words(&MirrorCount::NAMES), ["position", "checkpoint"].map(Alternative::Word).into()]
                .concat(),
        ));
    };
    Ok(make(optional_partition(cursor, names)?, Offset(number(cursor)?)))
}
