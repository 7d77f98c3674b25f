//! Tests the simulator with random clusters and faults.
//!
//! This crate is internal to Highwater.
//!
//! A seed becomes the text of a scenario. The text is played while the invariants are checked after every
//! step. Then every fault is repaired, and the cluster has to converge. Some runs are also replayed, worded
//! and drawn. A text that fails is shrunk to the lines that are needed.

mod commands;
mod consumed;
mod convergence;
mod coverage;
mod exceptions;
mod failure;
mod generate;
mod invariants;
mod loss_coverage;
pub mod meaning;
mod preconditions;
mod presentation;
mod random;
mod repair;
mod run;
mod second_run;
mod setup;
mod shrink;
mod topics;

use highwater_protocol::Generation;
use highwater_scenario::Timeline;

pub use coverage::Coverage;
pub use failure::{Failure, Property};
pub use generate::Faults;

use failure::{Checked, catch_panic};
use run::Run;

/// Wording and drawing cost many times more than playing. They are checked for one seed in so many, and for
/// every run with a new kind of event.
const PRESENT_EVERY: u64 = 40;

/// What is said about a run is checked for those, and for one seed in so many.
const MEANING_EVERY: u64 = 4;

/// One seed in so many is compared with a run under other settings.
const COMPARE_EVERY: u64 = 13;

/// Of so many seeds, one plays [`Faults::Failovers`] and one [`Faults::UncleanShutdowns`]. Among all commands, several
/// such faults in a row are rare. Half as many play [`Faults::ControllerDisks`].
const FOCUSED_EVERY: u64 = 10;

/// Plays seeds, and keeps track of what they have reached.
#[derive(Default)]
pub struct Simulation {
    /// A property that is required even of a generation that lacks it.
    also_required: Option<Property>,
    /// What the runs that passed have reached.
    pub coverage: Coverage,
}

/// A run that failed.
#[derive(Debug)]
pub struct Counterexample {
    /// What went wrong.
    pub failure: Failure,
    /// A scenario that reproduces it. The repairs follow its `finally` line.
    pub text: String,
}

/// Searches for a run in which a generation before `kip320` lacks [`Property::NoLoss`] or
/// [`Property::NoDivergence`], and shrinks it.
pub fn find_historical_bug(
    generation: Generation,
    property: Property,
    faults: Faults,
    seeds: impl IntoIterator<Item = u64>,
) -> Option<Counterexample> {
    let simulation = Simulation { also_required: Some(property), ..Simulation::default() };
    let mut texts =
        seeds.into_iter().map(|seed| generate::scenario(seed, Some(generation), faults));
    texts.find_map(|text| simulation.play(&text).err()).map(|found| simulation.shrink(found))
}

impl Simulation {
    /// Plays the scenario of a seed.
    ///
    /// # Errors
    /// The run, not yet shrunk, if it fails.
    pub fn run(&mut self, seed: u64) -> Result<(), Counterexample> {
        let faults = match seed % FOCUSED_EVERY {
            1 => Faults::Failovers,
            3 => Faults::UncleanShutdowns,
            _ if seed % (2 * FOCUSED_EVERY) == 8 => Faults::ControllerDisks,
            _ => Faults::Any,
        };
        let run = self.play(&generate::scenario(seed, None, faults))?;
        if seed.is_multiple_of(PRESENT_EVERY)
            || run.events.iter().any(|it| self.coverage.lacks_any(it))
        {
            present(&run)?;
        } else if seed.is_multiple_of(MEANING_EVERY) {
            on_timeline(&run, check_meaning)?;
        }
        if seed.is_multiple_of(COMPARE_EVERY) {
            let report = on_timeline(&run, second_run::check)?;
            self.coverage.differing += report.differing;
            self.coverage.without_cause += report.without_cause;
        }
        self.coverage.add(&run);
        Ok(())
    }

    /// The same for a written scenario, which reaches something that seeds rarely do.
    ///
    /// # Errors
    /// The run, if it fails.
    pub fn run_text(&mut self, text: &str) -> Result<(), Counterexample> {
        let run = self.play(text)?;
        self.coverage.add(&run);
        present(&run)
    }

    /// Applies every check to a scenario of commands, `wait` and `steps`, up to its `finally` line.
    ///
    /// # Errors
    /// The run, if it fails.
    pub fn replay(&self, text: &str) -> Result<(), Counterexample> {
        let run = self.play(text)?;
        present(&run)?;
        on_timeline(&run, second_run::check).map(drop)
    }

    /// Removes lines and settings for as long as the same check fails.
    #[must_use]
    pub fn shrink(&self, found: Counterexample) -> Counterexample {
        self.shrink_while(found, || true)
    }

    /// The same while there is time.
    #[must_use]
    pub fn shrink_while(
        &self,
        found: Counterexample,
        has_time: impl Fn() -> bool,
    ) -> Counterexample {
        // Without its `cluster` line, any text would fail this check.
        if found.failure.property == Property::ValidText {
            return found;
        }
        let (check, in_presentation) = (found.failure.check, self.play(&found.text).is_ok());
        shrink::shrink(found, |text| {
            if !has_time() {
                return None;
            }
            let result =
                if in_presentation { self.replay(text) } else { self.play(text).map(drop) };
            result.err().filter(|smaller| smaller.failure.check == check)
        })
    }

    fn play(&self, text: &str) -> Result<Run, Counterexample> {
        let mut run = Run::start(text, self.also_required)
            .map_err(|failure| Counterexample { failure, text: text.to_owned() })?;
        let result = catch_panic(|| {
            run.play_script()?;
            repair::repair(&mut run)?;
            convergence::check(&mut run)
        });
        if run.has_skipped_commands {
            // A rejected command would end the printed scenario, so the text is played again without it.
            return self.play(&run.text());
        }
        result.map_err(|failure| counterexample(&run, failure))?;
        Ok(run)
    }
}

fn present(run: &Run) -> Result<(), Counterexample> {
    on_timeline(run, |timeline| {
        check_meaning(timeline)?;
        run.clusters.sites().iter().try_for_each(|it| presentation::check(&timeline.showing(*it)))
    })
}

fn check_meaning(timeline: &Timeline) -> Checked {
    meaning::of_run(timeline).failures.into_iter().next().map_or(Ok(()), Err)
}

fn on_timeline<T>(
    run: &Run,
    check: impl Fn(&Timeline) -> Result<T, Failure>,
) -> Result<T, Counterexample> {
    catch_panic(|| check(&run.on_timeline()?)).map_err(|failure| counterexample(run, failure))
}

fn counterexample(run: &Run, failure: Failure) -> Counterexample {
    let mut text = run.text();
    if let Some(condition) = &failure.expectation {
        text += &format!("expect {condition}\n");
    }
    Counterexample { failure, text }
}

impl std::fmt::Display for Counterexample {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        for line in self.failure.to_string().lines() {
            writeln!(f, "# {line}")?;
        }
        f.write_str(&self.text)
    }
}
