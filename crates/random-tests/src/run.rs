//! Plays a text step by step, checks the invariants, and writes down what was done.

use highwater_engine::command::PairCommand;
use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_engine::mirror::Site;
use highwater_engine::pair::{Clusters, Events};
use highwater_engine::{Cluster, Command};
use highwater_protocol::lag::Millis;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Action, ScriptEnd, Timeline};

use crate::commands::kind_of;
use crate::failure::{Checked, Failure, Property, ensure};
use crate::invariants::Invariants;

/// The line between the faults and the repairs.
const REPAIRS: &str = "finally";

/// More steps than this in one millisecond are an endless loop.
pub(crate) const STEPS_AT_ONCE_MAX: u32 = 100_000;

/// A cluster or a pair, and what has been done to it.
pub(crate) struct Run {
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) clusters: Clusters,
    /// The cluster that is being repaired.
    pub(crate) site: Site,
    pub(crate) events: Events,
    /// By site.
    invariants: Vec<Invariants>,
    /// The kinds of command that the cluster accepted from the script.
    pub(crate) commands: BTreeSet<&'static str>,
    pub(crate) has_skipped_commands: bool,
    /// The setup, and every line that was played.
    played: Vec<String>,
    /// The lines of the text, up to the repairs.
    source: Vec<String>,
}

/// Parses a text, and starts its cluster.
pub(crate) fn deploy(text: &str) -> Result<(Scenario, Clusters), Failure> {
    let invalid = |message: String| Failure::new(Property::ValidText, message);
    let scenario = Scenario::parse(text).map_err(|errors| invalid(errors[0].to_string()))?;
    let cluster = Settings::NONE.start_clusters(&scenario);
    Ok((scenario, cluster.map_err(|error| invalid(error.to_string()))?))
}

/// The lines of a text without the repairs and the expectation that a failed run adds.
pub(crate) fn without_repairs(text: &str) -> Vec<String> {
    let lines = text.lines().take_while(|line| *line != REPAIRS);
    lines.filter(|line| !line.starts_with("expect ")).map(str::to_owned).collect()
}

impl Run {
    pub(crate) fn start(text: &str, also_required: Option<Property>) -> Result<Run, Failure> {
        let source = without_repairs(text);
        let (scenario, clusters) = deploy(&source.join("\n"))?;
        let first = scenario.script().iter().find(|statement| {
            statement.action.command().is_some()
                || matches!(statement.action, Action::Wait(_) | Action::Steps(_))
        });
        let setup = first.map_or(source.len(), |statement| statement.line as usize - 1);
        Ok(Run {
            invariants: clusters
                .sites()
                .iter()
                .map(|it| Invariants::new(clusters.get(*it), also_required))
                .collect(),
            scenario: Rc::new(scenario),
            clusters,
            site: Site::Source,
            events: Events::default(),
            commands: BTreeSet::new(),
            has_skipped_commands: false,
            played: source[..setup].to_vec(),
            source,
        })
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        self.clusters.get(self.site)
    }

    pub(crate) fn invariants(&self) -> &Invariants {
        &self.invariants[self.site as usize]
    }

    /// Each cluster with what the checks remember of it.
    pub(crate) fn checked_clusters(&self) -> impl Iterator<Item = (&Cluster, &Invariants)> {
        self.clusters.sites().iter().map(|site| &**self.clusters.get(*site)).zip(&self.invariants)
    }

    pub(crate) fn has_clients(&self) -> bool {
        self.site == self.clusters.active_site()
    }

    /// Whether no cluster may have lost or deleted a committed record.
    pub(crate) fn keeps_all_records(&self) -> bool {
        self.invariants.iter().all(|it| it.is_durable() && !it.has_deleted)
    }

    /// A scenario that plays the run so far.
    pub(crate) fn text(&self) -> String {
        self.played.join("\n") + "\n"
    }

    /// Plays the commands and waits of the text. Commands that the cluster rejects are left out.
    pub(crate) fn play_script(&mut self) -> Checked {
        for statement in Rc::clone(&self.scenario).script() {
            match &statement.action {
                Action::Wait(ms) => self.wait(*ms)?,
                Action::Steps(count) => {
                    self.played.push(format!("steps {count}"));
                    (0..*count).try_for_each(|_| self.step(0))?;
                }
                action => {
                    let Some(command) = action.command() else { continue };
                    let line = self.source[statement.line as usize - 1].clone();
                    if self.submit_as(command, line)? {
                        self.commands.insert(kind_of(command).0);
                    } else {
                        self.has_skipped_commands = true;
                    }
                }
            }
        }
        self.played.push(REPAIRS.to_owned());
        Ok(())
    }

    /// Submits a command, unless the cluster rejects it.
    pub(crate) fn submit(&mut self, command: &Command) -> Checked {
        let command = &command.clone().on(self.site);
        self.submit_as(command, self.scenario.format_command(command)).map(drop)
    }

    fn submit_as(&mut self, command: &Command, line: String) -> Result<bool, Failure> {
        let seen = self.events.each_ref().map(Vec::len);
        // The line is written first, in case the command panics.
        self.played.push(line);
        if self.clusters.submit(command, &mut self.events).is_err() {
            self.played.pop();
            return Ok(false);
        }
        let (site, command) = self.clusters.route(command);
        self.invariants[site as usize].note_command(command, self.clusters.get(site));
        let acting = match *command {
            Command::Pair(PairCommand::StopCluster(site, _) | PairCommand::StartCluster(site)) => {
                Some(site)
            }
            Command::Pair(PairCommand::FailOver) => Some(Site::Target),
            Command::Pair(_) => None,
            _ => Some(site),
        };
        self.check(seen, acting).map(|()| true)
    }

    pub(crate) fn wait(&mut self, ms: Millis) -> Checked {
        self.played.push(format!("wait {ms}ms"));
        let until = self.clusters.now() + ms;
        let mut steps_at_once = 0;
        while let Some(at) = self.clusters.next_at().filter(|at| *at <= until) {
            steps_at_once = if at == self.clusters.now() { steps_at_once + 1 } else { 0 };
            ensure!(steps_at_once < STEPS_AT_ONCE_MAX, EventOrder, "time stands still at {at} ms");
            self.step(until)?;
        }
        self.clusters.run_until(until, &mut self.events);
        Ok(())
    }

    fn step(&mut self, skip_until: Millis) -> Checked {
        let seen = self.events.each_ref().map(Vec::len);
        let acting = self
            .clusters
            .sites()
            .iter()
            .copied()
            .find(|it| self.clusters.get(*it).next_at() == self.clusters.next_at());
        self.clusters.step_or_skip(skip_until, &mut self.events);
        self.check(seen, acting)
    }

    /// Checks the state, and each cluster's events after those that were seen.
    fn check(&mut self, seen: [usize; 2], acting: Option<Site>) -> Checked {
        for (index, (invariants, site)) in self.invariants.iter_mut().zip(Site::ALL).enumerate() {
            let (cluster, events) = (self.clusters.get(site), &self.events[index][seen[index]..]);
            invariants.check(cluster, events)?;
            if acting == Some(site) {
                invariants.check_bytes(cluster, events)?;
            }
        }
        Ok(())
    }

    /// Plays the run's text as users do, and checks that the same happens.
    pub(crate) fn on_timeline(&self) -> Result<Timeline, Failure> {
        let (scenario, _) = deploy(&self.text())?;
        let timeline = Timeline::run_strict(Rc::new(scenario), Settings::NONE)
            .expect("its cluster has just been started");
        let differing =
            self.events[0].iter().zip(timeline.events()).find(|(ours, its)| ours != its);
        ensure!(differing.is_none(), Deterministic, "the replay differs: {differing:?}");
        match timeline.script_end() {
            // A timeline has a budget, and this run has none.
            ScriptEnd::TooLong { .. } => {}
            end => {
                ensure!(*end == ScriptEnd::Finished, Deterministic, "the replay ends with {end:?}");
                let position = timeline.executed().last().map_or(0, |last| last.position);
                let is_same = timeline.clusters_at(position).digest() == self.clusters.digest();
                ensure!(is_same, Deterministic, "the replay ends with another digest");
            }
        }
        Ok(timeline)
    }
}
