//! The scenario language: from text to a [`Scenario`], or to everything that is wrong with it.
//!
//! The setup lines are read first, then what they refer to is resolved, then the script is read
//! with all names known. One mistake is reported once; no text makes this panic.

mod actions;
mod additions;
mod application;
mod application_conditions;
mod brokers;
mod cluster;
mod condition_heads;
mod conditions;
mod cursor;
mod finish;
pub(crate) mod former_markers;
mod group;
mod guess;
mod hosts;
mod lexer;
mod mirror;
mod moment;
mod names;
mod notes;
mod predict;
mod produce;
mod producer;
mod reconfigure;
mod script_heads;
mod settings;
mod setup;
mod sizes;
pub mod syntax;
mod templates;
mod text;
mod topic;

pub use finish::is_record_name;
pub use lexer::is_control;
pub(crate) use notes::without_trailing_notes;

use highwater_engine::command::{Command, ProducerCommand};
use highwater_engine::config::ClusterConfig;
use highwater_engine::config::{Controllers, Preload};
use highwater_engine::group::{CONSUMERS_MAX, GroupConfig, USUAL_CONSUMERS};

use crate::error::{Alternative, Problem, ScenarioError};
use crate::model::{Scenario, Statement};
use crate::moment_edit::MomentEdit;
use crate::notes::ScenarioNotes;
use crate::script::Action;
use crate::settings::{Scope, Setting};
use actions::{ALWAYS, SCRIPT_HEADS, ScriptHead};
pub(crate) use cursor::unit_in_ms;
use cursor::{Cursor, Parsed, words};
use lexer::Tokens;
use names::{Known, Names};
use notes::{NOTE_HEADS, NoteHead, NotesDraft};
use setup::{Draft, SETUP_HEADS, SetupHead};

/// The statement that makes the playground play its failures on a scenario's cluster.
pub(crate) const OWN_CLUSTER: &str = "own-cluster";
/// The statement that separates a script from what its user did afterwards.
pub(crate) const USER_ACTIONS: &str = "user-actions";
/// The statement that changes one scene of a figure.
pub(crate) const MOMENT: &str = "moment";

/// The most records of one batch.
pub(crate) use conditions::MOST_PARTS;
pub(crate) use highwater_engine::cluster::BATCH_RECORDS_MAX as MOST_RECORDS;
/// The most lines of a scenario.
const MOST_LINES: u32 = 2_000;
/// The most mistakes that are reported of one text.
const MOST_ERRORS: usize = 20;

impl Scenario {
    /// Reads a scenario.
    ///
    /// # Errors
    /// Every mistake in the text, in the order of their places, at most 20.
    pub fn parse(text: &str) -> Result<Scenario, Vec<ScenarioError>> {
        Scenario::parse_with_notes(text).map(|(scenario, _)| scenario)
    }

    /// Reads a scenario and its notes.
    ///
    /// # Errors
    /// The same as [`Scenario::parse`].
    #[doc(hidden)]
    pub fn parse_with_notes(text: &str) -> Result<(Scenario, ScenarioNotes), Vec<ScenarioError>> {
        let (mut scenario, notes) = read(text).map_err(|errors| {
            crate::block::misspelled_reference(text).map_or(errors, |error| vec![error])
        })?;
        former_markers::convert(text, &mut scenario);
        Ok((scenario, notes))
    }
}

impl MomentEdit {
    /// Reads a line that is a `moment` statement.
    #[must_use]
    pub fn parse(line: &str) -> Option<MomentEdit> {
        let tokens = lexer::split(line, 1).ok()?;
        let (mut cursor, mut edits) = (Cursor::new(1, &tokens), Vec::new());
        cursor.choice(&[(MOMENT, ())]).and_then(|()| moment::read(cursor, &mut edits)).ok()?;
        edits.pop()
    }
}

fn read(text: &str) -> Result<(Scenario, ScenarioNotes), Vec<ScenarioError>> {
    // Some editors put a byte order mark in front.
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut errors = Vec::new();
    let mut names = Names::new();
    let lines = split(text, &mut names, &mut errors);
    let reader = ScenarioReader { errors: &mut errors, names, script: Vec::new() };
    let mut notes = NotesDraft::default();
    let scenario = reader.read(&lines, &mut notes);
    match scenario {
        Some(scenario) if errors.is_empty() => Ok((scenario, notes.notes)),
        _ => Err(first_errors(errors)),
    }
}

/// Reads a command as a line of a script has it, for a scenario that is being played. Which brokers, records and
/// transactions there are, only the cluster knows by then: it refuses the others.
pub(crate) fn parse_command(scenario: &Scenario, line: &str) -> Option<Command> {
    let tokens = lexer::split(line, 1).ok()?;
    let mut cursor = Cursor::new(1, &tokens);
    let head = cursor.optional_choice(SCRIPT_HEADS)?;
    let mut names = Names::new();
    names.topics.clone_from(&scenario.topics);
    (names.brokers_known, names.batches_known) = (Known::InPart, Known::InPart);
    names.controllers = Controllers::Five;
    names.config = scenario.config.clone();
    names.has_group = true;
    match actions::read(head, cursor, &mut names).ok()? {
        (Action::Command(command), restriction) if restriction == ALWAYS => Some(command),
        _ => None,
    }
}

/// The number of characters before a line's comment, if the line can be split into words.
pub(crate) fn statement_end(line: &str) -> Option<usize> {
    Some(lexer::split(line, 1).ok()?.end as usize - 1)
}

/// The first errors of a text, in the order of their places.
fn first_errors(errors: Vec<ScenarioError>) -> Vec<ScenarioError> {
    let place = |error: &ScenarioError| (error.line, error.column);
    let mut first: Vec<ScenarioError> = Vec::new();
    for error in errors {
        // There are few errors, so a sort that costs the page less code is the better one.
        let index = first.iter().take_while(|known| place(known) <= place(&error)).count();
        first.insert(index, error);
        first.truncate(MOST_ERRORS);
    }
    first
}

/// The lines that say something, with their numbers. Those that are no lines at all are looked at
/// for what they may have been meant to name.
fn split<'t>(
    text: &'t str,
    names: &mut Names,
    errors: &mut Vec<ScenarioError>,
) -> Vec<(u32, Tokens<'t>)> {
    let mut lines = Vec::new();
    for (line, number) in text.lines().zip(1_u32..) {
        if MOST_LINES < number {
            let problem = Problem::TooLong { lines: MOST_LINES };
            errors.push(ScenarioError::new(number, 1, problem));
            break;
        }
        match lexer::split(line, number) {
            Ok(tokens) if tokens.tokens.is_empty() => {}
            Ok(tokens) => lines.push((number, tokens)),
            Err(error) => {
                names.let_through(line.split_whitespace().next());
                errors.push(error);
            }
        }
    }
    lines
}

struct ScenarioReader<'e> {
    errors: &'e mut Vec<ScenarioError>,
    names: Names,
    script: Vec<Statement>,
}

impl ScenarioReader<'_> {
    fn read(mut self, lines: &[(u32, Tokens<'_>)], notes: &mut NotesDraft) -> Option<Scenario> {
        let mut draft = Draft::new();
        let (mut script, mut moment_edits, mut user_actions) = (Vec::new(), Vec::new(), None);
        for (number, tokens) in lines {
            let mut cursor = Cursor::new(*number, tokens);
            let head = self.head(&mut cursor, &script);
            let result = match head {
                Ok(StatementHead::Setup(head)) => self.setup(&mut draft, head, cursor, tokens),
                Ok(StatementHead::Note(head)) => notes.read(head, cursor),
                Ok(StatementHead::Moment) => moment::read(cursor, &mut moment_edits),
                Ok(StatementHead::Timing) => draft.timing(cursor),
                Ok(StatementHead::UserActions) => {
                    user_actions = user_actions.or(Some(*number));
                    cursor.end(Vec::new())
                }
                Ok(StatementHead::Script(head)) => {
                    script.push((head, cursor));
                    Ok(())
                }
                Err(error) => Err(error),
            };
            self.errors.extend(result.err());
        }
        let (preloads, group) = self.resolve(&draft, &script);
        mirror::admit_target_brokers(&mut self.names);
        additions::reserve_ids(&script, &mut self.names);
        // A line that could not be read may have been the `for` or the `end`.
        if self.errors.is_empty() {
            self.check_loops(&script);
        }
        for (head, cursor) in script {
            self.statement(head, cursor);
        }
        let mut scenario = Scenario {
            title: draft.title,
            about: draft.about,
            contrast: draft.contrast.map(|given| given.value),
            sliders: draft.sliders,
            controls: draft.controls.map(|given| given.value).unwrap_or_default(),
            hidden: draft.hidden,
            details: draft.details,
            moment_edits,
            is_own_cluster: draft.is_own_cluster,
            config: ClusterConfig {
                controllers: self.names.controllers,
                group,
                preloads,
                ..self.names.config
            },
            topics: self.names.topics,
            script: self.script,
            ..Scenario::new(&draft.slug?.value, draft.cluster?.value)
        };
        scenario.set_timings(|setting| draft.timings.get(&setting).map(|given| given.value));
        if let Some(given) = draft.timings.get(&Setting::DeliveryTimeout) {
            let producer_timeouts = scenario.producer_timeouts();
            let config = ClusterConfig { producer_timeouts, ..scenario.config.clone() };
            let problem =
                config.missed_delivery_timeout().map(|least| Problem::DeliveryTimeout { least });
            let found = given.value.to_string();
            self.errors.extend(
                problem.map(|it| ScenarioError::new(given.line, 1, it).found(Some(&found))),
            );
        }
        if let Some(line) = user_actions {
            scenario.mark_user_actions_after(line);
        }
        Some(scenario)
    }

    /// Which statement a line is; the cursor is then behind its first word.
    fn head(
        &mut self,
        cursor: &mut Cursor<'_>,
        script: &[(ScriptHead, Cursor<'_>)],
    ) -> Parsed<StatementHead> {
        let here = cursor.fail(Problem::TooLate);
        if let Some(head) = cursor.optional_choice(SETUP_HEADS) {
            let here = here.accepting(Vec::from_iter(
                (head == SetupHead::Topic).then_some(Alternative::Word("create-topic")),
            ));
            return if script.is_empty() { Ok(StatementHead::Setup(head)) } else { Err(here) };
        }
        let Some(head) = cursor.optional_choice(SCRIPT_HEADS) else {
            if let Some(head) = cursor.optional_choice(NOTE_HEADS) {
                return Ok(StatementHead::Note(head));
            }
            if cursor.takes_word(USER_ACTIONS) {
                return Ok(StatementHead::UserActions);
            }
            if cursor.takes_word(MOMENT) {
                return Ok(StatementHead::Moment);
            }
            let mut accepted = words(SETUP_HEADS);
            accepted.extend(words(SCRIPT_HEADS));
            accepted.extend(words(NOTE_HEADS));
            accepted.extend([USER_ACTIONS, MOMENT].map(Alternative::Word));
            let mut mistake = cursor.fail(Problem::UnknownStatement).accepting(accepted);
            mistake.suggestion = guess::statement(cursor.clone()).or(mistake.suggestion.take());
            self.names.let_through(mistake.suggestion.as_deref());
            return Err(mistake);
        };
        if head == ScriptHead::Set && !is_topic_setting(cursor) {
            let is_known =
                cursor.clone().optional_choice(&Setting::accepted_by(Scope::Set)).is_some();
            return if script.is_empty() || !is_known {
                Ok(StatementHead::Timing)
            } else {
                Err(here)
            };
        }
        Ok(StatementHead::Script(head))
    }

    fn setup<'t>(
        &mut self,
        draft: &mut Draft<'t>,
        head: SetupHead,
        cursor: Cursor<'t>,
        tokens: &'t Tokens<'t>,
    ) -> Parsed<()> {
        let result = draft.read(head, cursor, tokens);
        if result.is_err() {
            match head {
                SetupHead::Cluster if draft.cluster.is_none() => {
                    self.names.brokers_known = Known::InPart;
                }
                SetupHead::Topic => self.names.topics_known = Known::InPart,
                _ => {}
            }
        }
        result
    }

    fn resolve(
        &mut self,
        draft: &Draft<'_>,
        script: &[(ScriptHead, Cursor<'_>)],
    ) -> (Vec<Preload>, Option<GroupConfig>) {
        let is_whole = self.errors.is_empty();
        match &draft.cluster {
            Some(cluster) => {
                self.names.brokers = cluster.value.config.brokers.clone();
                self.names.config = cluster.value.with_quorum();
                self.names.client = self.names.config.client;
                let kafka = self.names.config.kafka;
                draft.configure(&mut self.names.config, kafka, self.errors);
                // The default controller can't fail. A script that stops it gets a quorum of one.
                let stops_c1 = script.iter().any(|(head, cursor)| {
                    *head == ScriptHead::Stop
                        && cursor.peek_word().is_some_and(|word| word.text == "c1")
                });
                self.names.controllers = match cluster.value.controllers() {
                    Controllers::One if stops_c1 => Controllers::Single,
                    controllers => controllers,
                };
            }
            None => {
                if self.names.brokers_known == Known::All {
                    self.errors.push(finish::lacking("cluster"));
                }
                self.names.brokers_known = Known::InPart;
                self.names.controllers = Controllers::Five;
            }
        }
        if draft.slug.is_none() && is_whole {
            self.errors.push(finish::lacking("scenario"));
        }
        finish::topics(draft, &mut self.names, self.errors);
        for (head, cursor) in script {
            self.errors.extend(additions::make_room(*head, cursor.clone(), &mut self.names).err());
            actions::make_room(*head, cursor.clone(), &mut self.names);
            let is_rare = |word: &str| {
                word.strip_prefix('g').and_then(|it| it.parse::<u32>().ok())
                    > Some(USUAL_CONSUMERS.into())
            };
            if cursor.words_left().any(is_rare) {
                self.names.config.room_for_consumers = CONSUMERS_MAX;
            }
        }
        finish::references(draft, &mut self.names, self.errors)
    }

    /// Every `for` has its `end`, and no loop is inside another.
    fn check_loops(&mut self, script: &[(ScriptHead, Cursor<'_>)]) {
        let mut report = |line, word| {
            self.errors.push(ScenarioError::new(line, 1, Problem::UnmatchedLoop).found(Some(word)));
        };
        let mut open = Vec::new();
        for (head, cursor) in script {
            if *head == ScriptHead::For {
                if !open.is_empty() {
                    report(cursor.line, "for");
                }
                open.push(cursor.line);
            } else if *head == ScriptHead::End && open.pop().is_none() {
                report(cursor.line, "end");
            }
        }
        if let Some(line) = open.first() {
            report(*line, "for");
        }
    }

    fn statement(&mut self, head: ScriptHead, cursor: Cursor<'_>) {
        let line = cursor.line;
        let declared = templates::declared_name(head, cursor.clone());
        match actions::read(head, cursor.clone(), &mut self.names) {
            Ok((action, (generations, under))) => {
                if let Some(Command::Producer(ProducerCommand::SetClient(client))) =
                    action.command()
                {
                    self.names.client = Some(*client);
                }
                if let Some(Command::AddBroker(id, _)) = action
                    .command()
                    .map(|it| if let Command::OnTarget(inner) = it { inner } else { it })
                {
                    self.names.brokers.push(*id);
                }
                let is_translation = self.script.last_mut().is_some_and(|last| {
                    (last.generations, last.under) == (generations, under)
                        && templates::merge_translation(&mut last.action, &action)
                });
                if !is_translation {
                    self.script.push(Statement {
                        generations,
                        under,
                        ..Statement::on_line(line, action)
                    });
                }
            }
            Err(error) => self.errors.push(guess::explain(head, cursor, &self.names, error)),
        }
        let aliases = &mut self.names.aliases;
        aliases.extend(declared.filter(|name| !aliases.contains(name)));
    }
}

/// What a line's first word says.
enum StatementHead {
    Setup(SetupHead),
    Note(NoteHead),
    Moment,
    /// `set` with the name of a time.
    Timing,
    UserActions,
    Script(ScriptHead),
}

/// Whether `set` is followed by a topic and a setting rather than by the name of a time.
fn is_topic_setting(cursor: &Cursor<'_>) -> bool {
    cursor.peek_second_word().is_some()
}
